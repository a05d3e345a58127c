import { describe, expect, test } from 'vitest';
import { eventually, leadsTo, strong, weak } from '../../checker/index.ts';
import type { ParameterValue } from '../../checker/language/model/parameters.ts';
import type {
  ProtocolSubject,
  Subject,
  SystemSubject,
} from '../../checker/language/model/subject.ts';
import type { Property } from '../../checker/language/property/property.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import type { Server } from '../../models/raft.ts';
import { paxosProgressSpec } from '../../specs/paxos-progress.ts';
import { raftSpec } from '../../specs/raft.ts';
import { sagaChoreographySpec } from '../../specs/saga-choreography.ts';
import { sagaOrchestrationProgressSpec } from '../../specs/saga-orchestration-progress.ts';
import { threePhaseCommitSpec } from '../../specs/three-phase-commit.ts';
import { twoPhaseCommitSpec } from '../../specs/two-phase-commit.ts';
import { twoPhaseCommitSpec as plainTwoPhaseCommitSpec } from '../bench/models/two-phase-commit.ts';
import { searching } from '../oracles/reference/agreement.ts';
import { asking } from './asking.ts';

test('that Raft elects a leader is not decided within bounded terms, in 3,028 states', async () => {
  const elected = eventually<ProtocolSubject<{ server: Server }, unknown>>(
    'a leader is eventually elected',
    ({ server }) => server.some(({ role }) => role === 'leader'),
    { fairness: [weak('timeout'), strong('deliver', 'restart')] },
  );
  const result = await checkConfiguration(
    asking(configure(raftSpec, { set: { maxTerm: 1 } }), elected),
    searching('bfs'),
  );
  expect(result).toMatchObject({ states: 3028, complete: true, outcome: 'inconclusive' });
  expect(result.properties[0]).toMatchObject({
    status: 'undecided',
    reason: expect.stringContaining('maxTerm'),
  });
});

/** Specs with liveness properties at bounds smaller than the default ones, with the result of each property. */
const PROGRESS: readonly {
  readonly spec: Spec;
  readonly set: Readonly<Record<string, ParameterValue>>;
  readonly states: number;
  readonly unreachable?: readonly string[];
}[] = [
  { spec: paxosProgressSpec, set: { proposers: 1, crash: 1 }, states: 1_630 },
  { spec: threePhaseCommitSpec, set: { participants: 2, crash: 2 }, states: 2_156 },
];

test.each(PROGRESS)(
  '$spec.name holds with $set',
  async ({ spec, set, states, unreachable = [] }) => {
    const result = await checkConfiguration(
      configure(spec, { set }),
      searching('bfs', { keepGoing: true }),
    );
    expect(result).toMatchObject({ complete: true, states });
    for (const { name, kind, status } of result.properties) {
      const sought = unreachable.includes(name) ? 'unreachable' : 'reached';
      expect([name, status]).toEqual([name, kind === 'reachable' ? sought : 'holds']);
    }
  },
);

/** The fairness assumptions of each spec, at bounds at which some property needs each of them. */
const ASSUMED: readonly {
  readonly spec: Spec;
  readonly set: Readonly<Record<string, ParameterValue>>;
  readonly terms: readonly string[];
}[] = [
  {
    spec: twoPhaseCommitSpec,
    set: { loss: 1, crash: 1, restart: 1 },
    terms: [
      'restart',
      'timeout',
      'abortAlone',
      'inquire',
      'receive inquire',
      'receive commit',
      'receive abort',
    ],
  },
  {
    spec: paxosProgressSpec,
    set: { acceptors: 1, crash: 1 },
    terms: ['prepare', 'deliver', 'crash'],
  },
  {
    spec: threePhaseCommitSpec,
    set: { participants: 2, crash: 2 },
    terms: ['deliver', 'timer tell', 'timer wait', 'tick'],
  },
  {
    spec: sagaOrchestrationProgressSpec,
    set: { orders: 1, loss: 1, crash: 1, restart: 1 },
    terms: [
      'restart',
      'commandAgain',
      'receive attempt',
      'receive compensate',
      'receive done',
      'receive refused',
      'receive undone',
    ],
  },
  {
    spec: sagaChoreographySpec,
    set: { orders: 1, crash: 1, restart: 1 },
    terms: [
      'restart',
      'publish',
      'receive done',
      'receive refused',
      'receive undone',
      'receive ack',
      'receive restarted',
    ],
  },
];

/** A property without one of its fairness assumptions. */
const without = (property: Property<Subject>, term: string): Property<Subject> => ({
  ...property,
  ...(property.fairness && {
    fairness: property.fairness.map((one) => ({
      ...one,
      terms: one.terms.filter((other) => other !== term),
    })),
  }),
});

describe.each(ASSUMED)('$spec.name', ({ spec, set, terms }) => {
  const configuration = configure(spec, { set });
  const { properties } = configuration;
  const live = properties.filter(({ fairness }) => fairness !== undefined);
  const statuses = async (some: readonly Property<Subject>[]) => {
    const result = await checkConfiguration(asking(configuration, ...some), searching('bfs'));
    return result.properties.map(({ status }) => status);
  };

  test('has exactly these fairness assumptions', async () => {
    const assumed = live.flatMap(({ fairness = [] }) => fairness.flatMap((one) => one.terms));
    expect([...new Set(assumed)]).toEqual(terms);
    expect(await statuses(live)).toEqual(live.map(() => 'holds'));
  });

  test.each(terms)('needs the fairness of %s', async (term) => {
    expect(await statuses(live.map((one) => without(one, term)))).toContain('violated');
  });
});

interface Commit {
  readonly tm: string;
  readonly rm: { every(is: (at: string) => boolean): boolean };
}

test('two-phase commit of seven managers, of 296,448 states, ends under fairness', async () => {
  const isDone = ({ rm }: Commit) => rm.every((at) => at === 'committed' || at === 'aborted');
  const messages = weak('receivesCommit', 'receivesAbort');
  const result = await checkConfiguration(
    asking(
      configure(plainTwoPhaseCommitSpec, { set: { managers: 7 } }),
      eventually<SystemSubject<Commit>>('all are told', isDone, {
        fairness: [messages, weak('tmAborts')],
      }),
      leadsTo<SystemSubject<Commit>>('a decision is heard', ({ tm }) => tm !== 'init', isDone, {
        fairness: messages,
      }),
      eventually<SystemSubject<Commit>>('all are told, somehow', isDone, { fairness: messages }),
    ),
    { ...searching('bfs'), keepGoing: true },
  );
  expect(result).toMatchObject({ states: 296_448, complete: true });
  expect(result.properties.map(({ status }) => status)).toEqual(['holds', 'holds', 'violated']);
});
