import type { CheckReport } from '../../../../checker/output/report/outcome.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';

const path = (length: number) => ({
  initial: {},
  steps: Array.from({ length }, () => ({
    transition: { kind: 'action', action: 'tick' } as const,
    state: {},
  })),
});

/** A complete search without violations. */
const sound: CheckResult = {
  spec: 'register',
  variant: undefined,
  parameters: {
    servers: 3,
    quorum: 'majority',
    stale: false,
    maxBallot: 4,
    inFlight: 5,
    loss: 1,
    duplication: 0,
    crash: 2,
    restart: 2,
    network: 'fifo',
  },
  kind: 'states',
  strategy: 'bfs',
  symmetry: false,
  outcome: 'holds',
  complete: true,
  stopped: undefined,
  states: 1_234_567,
  transitions: 7_654_321,
  depth: 41,
  seconds: 12.345678,
  bytesPerState: 21.04,
  properties: [
    { name: 'reads see the last write', kind: 'invariant', status: 'holds' },
    { name: 'ballots never fall', kind: 'step-invariant', status: 'holds' },
    {
      name: 'a write is chosen',
      kind: 'reachable',
      status: 'reached',
      path: path(9),
      reason: 'so',
    },
  ],
  actions: [
    { name: 'propose', taken: 1_200 },
    { name: 'receive accept', taken: 3_400_000 },
    { name: 'receive promise', taken: 77 },
    { name: 'loss', taken: 12_345 },
    { name: 'crash', taken: 0 },
    { name: 'restart', taken: 0 },
  ],
  limits: [
    { name: 'maxBallot', limit: 4, cut: 98_765 },
    { name: 'inFlight', limit: 5, cut: 0 },
  ],
  modelRuns: 4_321,
};

const reportOf = (result: CheckResult, violates?: string): CheckReport => ({
  result,
  kind: 'protocol',
  violates,
  wideningOption: '--for 10m',
  limits: { megabytes: 3072 },
  seed: 1,
  traceOf: () => undefined,
});

export const holding: CheckReport = reportOf(sound);

const broken: CheckResult = {
  ...sound,
  variant: 'stale-reads',
  parameters: { ...sound.parameters, stale: true },
  outcome: 'violated',
  complete: false,
  states: 999,
  transitions: 1_998,
  depth: 7,
  seconds: 0.0123,
  properties: [
    {
      name: 'reads see the last write',
      kind: 'invariant',
      status: 'violated',
      path: path(7),
      reason: 'client-1 and client-2: read a after b was written',
    },
    { name: 'ballots never fall', kind: 'step-invariant', status: 'undecided' },
    { name: 'a write is chosen', kind: 'reachable', status: 'undecided' },
  ],
};

export const violated: CheckReport = reportOf(broken, 'reads see the last write');

/** A variant that violates another property than expected. */
export const surprising: CheckReport = reportOf(broken, 'ballots never fall');

/** A complete search of a variant that violates nothing. */
export const harmless: CheckReport = reportOf(
  { ...sound, variant: 'stale-reads' },
  'ballots never fall',
);

/** A search that was stopped by a limit. */
export const stopped = (stop: NonNullable<CheckResult['stopped']>): CheckReport => ({
  ...reportOf({
    ...sound,
    outcome: 'inconclusive',
    complete: false,
    stopped: stop,
    properties: sound.properties.map(({ name, kind }) => ({ name, kind, status: 'undecided' })),
  }),
  limits: { states: 1_234_567, depth: 41, seconds: 12, megabytes: 3072 },
});
