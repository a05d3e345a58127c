import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Spec } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import {
  initialExecutions,
  lastStateOf,
  type ModelExecution,
  withStep,
} from '../../../../checker/search/trace/execution.ts';
import {
  type CoverageScope,
  goalsOfStep,
  nextSteps,
} from '../../../../checker/systems/driving/reached-goals.ts';
import {
  findPathsToGoals,
  toCoverageScope,
} from '../../../../checker/systems/driving/test-cases.ts';
import { protocolTables } from '../../../oracles/reference/protocol-tables.ts';
import { protocolSpecOf } from '../../../oracles/reference/random-protocols.ts';
import { symmetricSpecOf } from '../../../oracles/reference/symmetric-protocols.ts';
import { symmetricTables } from '../../../oracles/reference/symmetric-tables.ts';
import { runs } from '../../../support/samples.ts';

const MOST_STATES = 200;

/** The length of a shortest run to each goal, by a search on plain values; undefined if there are too many states. */
function distances(scope: CoverageScope): ReadonlyMap<string, number> | undefined {
  const found = new Map<string, number>();
  const queue: ModelExecution[] = [];
  const seen = new Set<string>();
  const add = (run: ModelExecution) => {
    const key = run.system.key(lastStateOf(run));
    if (!seen.has(key)) queue.push(run);
    seen.add(key);
  };
  for (const start of initialExecutions(scope.configuration)) add(start);
  for (const run of queue) {
    if (seen.size > MOST_STATES) return undefined;
    for (const step of nextSteps(scope.configuration, run)) {
      for (const goal of goalsOfStep(scope, run, step, {}).goals)
        if (!found.has(goal)) found.set(goal, run.steps.length + 1);
      add(withStep(run, step));
    }
  }
  return new Map([...found].filter(([goal]) => scope.goals.isGoal(goal)));
}

const expectShortest = async (spec: Spec) => {
  const { configuration, ...rest } = toCoverageScope(configure(spec));
  const scope = { ...rest, configuration: { ...configuration, properties: [] } };
  const expected = distances(scope);
  fc.pre(expected !== undefined);
  const ways = await findPathsToGoals(scope, Infinity);
  for (const { goal, steps, buildExecution: run } of ways) {
    const way = run();
    expect(way.steps).toHaveLength(steps);
    const last = { ...way, steps: way.steps.slice(0, -1) };
    expect(goalsOfStep(scope, last, way.steps.at(-1)!, {}).goals).toContain(goal);
  }
  expect(Object.fromEntries(ways.map(({ goal, steps }) => [goal, steps]))).toEqual(
    Object.fromEntries(expected ?? []),
  );
};

test('the shortest executions to all goals are found', async () => {
  await fc.assert(
    fc.asyncProperty(protocolTables, (table) => expectShortest(protocolSpecOf(table))),
    { numRuns: runs(40) },
  );
});

test('also if the search visits one state of each orbit', async () => {
  await fc.assert(
    fc.asyncProperty(symmetricTables, (table) => expectShortest(symmetricSpecOf(table))),
    { numRuns: runs(40) },
  );
});
