import { type Call, register } from '../../../../checker/index.ts';
import type { RecordedCall } from '../../../../checker/systems/histories/recorded-call.ts';

export const object = register<number | null>(0);

const write = (value: number): Call => ({ kind: 'write', ...{ value } });

/** A read of a value that was overwritten before it began. */
export const STALE: readonly RecordedCall[] = [
  { client: 'ann', call: write(1), from: 0, to: 1, answer: 'ok' },
  { client: 'bob', call: write(2), from: 2, to: 5, answer: 'ok' },
  { client: 'ann', call: { kind: 'read' }, from: 3, to: 4, answer: 1 },
  { client: 'ann', call: { kind: 'read' }, from: 6, to: 7, answer: 1 },
];
