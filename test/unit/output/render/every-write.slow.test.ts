import fc from 'fast-check';
import { is, List, Map, OrderedMap, OrderedSet, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  processes,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { diagramToSvg } from '../../../../checker/output/render/diagram-svg.ts';
import { traceToDot } from '../../../../checker/output/render/formats/dot.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { causeToText, executionToText } from '../../../../checker/output/render/trace-text.ts';
import { NO_PROPERTY, traceOfExecution } from '../../../../checker/search/trace/build-trace.ts';
import { statesOf } from '../../../../checker/search/trace/execution.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { runs } from '../../../support/samples.ts';
import { walk } from '../../search/trace/walk.ts';

const LONG = 'a long value '.repeat(30);

/** The fields of a random state, with their possible values. */
const VALUES: Readonly<Record<string, readonly unknown[]>> = {
  phase: ['idle', 'busy', 'done'],
  essay: ['', LONG, `${LONG}again`],
  vote: [null, 'a', 0],
  seen: [Set(), Set([1]), Set([1, 2])],
  log: [List(), List([1]), List([LONG, 2])],
  index: [Map(), Map({ x: 1 }), Map({ x: null }), null],
  queue: [OrderedSet([1, 2]), OrderedSet([2, 1])],
  cache: [OrderedMap({ x: 1, y: 1 }), OrderedMap({ y: 1, x: 1 })],
  flag: [true, false],
};
type Fields = Readonly<Record<string, unknown>>;

const arbitraries = Map(VALUES)
  .map((values) => fc.constantFrom(...values))
  .toObject();
const writes = fc.record(arbitraries, { requiredKeys: [], noNullPrototype: true });
const programs = fc.tuple(
  fc.record(arbitraries, { noNullPrototype: true }),
  writes,
  writes,
  writes,
);
type Program = readonly [initial: Fields, Fields, Fields, Fields];

const NO_CLAIMS = { about: 'random writes', properties: [] };

function protocolOf([initial, first, second, third]: Program): Spec {
  const { role, protocol, step, sendAll } = vocabulary<{ kind: 'ping' }, 'node'>();
  const node = role<Fields>({
    initial: () => initial,
    durable: ['vote', 'essay', 'log', 'seen'],
    actions: {
      one: (me, { peers }) => step({ ...me, ...first }, sendAll(peers, { kind: 'ping' })),
      two: (me) => step({ ...me, ...second }),
    },
    on: { ping: (me) => step({ ...me, ...third }) },
  });
  const model = protocol({ name: 'random', roles: () => ({ node: { count: 2, role: node } }) });
  return spec(model, { ...NO_CLAIMS, faults: { crash: 1, restart: 1, tornWrite: 1 } });
}

function machineOf([initial, first, second, third]: Program): Spec {
  const define = () =>
    behaviour(initial, { one: () => first, two: () => second, three: () => third });
  return spec(system({ name: 'random', define }), NO_CLAIMS);
}

function threadsOf([initial, first, second, third]: Program): Spec {
  const ids = processes('node', 2);
  const start = { ...initial, node: Map(ids.map((id) => [id, initial])) };
  const write = (own: Fields, shared: Fields) =>
    forEach(ids, ({ node }: typeof start, id) => ({
      ...shared,
      node: node.set(id, { ...node.get(id), ...own }),
    }));
  const define = () => behaviour(start, { one: write(first, {}), two: write(second, third) });
  return spec(system({ name: 'random', define }), NO_CLAIMS);
}

/** The fields that differ between two states as a property sees them, at the top level or in a node. */
function changedFields(before: unknown, after: unknown): readonly string[] {
  const [old, now] = [Object(before), Object(after)];
  return [
    ...Object.keys(VALUES).filter((name) => !is(old[name], now[name])),
    ...[...(old.node ?? [])].flatMap(([id, local]) => changedFields(local, now.node.get(id))),
  ];
}

const stepIn = (text: string, number: number) =>
  new RegExp(`^ {2,3}${number}  .*(\\n {6}.*)*`, 'm').exec(text)?.[0];

/** The boxes of a step in the chart. In a table without a chart, a highlighted cell stands for the field above it. */
function svgOfStep(trace: Trace, number: number): string {
  const { boxes } = traceToDiagram(trace);
  const highlighted = boxes.flatMap(({ name, style }) =>
    style ? name.replace(`frame_${number}_`, 'fields_') : [],
  );
  const names = boxes.some(({ name }) => name === 'lane_1')
    ? [`step_${number}`, `shared_${number}`]
    : [`frame_${number}_2`, ...highlighted];
  return diagramToSvg({ lines: [], boxes: boxes.filter(({ name }) => names.includes(name)) });
}

test.each([
  ['protocols', protocolOf],
  ['state machines', machineOf],
  ['state machines with actors', threadsOf],
])('in random %s, each step names every field that it changes', (_, specOf) => {
  let compared = 0;
  const choices = fc.array(fc.nat(1000), { minLength: 3, maxLength: 6 });
  const property = fc.property(programs, choices, (program, draws) => {
    const configuration = configure(specOf(program));
    const execution = walk(configuration, draws);
    const trace = traceOfExecution(configuration, execution, NO_PROPERTY);
    const views = statesOf(execution).map((state) => execution.system.view(state).view);
    const [text, keySteps, dot] = [
      executionToText(trace),
      causeToText(trace, true),
      traceToDot(trace),
    ];
    for (let number = 1; number < views.length; number++) {
      const fields = changedFields(views[number - 1], views[number]);
      const formats = {
        text: stepIn(text, number),
        keyStep: stepIn(keySteps, number) ?? fields.join(),
        dot: new RegExp(`^  step${number} \\[.*(\\n {4}.*)*`, 'm').exec(dot)?.[0],
        svg: svgOfStep(trace, number),
      };
      for (const [format, shown = ''] of Object.entries(formats))
        expect(
          fields.filter((name) => !shown.includes(name)),
          `${format}: ${shown}`,
        ).toEqual([]);
      compared += fields.length;
    }
  });
  fc.assert(property, { numRuns: runs(80), endOnFailure: true });
  expect(compared).toBeGreaterThan(50);
});
