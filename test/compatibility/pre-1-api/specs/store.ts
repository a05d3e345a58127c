import {
  type Call,
  calls,
  casRegister,
  counter,
  keyValueMap,
  linearizable,
  lock,
  queue,
  register,
  type SequentialObject,
  type Spec,
  sequentiallyConsistent,
  spec,
} from '../checker/index.ts';
import { numberStore } from '../models/store.ts';

const observed = calls(numberStore, {
  object: register(0),
  clients: {
    client: {
      invoked: (before, after) =>
        after.asks !== null &&
        !before?.asks &&
        (after.asks === 'read' ? { kind: 'read' } : { kind: 'write', value: 1 }),
      answered: (before, after) =>
        before.asks !== null && after.asks === null ? (after.value ?? 'ok') : undefined,
    },
  },
});

export const storeSpec: Spec = spec(observed, {
  about: 'a number that clients read and write',
  properties: [
    linearizable('it is linearizable', observed),
    sequentiallyConsistent('it is sequentially consistent', observed),
  ],
  variants: { forgets: { set: { forgets: true }, violates: 'it is linearizable' } },
});

/** The other objects of the first release, and one of our own. */
export const objects = [casRegister(0), counter(), keyValueMap(), lock(), queue()];

export const height: SequentialObject<Call, number, number> = {
  name: 'height',
  initial: 0,
  apply: (before, { kind }) => (kind === 'up' ? [before + 1, before + 1] : [before, before]),
};
