import { register } from '../checker/index.ts';

export const object = register<number | null>(null);
