import { Duplicate, Money } from './errors.ts';

export const isDuplicate = (error: unknown): boolean => error instanceof Duplicate;
export const isMoney = (value: unknown): boolean => value instanceof Money;
export const lazyName = async (): Promise<string> => (await import('node:path')).basename('a/b');
