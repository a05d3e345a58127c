import type { Map } from 'immutable';
import {
  each,
  eachStep,
  invariant,
  observe,
  type ProcessId,
  type Property,
  reachable,
  type Spec,
  type SubjectOf,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { readRepair } from '../models/read-repair.ts';
import type { Version } from '../models/versions.ts';
import { winsOver } from './version-order.ts';

/** Whether no write has come since the last read began. */
const observed = observe(readRepair, {
  initial: false,
  note: {
    reader: ({ at }) => (at === 'idle' ? true : undefined),
    replica: (_, __, ___, kind) => (kind === 'act' ? false : undefined),
  },
  record: (_, isUndisturbed: boolean): boolean => isUndisturbed,
});

const numbersOf = (answers: Map<ProcessId, Version>): string =>
  answers
    .toList()
    .map(({ number }) => number)
    .sort()
    .join(' ');

const isRepair = (message: {
  readonly kind: string;
}): message is { kind: 'store'; version: Version } => message.kind === 'store';

/** The other properties rely on these, because they take the versions and the reader's record of answers at face value. */
const integrity: readonly Property<SubjectOf<typeof observed>>[] = [
  invariant('a repair has the number and the value of one answer', ({ reader }, { inFlight }) =>
    inFlight.every(
      ({ from, message }) =>
        !isRepair(message) ||
        reader
          .get(from)
          ?.answers.some(
            ({ number, value }) =>
              number === message.version.number && value === message.version.value,
          ) === true,
    ),
  ),
  invariant(
    'a reader keeps every answer that arrives before its repair, if no message is lost',
    ({ reader, replica }, { inFlight, faults }) =>
      !inFlight.isEmpty() ||
      faults.loss > 0 ||
      reader.every(({ at, answers }) => at !== 'returned' || answers.size === replica.size),
  ),
];

const witnesses: readonly Property<SubjectOf<typeof observed>>[] = [
  reachable(
    'one of three replicas has missed a write, and a read repairs it',
    ({ reader, replica }, { history: isUndisturbed }) =>
      isUndisturbed &&
      reader.every(({ answers }) => numbersOf(answers) === '1 2 2') &&
      replica.every(({ version }) => version.number === 2),
  ),
  reachable(
    'a read repairs with a newer version than it returned',
    ({ reader, replica }, { history: isUndisturbed }) =>
      isUndisturbed &&
      reader.every(({ version }) => version.number === 1) &&
      replica.every(({ version }) => version.number === 2),
  ),
];

export const readRepairSpec: Spec = spec(observed, {
  about: 'reads update the replicas that have missed a write (Dynamo)',
  section: '6. Replication and consistency',
  normalRun: 'one of three replicas has missed a write, and a read repairs it',
  properties: ({ r }) => [
    invariant(
      'a replica that answers a read with an old version is repaired',
      ({ reader, replica }, { inFlight }) =>
        !inFlight.isEmpty() ||
        reader.every(
          ({ at, answers, version }) =>
            at !== 'done' ||
            replica.every((one, id) => !answers.has(id) || !winsOver(version, one.version)),
        ),
    ),
    invariant(
      'after a read without concurrent writes all replicas have the same version',
      ({ reader, replica }, { inFlight, history: isUndisturbed }) =>
        !inFlight.isEmpty() ||
        !isUndisturbed ||
        reader.some(({ at, answers }) => at !== 'done' || answers.size < replica.size) ||
        replica.every(({ version }) => version.number === replica.first()?.version.number),
    ),
    invariant(
      'a read returns only after R answers',
      each('reader', ({ at, answers }) => at === 'idle' || at === 'asking' || answers.size >= r),
    ),
    stepInvariant(
      'a read returns the newest version that it has heard of',
      eachStep(
        'reader',
        (before, after) =>
          after.at !== 'returned' ||
          before.at === 'returned' ||
          after.answers.every((one) => !winsOver(one, after.version)),
      ),
    ),
    stepInvariant(
      'what a read has returned does not change',
      eachStep(
        'reader',
        (before, after) =>
          before.at !== 'returned' || after.version.number === before.version.number,
      ),
    ),
    stepInvariant(
      'no replica goes back to an older version',
      eachStep('replica', (before, after) => !winsOver(before.version, after.version)),
    ),
    invariant(
      'a read waits only while it lacks R answers and more are on their way',
      ({ reader }, { inFlight }) =>
        reader.every(
          ({ at, answers }, id) =>
            at !== 'asking' ||
            (answers.size < r && inFlight.some(({ from, to }) => from === id || to === id)),
        ),
    ),
    ...integrity,
    ...witnesses,
  ],
  labels: {
    'after a read without concurrent writes all replicas have the same version': 'Convergence',
  },
  scopes: {
    'two writes': { writes: 2 },
    'two readers': { readers: 2, writes: 1 },
    'a message that comes twice': { duplication: 1 },
  },
  spare: { isBehind: 'otherwise reads send the newest version also to those that have it' },
  accept: {
    'unhandled-message: stored': 'a reader does not wait for its repairs to be stored',
  },
  variants: {
    'repairs-with-an-older-version': {
      set: { versionToRepairWith: (_, read) => read },
      violates: 'after a read without concurrent writes all replicas have the same version',
    },
    'last-to-arrive-wins': {
      set: { mayReplace: true },
      violates: 'no replica goes back to an older version',
    },
    // The protocol is unchanged: a reader does not ask again.
    'two-messages-are-lost': {
      set: { loss: 2 },
      violates: 'a read waits only while it lacks R answers and more are on their way',
    },
  },
});
