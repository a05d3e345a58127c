import type { Call, SequentialObject } from '../checker/index.ts';
import type { HistoryLine } from '../checker/library/check.ts';

interface Access extends Call<'get' | 'set'> {
  readonly key: string;
  readonly value?: number;
}

export const object: SequentialObject<Access, number | 'ok', number> = {
  name: 'cache',
  initial: 0,
  apply: (before, { kind, value = 0 }) => (kind === 'get' ? [before, before] : [value, 'ok']),
  key: ({ key }) => key,
};

export const call = ({ f, value }: HistoryLine) => {
  const [key, to] = String(value).split('=');
  return f === 'GET' ? { kind: 'get', key } : { kind: 'set', key, value: Number(to) };
};

export const answer = ({ f, type, value }: HistoryLine) => {
  if (type === 'fail') return undefined;
  return f === 'GET' ? Number(value) : 'ok';
};
