import {
  calls,
  invariant,
  linearizable,
  reachable,
  type SequentialObject,
  type Spec,
  spec,
} from '../../checker/index.ts';
import { asyncCommit, type Key, type Writer } from '../../models/field-bugs/async-commit.ts';

type Call = { readonly kind: 'write'; readonly key: Key } | { readonly kind: 'readBoth' };

/** Two keys that are written once, and read together. */
const twoKeys: SequentialObject<Call, string, string> = {
  name: 'two keys',
  initial: 'x=0 y=0',
  apply: (values, call) =>
    call.kind === 'write'
      ? [values.replace(`${call.key}=0`, `${call.key}=1`), 'ok']
      : [values, values],
};

const writes = (key: Key) => ({
  invoked: (before: Writer | undefined, { at }: Writer) =>
    before?.at === 'open' && at === 'committing' && { kind: 'write' as const, key },
  answered: (_: Writer, { at }: Writer) => (at === 'done' ? 'ok' : undefined),
});

const observed = calls(asyncCommit, {
  object: twoKeys,
  clients: {
    writerOfX: writes('x'),
    writerOfY: writes('y'),
    reader: {
      invoked: (before, { begun }) => begun && !before?.begun && { kind: 'readBoth' },
      answered: (_, { x, y }) => (x === null || y === null ? undefined : `x=${x} y=${y}`),
    },
  },
  keep: 'monitor',
});

export const asyncCommitSpec: Spec = spec(observed, {
  about: 'regions choose commit timestamps, and readers must see writes in order',
  section: '11. Real-world bugs',
  labels: { 'what a transaction has read does not change': 'Repeatable read' },
  normalRun: 'a transaction sees both writes',
  properties: [
    linearizable('a read that sees a write sees all earlier writes', observed),
    // The regions are symmetric.
    invariant('what a transaction has read does not change', ({ x, reader }) =>
      x.every(({ written }) =>
        reader.every(
          ({ time, x: value }) =>
            value === null ||
            time === null ||
            value === (written !== null && written <= time ? 1 : 0),
        ),
      ),
    ),

    reachable('a transaction sees both writes', ({ reader }) =>
      reader.every(({ x, y }) => x === 1 && y === 1),
    ),
    reachable('a transaction sees one write', ({ reader }) =>
      reader.every(({ x, y }) => x === 1 && y === 0),
    ),
  ],
  scopes: {
    'one transaction reads': {},
    'two transactions read': { readers: 2, writers: 1 },
  },
  variants: {
    'commits-above-the-start': {
      set: { asksAgain: false },
      violates: 'a read that sees a write sees all earlier writes',
    },
  },
});
