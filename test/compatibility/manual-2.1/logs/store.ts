import { register } from 'holds';

export const object = register(0);
