import type { Level } from '../checker/library/check.ts';

export const isolation: Level = 'serializable';
