import { expect, test } from 'vitest';
import { each, invariant, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceToDot } from '../../../../checker/output/render/formats/dot.ts';
import { traceToItf } from '../../../../checker/output/render/formats/itf.ts';
import { traceToMermaid } from '../../../../checker/output/render/formats/mermaid.ts';
import { traceToShiViz } from '../../../../checker/output/render/formats/shiviz.ts';
import { traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { traceOfExecution } from '../../../../checker/search/trace/build-trace.ts';
import {
  followTransitions,
  type ModelExecution,
} from '../../../../checker/search/trace/execution.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { traceToSvg } from '../../output/render/trace-to-svg.ts';
import { along } from './walk.ts';

const { role, protocol, step, send } = vocabulary<
  { readonly kind: 'ball'; readonly count: number },
  'player'
>();

/** Two players who return a ball for ever. */
const rally: Spec = spec(
  protocol({
    name: 'rally',
    roles: () => ({
      player: {
        count: 2,
        role: role<number>({
          initial: ({ self, peers, all }) =>
            self === all('player')[0]
              ? step(
                  0,
                  peers.map((one) => send(one, { kind: 'ball', count: 1 })),
                )
              : step(0),
          on: {
            ball: (_, { count, from }) =>
              step(count, send(from, { kind: 'ball', count: count + 1 })),
          },
        }),
      },
    }),
  }),
  {
    about: 'two players who return a ball for ever',
    properties: [
      invariant(
        'the ball is lost',
        each('player', (count) => count >= 0),
      ),
    ],
  },
);

const configuration = configure(rally);

/** A run in which the ball is returned some times. */
const rallyOf = (length: number): ModelExecution =>
  along(
    configuration,
    Array.from({ length }, (_, index) => ({
      kind: 'deliver',
      process: `player-${2 - (index % 2)}`,
      from: `player-${1 + (index % 2)}`,
      message: { kind: 'ball', count: index + 1 },
    })),
  );

const finding = { name: 'the ball is lost', kind: 'invariant', reason: 'it is not' } as const;

/** By what factor the work grows if a trace has twice as many steps. */
const growthOf = (work: (length: number) => number): number => work(200) / work(100);

test('the work for a trace is proportional to its length', () => {
  const growth = growthOf((length) => {
    let views = 0;
    const run = rallyOf(length);
    const view: typeof run.system.view = (state) => {
      views++;
      return run.system.view(state);
    };
    traceOfExecution(configuration, { ...run, system: { ...run.system, view } }, finding);
    return views;
  });
  expect(growth).toBeLessThan(2.1);
});

const writers = {
  traceToText,
  traceToJson,
  traceToDot,
  traceToSvg,
  traceToItf,
  traceToMermaid,
  traceToShiViz,
};

test.each(Object.entries(writers))('and that of %s', (_, write) => {
  const growth = growthOf((length) => {
    let reads = 0;
    const trace: Trace = traceOfExecution(configuration, rallyOf(length), finding);
    const steps = trace.steps.map(
      (one) =>
        new Proxy(one, {
          get: (target, name) => {
            reads++;
            return Reflect.get(target, name);
          },
        }),
    );
    write({ ...trace, steps });
    return reads;
  });
  expect(growth).toBeLessThan(2.1);
});

test('a replay extends one array of steps instead of copying it for each step', () => {
  const { system, start, steps } = rallyOf(50);
  const arrays = new Set<unknown>();
  const transitions = steps.map(({ transition }) => transition);
  const runs = followTransitions(
    configuration,
    [{ system, start, steps: [] }],
    transitions,
    (run, index) => {
      arrays.add(run.steps);
      return run.steps.length === index + 1;
    },
  );
  expect(runs).toMatchObject([{ steps: { length: 50 } }]);
  expect(arrays.size).toBe(1);
});
