import { describe, expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { drawSequenceDiagram } from '../../../../checker/output/render/sequence-diagram.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import type { AbstractStep } from '../../../../checker/search/semantics/abstract-step.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { clockSpec, tokenSpec } from '../refinement/refinements.ts';
import { findTrace } from './search.ts';

const doubled = configure(tokenSpec, { variant: 'duplication' });
const trace = findTrace(doubled, 'one node owns the token');

const late = configure(clockSpec, { variant: 'starts late' });
const lateTrace = findTrace(late, 'it is an hour clock');

test('each step has the step of the abstract system', () => {
  expect(traceToText(trace)).toMatchInlineSnapshot(`
    "token-passing, variant duplication: 4 steps
      This variant sets duplication to 1 instead of 0.

          = possession: owners {member-1}

       1  node-1  pass: with → without
                  = possession: give member-1 (owners − {member-1}, owners + {member-2})
       2  node-2  the network duplicates token from node-1: the copy has not arrived
       3  node-2  receives token from node-1 (step 1): without → with
       4  node-2  pass: with → without; sends token to node-1 (has not arrived)
                  ≠ possession: no action allows this (owners + {member-1})

    Violated: one node owns the token
      no action of possession leads from {owners {member-2}} to {owners {member-1, member-2}}; there it can only give member-2
    "
  `);
});

test('a wrong initial state gives a trace without steps', () => {
  expect(traceToText(lateTrace)).toMatchInlineSnapshot(`
    "clock, variant starts late: 0 steps
      This variant sets startsLate to true instead of false.

          ≠ hour-clock: hour 1


    Violated: it is an hour clock
      hour-clock does not start in {hour 1}, but in {hour 0}
    "
  `);
});

/** The texts in the lane of the abstract system, which is the last of a chart. */
function lastLane(one: Trace): readonly string[] {
  const { boxes } = drawSequenceDiagram(one, 0);
  const { x } = boxes.findLast(({ name }) => name.startsWith('lane_'))!.centre;
  const inLane = boxes.filter(({ centre }) => centre.x === x);
  return inLane.flatMap(({ text }) => text.flatMap(({ lines }) => lines.join(' ')));
}

test('diagrams have a lane for the abstract system', () => {
  expect(lastLane(trace)).toMatchInlineSnapshot(`
    [
      "possession",
      "owners = {member-1}",
      "give member-1",
      "owners − {member-1}",
      "owners + {member-2}",
      "no action allows this",
      "owners + {member-1}",
    ]
  `);
  expect(lastLane(lateTrace)).toMatchInlineSnapshot(`
    [
      "hour-clock",
      "hour = 1",
    ]
  `);
});

describe('a replay', () => {
  test.each([
    ['of a step', trace, doubled],
    ['of a start', lateTrace, late],
    [
      'of a plain system',
      findTrace(configure(clockSpec, { variant: 'skips an hour' }), 'it is an hour clock'),
      configure(clockSpec, { variant: 'skips an hour' }),
    ],
  ] as const)('confirms the trace %s', (_, one, configuration) => {
    const read = traceFromJson(traceToJson(one));
    expect(read).toEqual(one);
    expect(replayTrace(read, configuration)).toEqual({ verdict: 'confirmed', trace: one });
  });

  const withAbstract = (number: number, abstract: AbstractStep): Trace => ({
    ...trace,
    steps: trace.steps.map((step, index) => (index + 1 === number ? { ...step, abstract } : step)),
  });

  test.each([
    [1, 'stutters'],
    [2, { changed: {} }],
    [4, 'stutters'],
  ] as const)('differs if step %i is wrong about the abstract system', (number, step) => {
    expect(replayTrace(withAbstract(number, step), doubled)).toMatchObject({
      verdict: 'differs',
      location: number,
    });
  });
});

test.each([
  ['of the trace', { ...trace, abstract: { system: 'possession' } }],
  ['of a step', { ...trace, steps: [{ ...trace.steps[0], abstract: 'sleeps' }] }],
  [
    'of an action',
    { ...trace, steps: [{ ...trace.steps[0], abstract: { transition: {}, changed: {} } }] },
  ],
])('a malformed abstract part %s is rejected', (_, json) => {
  expect(() => traceFromJson(JSON.stringify(json))).toThrow(
    /This is not a trace file: .*\.abstract/,
  );
});
