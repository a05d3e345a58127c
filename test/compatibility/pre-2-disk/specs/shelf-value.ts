import {
  atMost,
  type Bound,
  type Call,
  calls,
  casRegister,
  counter,
  invariant,
  keyValueMap,
  linearizable,
  lock,
  observe,
  queue,
  register,
  type SequentialObject,
  type Spec,
  type SubjectOf,
  sequentiallyConsistent,
  spec,
} from '../checker/index.ts';
import { shelf } from '../models/shelf.ts';

const observed = calls(shelf, {
  object: register(0),
  clients: {
    client: {
      invoked: (before, after) =>
        (after.at === 'reading' && before?.at !== 'reading' && { kind: 'read' }) ||
        (after.at === 'writing' && before?.at !== 'writing' && { kind: 'write', value: 1 }),
      answered: (before, after) =>
        before.at !== 'done' && after.at === 'done' ? (after.value ?? 'ok') : undefined,
    },
  },
});

export const valueSpec: Spec = spec(observed, {
  name: 'shelf-value',
  about: 'the value is that of a register',
  properties: [
    linearizable('it is linearizable', observed),
    sequentiallyConsistent('it is sequentially consistent', observed),
  ],
  variants: { 'keeps-nothing': { set: { isKept: false }, violates: 'it is linearizable' } },
});

const counted = observe(shelf, {
  initial: 0,
  note: { keeper: (before, after) => (before.token === after.token ? undefined : 1) },
  record: (grants, more) => grants + more,
});

const tokens: Bound<SubjectOf<typeof counted>> = atMost(4, 'keeper', ({ token }) => token);

export const grantsSpec: Spec = spec(counted, {
  name: 'shelf-grants',
  about: 'a lost message costs a grant at most',
  properties: [invariant('no more grants than clients', (_, { history }) => history <= 2)],
  faults: { loss: 1 },
  network: 'fifo',
  bounds: { tokens },
  without: ['read'],
  rules: { isCurrent: true },
  variants: { duplication: { set: { duplication: 1 }, violates: 'no more grants than clients' } },
});

/** The other objects, and one of our own. */
export const objects = [casRegister(0), counter(), keyValueMap(), lock(), queue()];

export const height: SequentialObject<Call, number, number> = {
  name: 'height',
  initial: 0,
  apply: (before, { kind }) => (kind === 'up' ? [before + 1, before + 1] : [before, before]),
};
