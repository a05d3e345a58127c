/** The sequential specifications of the benchmark, by the names that `check-history.go` has for them. */

import {
  type Call,
  casRegister,
  counter,
  queue,
  type SequentialObject,
} from '../../../checker/index.ts';

type TextCall = Call<'get' | 'put' | 'append'> & { readonly value?: string };

/** The value of one key in a key-value store with appends. */
const texts: SequentialObject<TextCall, string, string> = {
  name: 'text',
  initial: '',
  apply: (text, { kind, value = '' }) =>
    kind === 'get' ? [text, text] : [kind === 'put' ? value : text + value, 'ok'],
};

export const OBJECTS = { register: casRegister(null), counter: counter(), queue: queue(), texts };
