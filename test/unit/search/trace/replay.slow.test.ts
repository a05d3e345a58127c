import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import type { SpecSettings } from '../../../../checker/language/spec/variant.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import type { StateJson } from '../../../../checker/search/semantics/transition.ts';
import { traceOfExecution } from '../../../../checker/search/trace/build-trace.ts';
import { type ReplayResult, replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace, TraceStep } from '../../../../checker/search/trace/trace.ts';
import { leasesSpec } from '../semantics/leases.ts';
import { symmetricSpec } from '../semantics/tiny.ts';
import { countersSpec } from './counters.ts';
import { gossipSpec } from './gossip.ts';
import { lockSpec } from './lock-server.ts';
import { findTrace } from './search.ts';
import { along, walk } from './walk.ts';

const broken = configure(lockSpec, { variant: 'grants at once' });
const exclusion = findTrace(broken, 'two clients are never inside at once');

const confirmed = (trace: Trace): ReplayResult => ({ verdict: 'confirmed', trace });

const anything = {
  name: 'anything',
  kind: 'reachable',
  reason: 'worded by another version',
} as const;

describe('confirmed', () => {
  const faulty = configure(lockSpec, { set: { loss: 1 } });
  const forgetful = configure(lockSpec, { set: { crash: 1, clients: 1 } });
  const cases: readonly (readonly [string, Configuration])[] = [
    ['two clients are never inside at once', broken],
    ['at most one client was ever inside', broken],
    ['whoever waits is in line', broken],
    ['no client is ever done', broken],
    ['somebody is inside', broken],
    ['every client has been inside', broken],
    ['nobody is stuck', faulty],
    ['a queue is lost', forgetful],
    ['turns stay low while somebody works', configure(countersSpec)],
    ['all are prepared after an odd start', configure(countersSpec)],
  ];
  test.each(cases)('%s', (name, configuration) => {
    const trace = findTrace(configuration, name);
    expect(replayTrace(traceFromJson(traceToJson(trace)), configuration)).toEqual(confirmed(trace));
  });

  test('every random walk through leases, with every fault', () => {
    const configuration = configure(leasesSpec, {
      set: {
        ...{ partition: 2, pause: 1, jump: 1, late: 1, byzantine: 1, drift: 1 },
        ...{ loss: 1, duplication: 1, crash: 1, restart: 1 },
      },
    });
    fc.assert(
      fc.property(fc.array(fc.nat(10_000), { maxLength: 30 }), (draws) => {
        const trace = traceOfExecution(configuration, walk(configuration, draws), {
          ...anything,
          name: 'a client has the lease',
        });
        const read = traceFromJson(traceToJson(trace));
        expect(read).toEqual(trace);
        const replayed = replayTrace(read, configuration);
        // A walk need not reach the witness, but all of its steps are confirmed.
        if (replayed.verdict === 'differs') expect(replayed.location).toBe('property');
      }),
      { numRuns: 30 },
    );
  });

  test.each(['unordered', 'fifo'])('every random walk, %s', (network) => {
    const configuration = configure(gossipSpec, { set: { nodes: 3, network } });
    fc.assert(
      fc.property(fc.array(fc.nat(10_000), { maxLength: 30 }), (draws) => {
        const trace = traceOfExecution(configuration, walk(configuration, draws), anything);
        const read = traceFromJson(traceToJson(trace));
        const reason = expect.stringMatching(/^the condition is true with node-1/);
        const property = { ...trace.property, reason };
        expect(replayTrace(read, configuration)).toEqual(confirmed({ ...trace, property }));
      }),
      { numRuns: 20 },
    );
  });
});

const withStep = (trace: Trace, number: number, change: (step: TraceStep) => TraceStep): Trace => ({
  ...trace,
  steps: trace.steps.map((step, index) => (index + 1 === number ? change(step) : step)),
});

const changing = (step: TraceStep, changed: StateJson): TraceStep => ({
  ...step,
  changed: { ...step.changed, ...changed },
});

/** The differences that a replay finds, one on each line. */
function found(trace: Trace, configuration: Configuration = broken): string {
  const result = replayTrace(trace, configuration);
  return result.verdict === 'confirmed'
    ? 'confirmed'
    : [`at ${result.location}`, ...result.differences].join('\n');
}

describe('explanations may be worded differently', () => {
  const reworded = (trace: Trace): Trace & { readonly note: string } => ({
    ...trace,
    note: 'a member of a later version',
    property: { ...trace.property, reason: 'so it is' },
    ...(trace.fairness && { fairness: ['everybody moves'] }),
    ...(trace.calls && { calls: { ...trace.calls, calls: [] } }),
    instead: { grantsAtOnce: 'never' },
    rules: ['a rule: of the house'],
    frames: [],
    steps: trace.steps.map((step) => ({
      ...step,
      overruled: [{ rule: 'house', answer: 1, instead: 2 }],
    })),
  });

  test.each(['two clients are never inside at once', 'whoever waits is in line'])(
    '%s: the replayed trace has the current wording',
    (name) => {
      const trace = findTrace(broken, name);
      expect(replayTrace(reworded(trace), broken)).toEqual(confirmed(trace));
    },
  );
});

describe('an altered trace differs', () => {
  test('a message that was not sent', () => {
    const altered = withStep(exclusion, 3, (step) => ({
      ...step,
      transition: {
        kind: 'deliver',
        process: 'client-1',
        from: 'server',
        message: { kind: 'granted', token: 7 },
      },
    }));
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 3
      client-1: receives granted {token 7} from server: this step is not possible, because client-1 can do only this: client-1: receives granted {token 1} from server"
    `);
  });

  test('a sent message with other content', () => {
    const altered = withStep(exclusion, 2, (step) => ({
      ...step,
      sent: [{ to: 'client-2', message: { kind: 'granted', token: 1 } }],
    }));
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 2
      server: receives acquire from client-1: sent[0].to is client-2 in the trace, but the model gives client-1"
    `);
  });

  test('a changed value', () => {
    const altered = withStep(exclusion, 6, (step) =>
      changing(step, { 'client-2': { '#record': 'Record', at: 'inside', token: 1 } }),
    );
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 6
      client-2: receives granted {token 2} from server: changed.client-2.token is 1 in the trace, but the model gives 2"
    `);
  });

  test('a change that did not happen', () => {
    const altered = withStep(exclusion, 1, (step) => changing(step, { server: 'gone' }));
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 1
      client-1: ask: changed.server is gone in the trace, but the model gives missing"
    `);
  });

  test('the origin of a message', () => {
    expect(
      found(withStep(exclusion, 5, (step) => ({ ...step, sentAt: 1 }))),
    ).toMatchInlineSnapshot(`
      "at 5
      server: receives acquire from client-2: sentAt is 1 in the trace, but the model gives 4"
    `);
  });

  test('a step removed', () => {
    const altered = { ...exclusion, steps: exclusion.steps.toSpliced(1, 1) };
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 2
      client-1: receives granted {token 1} from server: this step is not possible, because client-1 can do nothing"
    `);
  });

  test('the last step removed', () => {
    expect(found({ ...exclusion, steps: exclusion.steps.slice(0, -1) })).toMatchInlineSnapshot(`
      "at property
      the last state does not show a violation of "two clients are never inside at once""
    `);
  });

  test('two steps swapped', () => {
    const [first, second, ...rest] = exclusion.steps;
    const altered = { ...exclusion, steps: [second!, first!, ...rest] };
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 1
      server: receives acquire from client-1: this step is not possible, because server can do nothing"
    `);
  });

  test('a step repeated', () => {
    const altered = { ...exclusion, steps: exclusion.steps.toSpliced(1, 0, exclusion.steps[0]!) };
    expect(found(altered)).toMatchInlineSnapshot(`
      "at 2
      client-1: ask: this step is not possible, because client-1 can do nothing"
    `);
  });
});

describe('an altered heading or end differs', () => {
  test('another initial state', () => {
    const initial = { ...exclusion.initial, server: { '#record': 'Record', queue: [], token: 4 } };
    expect(found({ ...exclusion, initial })).toMatchInlineSnapshot(`
      "at start
      initial.server.token is 4 in the trace, but the model gives 0"
    `);
  });

  test('another property', () => {
    const name = 'nobody is stuck';
    const altered = { ...exclusion, property: { ...exclusion.property, name } };
    expect(found(altered)).toMatchInlineSnapshot(`
      "at property
      the last state does not show a violation of "nobody is stuck""
    `);
    expect(
      found({ ...exclusion, property: { ...exclusion.property, name: 'x' } }),
    ).toMatchInlineSnapshot(`
      "at property
      there is no property named "x""
    `);
  });

  test('another kind', () => {
    const property = { ...exclusion.property, kind: 'step-invariant' };
    expect(found({ ...exclusion, property })).toMatchInlineSnapshot(`
      "at property
      property.kind is step-invariant in the trace, but the model gives invariant"
    `);
  });

  test('a step that exceeds a bound, unless it ends a violation', () => {
    const trace = findTrace(configure(countersSpec), 'turns stay low while somebody works');
    const within = (turns: number) => found(trace, configure(countersSpec, { set: { turns } }));
    expect(within(0)).toMatch(/it would exceed the bound turns=0$/);
    expect(within(1)).toBe('confirmed');
  });

  test('too many messages in flight, too much in a process', () => {
    const way = [{ kind: 'act', process: 'node-1', action: 'write' }] as const;
    const run = along(configure(gossipSpec, { set: { nodes: 3 } }), way);
    const trace = traceOfExecution(configure(gossipSpec), run, anything);
    const within = (bounds: SpecSettings) =>
      found(trace, configure(gossipSpec, { set: { nodes: 3, ...bounds } }));
    expect(within({ inFlight: 1 })).toMatch(/at 1\n.* it would exceed the bound inFlight=1$/);
    expect(within({ lines: 0 })).toMatch(/at 1\n.* it would exceed the bound lines=0$/);
    expect(within({})).toBe('confirmed');
  });

  test('an ignored message, if such messages are kept', () => {
    const received = configure(symmetricSpec, { set: { duplication: 1 } });
    const hears = { process: 'receiver', from: 'sender', message: { kind: 'a' } } as const;
    const way = [
      { kind: 'act', process: 'sender', action: 'go' },
      { kind: 'duplication', ...hears },
      { kind: 'deliver', ...hears },
      { kind: 'deliver', ...hears },
    ] as const;
    const trace = traceOfExecution(received, along(received, way), anything);
    const kept: Configuration = {
      ...received,
      environment: { ...received.environment, ignored: 'kept' },
    };
    expect(found(trace, received)).toMatch(/^at property/);
    expect(found(trace, kept)).toMatchInlineSnapshot(`
      "at 4
      receiver: receives a from sender: this step is not possible, because receiver can do nothing"
    `);
  });

  test('a fault that exceeds the budget', () => {
    const trace = findTrace(configure(lockSpec, { set: { loss: 1 } }), 'nobody is stuck');
    expect(found(trace, configure(lockSpec))).toMatch(
      /the network loses .*: this step is not possible/,
    );
  });

  test('a state that is not a deadlock', () => {
    const configuration = configure(lockSpec, { set: { loss: 1 } });
    const trace = findTrace(configuration, 'nobody is stuck');
    const shorter = { ...trace, steps: trace.steps.slice(0, -1) };
    expect(found(shorter, configuration)).toMatch(/does not show a violation of "nobody is stuck"/);
  });
});
