import { describe, expect, test } from 'vitest';
import {
  alwaysEventually,
  atMostOverall,
  behaviour,
  each,
  eventually,
  leadsTo,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import type { ProtocolSubject, Subject } from '../../../../checker/language/model/subject.ts';
import type { Property } from '../../../../checker/language/property/property.ts';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { PropertyResult } from '../../../../checker/search/engine/result.ts';
import { traceOf } from '../../../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { traceToSvg } from '../../output/render/trace-to-svg.ts';
import { callersSpec } from './callers.ts';

async function lassoOf(configuration: Configuration, name: string): Promise<Trace> {
  const { properties } = await checkConfiguration(configuration, searching('bfs'));
  const found = properties.find((one) => one.name === name);
  if (found?.path === undefined || found.reason === undefined)
    throw new RangeError(`"${name}" has no lasso`);
  const { kind, path, reason, fairness } = found;
  return traceOf(configuration, path, { name, kind, reason, fairness });
}

const statuses = (properties: readonly PropertyResult[]) =>
  Object.fromEntries(properties.map(({ name, status }) => [name, status]));

const patient = configure(callersSpec);
const impatient = configure(callersSpec, { variant: 'impatient' });

test('liveness of each process is decided on its own', async () => {
  const { properties } = await checkConfiguration(patient, searching('bfs'));
  expect(statuses(properties)).toEqual({
    'who waits is told something': 'holds',
    'everyone is answered': 'violated',
    'nobody calls for ever': 'violated',
  });
});

test('depth-first search gives the same verdicts, and random walks find the violations', async () => {
  const { properties } = await checkConfiguration(patient, searching('dfs'));
  expect(statuses(properties)).toMatchObject({ 'everyone is answered': 'violated' });
  const walked = await checkConfiguration(
    patient,
    searching('random', { keepGoing: true, limits: { seconds: 1 } }),
  );
  expect(statuses(walked.properties)).toEqual({
    'who waits is told something': 'undecided',
    'everyone is answered': 'violated',
    'nobody calls for ever': 'violated',
  });
});

test('a variant may be declared to violate a liveness property', async () => {
  const result = await checkConfiguration(impatient, searching('bfs'));
  expect(result.complete).toBe(true);
  expect(statuses(result.properties)).toMatchObject({ 'who waits is told something': 'violated' });
});

test.each([
  ['is not fair', weak('deliver'), 1, 'violated'],
  ['is fair', weak('deliver', 'restart'), 1, 'holds'],
  // A spent budget is no bound of the search: processes then really stay down.
  ['is fair and cannot happen', weak('deliver', 'restart'), 0, 'violated'],
] as const)(
  'a crashed process may stay down forever: restart %s',
  async (_, fairness, restart, status) => {
    const up = alwaysEventually<ProtocolSubject<{ desk: 'calm' }, undefined>>(
      'everyone comes up again',
      each('desk', (_, { self, world }) => world.isUp(self)),
      { fairness },
    );
    const configuration = configure(callersSpec, { set: { crash: 1, restart } });
    const result = await checkConfiguration(
      { ...configuration, properties: [up as Property<Subject>] },
      searching('bfs'),
    );
    expect(result.properties[0]?.status).toBe(status);
  },
);

describe('a saved lasso', () => {
  test('is printed step by step, with its cycle and its fairness', async () => {
    expect(traceToText(await lassoOf(patient, 'everyone is answered'))).toMatchInlineSnapshot(`
      "callers: 6 steps forever

         ⟳  repeats forever:
         1  caller-1  call: idle → waiting
         2  caller-2  call: idle → waiting
         3  desk      receives call from caller-1 (step 1): sends busy to caller-1
         4  desk      receives call from caller-2 (step 2): sends busy to caller-2
         5  caller-1  receives busy from desk (step 3): waiting → idle
         6  caller-2  receives busy from desk (step 4): waiting → idle
         ⟲  back to the initial state, forever

      Violated: everyone is answered
        the condition is never true for caller-1 (at the start: caller-1 idle)
        The execution is fair: caller-1 and caller-2 repeat call; deliveries of busy and call repeat.
      "
    `);
    expect(
      traceToText(await lassoOf(impatient, 'who waits is told something')),
    ).toMatchInlineSnapshot(`
      "callers, variant impatient: 3 steps, then stops
        This variant sets patient to false instead of true.

         1  caller-1  call: idle → waiting
         2  desk      receives call from caller-1: sends busy to caller-1
         3  caller-1  receives busy from desk: no effect
         ⟲  may stay in this state forever

      Violated: who waits is told something
        from step 1 onwards, the condition is never true for caller-1 (at the end: caller-1 waiting)
        Fairness requires no further step.
      "
    `);
  });

  test('replays from its file', async () => {
    for (const [configuration, name] of [
      [patient, 'everyone is answered'],
      [impatient, 'who waits is told something'],
    ] as const) {
      const trace = await lassoOf(configuration, name);
      const read = traceFromJson(traceToJson(trace));
      expect(replayTrace(read, configuration)).toEqual({ verdict: 'confirmed', trace });
      expect(traceToJson(read)).toBe(traceToJson(trace));
    }
  });

  test('has its cycle drawn', async () => {
    const cycle = traceToSvg(await lassoOf(patient, 'everyone is answered'));
    expect(cycle).toContain('repeats forever: steps 1 to 6');
    const backArrow = /<path [^>]*fill="#5B3A8C"/;
    expect(cycle).toMatch(backArrow);
    expect(cycle).toContain('deliveries of busy and call repeat');
    const stop = traceToSvg(await lassoOf(impatient, 'who waits is told something'));
    expect(stop).toContain('may stay in this state forever');
    expect(stop).not.toMatch(backArrow);
  });

  test('is rejected if it does not close, is not fair, or cannot stop', async () => {
    const trace = await lassoOf(patient, 'everyone is answered');
    const objection = (changed: Trace) => {
      const replayed = replayTrace(changed, patient);
      return replayed.verdict === 'differs' ? replayed.differences : [];
    };
    const { loop: _, ...finite } = trace;
    expect([
      ...objection(finite),
      ...objection({ ...trace, loop: 2 }),
      ...objection({ ...trace, loop: 9 }),
      ...objection({ ...trace, loop: 6 }),
      ...objection({ ...trace, steps: [], loop: 0 }),
    ]).toMatchInlineSnapshot(`
      [
        ""everyone is answered" is a liveness property, but the trace does not say where its loop starts",
        "the last step does not lead back to the state after step 2",
        "the loop starts after step 9, which does not exist",
        "the execution is not fair: weak fairness of call: enabled and NEVER TAKEN (caller-1 and caller-2)",
        "the execution is not fair: weak fairness of call: enabled and NEVER TAKEN (caller-1 and caller-2)",
      ]
    `);
  });

  test('is rejected if a fair class is enabled on the cycle and never taken', async () => {
    // One caller repeats the cycle; the other never calls, though it always could.
    const trace = await lassoOf(
      {
        ...patient,
        properties: patient.properties.map((one) => ({ ...one, fairness: [weak('deliver')] })),
      },
      'nobody calls for ever',
    );
    const replayed = replayTrace(trace, patient);
    expect(replayed).toMatchObject({ verdict: 'differs', location: 'property' });
    expect(replayed.verdict === 'differs' && replayed.differences[0]).toContain('not fair');
  });
});

test('the table of a state-machine model marks the steps that its cycle repeats', async () => {
  const lights = system({
    name: 'lights',
    define: () =>
      behaviour<{ readonly light: string }>(
        { light: 'off' },
        {
          start: ({ light }) => light === 'off' && { light: 'red' },
          go: ({ light }) => light === 'red' && { light: 'green' },
          stop: ({ light }) => light === 'green' && { light: 'red' },
        },
      ),
  });
  const off = eventually<{ view: { light: string }; world: undefined; locals: object }>(
    'broken in the end',
    ({ light }) => light === 'yellow',
    { fairness: weak('start', 'go', 'stop') },
  );
  const drawn = traceToSvg(
    await lassoOf(configure(spec(lights, { about: 'lights', properties: [off] })), off.name),
  );
  expect(drawn).toContain('lights: 1 step, then 2 steps forever');
  expect(drawn).toContain('back to the state after step 1, forever');
  expect(drawn).toMatch(/start.*repeats forever:.*go.*stop.*back to the state/s);
});

test('a replay rejects an execution that stops where a bound prunes a transition', async () => {
  const up = system({
    name: 'up',
    define: () =>
      behaviour<{ readonly at: number }>({ at: 0 }, { up: ({ at }) => ({ at: at + 1 }) }),
  });
  const bounded = configure(
    spec(up, {
      about: 'a counter',
      properties: [eventually('gets to two', ({ at }) => at === 2)],
      bounds: { most: atMostOverall(0, ({ at }) => at) },
    }),
  );
  const trace: Trace = {
    ...{ format: 'holds-trace/1', spec: 'up', variant: null, parameters: bounded.parameters },
    property: {
      ...{ name: 'gets to two', kind: 'eventually', shows: 'violation' },
      reason: 'the condition is never true (at the end: at 0)',
      reads: ['at'],
    },
    ...{ processes: [], initial: { at: 0 }, steps: [], loop: 0, fairness: [] },
  };
  expect(replayTrace(trace, bounded)).toMatchObject({ verdict: 'differs', location: 'property' });
  const freely = { ...bounded, bounds: [] };
  expect(replayTrace(trace, freely)).toEqual({
    verdict: 'confirmed',
    trace: { ...trace, blocked: [] },
  });
});

test('predicates of different processes cannot lead to one another', async () => {
  const mixed = {
    ...patient,
    properties: [
      leadsTo<never>(
        'mixed',
        each('desk' as never, () => true),
        each('caller' as never, () => true),
      ),
    ],
  };
  await expect(
    checkConfiguration({ ...mixed, properties: [mixed.properties[0] as never] }, searching('bfs')),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: callers: property "mixed" leads from each desk to each caller. The trigger and the goal must refer to the same processes.]`,
  );
});
