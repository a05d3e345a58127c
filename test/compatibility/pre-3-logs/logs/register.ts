import { casRegister } from '../checker/index.ts';

export const object = casRegister(0);
