import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import {
  linkFromText,
  linkToText,
  renumberPath,
  withNames,
} from '../../../../checker/output/explorer/named-path.ts';
import {
  emptyPath,
  pathFromText,
  pathToText,
  stepTo,
  withChoice,
} from '../../../../checker/output/explorer/path.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import {
  describeLostVerdict,
  traceOfPath,
} from '../../../../checker/output/explorer/trace-of-path.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { runInMacrotask } from '../../../../checker/search/limits/macrotask.ts';
import { allSpecs } from '../../../support/all-specs.ts';

test('a URL preserves the whole path', () => {
  const walk = {
    ...emptyPath({ spec: 'raft' }),
    ...{ variant: 'vote-not-durable', scope: 'each fault once', set: { maxTerm: '3' } },
    ...{ start: 2, choices: [0, 12, 3], taken: 1, shows: 'a & b = c', loop: 1 },
  };
  expect(pathFromText(pathToText(walk))).toEqual(walk);
  expect(pathToText(withChoice(withChoice(emptyPath({ spec: 'raft' }), 0), 11))).toBe(
    'spec=raft&walk=0.11',
  );
});

test.each(['', 'walk=1.x', 'taken=-1', 'taken=9&walk=', 'loop=one&set=nothing'])(
  'a URL with %j is parsed as an empty path',
  (text) => expect(pathFromText(text)).toEqual(emptyPath({ spec: '', set: {} })),
);

test('steps can be undone and redone; another choice replaces the later steps', () => {
  const walk = { ...emptyPath({ spec: 'raft' }), choices: [4, 5, 6], taken: 3, shows: 'this' };
  const back = stepTo(walk, 1);
  expect(withChoice(back, 5)).toEqual({ ...walk, taken: 2 });
  expect(withChoice(back, 7)).toEqual({ ...walk, choices: [4, 7], taken: 2, shows: undefined });
  expect([stepTo(walk, -1).taken, stepTo(walk, 9).taken]).toEqual([0, 3]);
});

/** One committed counterexample or witness of each spec. */
const traces = readdirSync('counterexamples', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.includes('/') && name.endsWith('.json'))
  .map((name) => traceFromJson(readFileSync(`counterexamples/${name}`, 'utf8')))
  .filter(
    ({ spec, otherDraws }, at, all) =>
      otherDraws || all.findIndex((one) => one.spec === spec) === at,
  );

const replayer = new PathReplayer(allSpecs);

test.each(traces.map((trace) => [trace.spec, trace] as const))(
  'the path of a trace of %s leads to the same violation',
  (name, trace) =>
    runInMacrotask(() => {
      const spec = allSpecs.find((one) => one.name === name)!;
      const configuration = configure(spec, {
        variant: trace.variant ?? undefined,
        set: trace.parameters,
      });
      const walk = pathOfTrace(configuration, trace)!;
      const replayed = replayer.replay(pathFromText(pathToText(walk)));
      if (typeof replayed === 'string') throw new Error(replayed);
      const end = replayed.nodes.at(-1)!;
      const { property, initial, loop } = trace;
      expect(traceOfPath(end, walk)).toMatchObject({ property, initial, ...(loop && { loop }) });
      expect(replayed.nodes).toHaveLength(trace.steps.length + 1);
      expect(describeLostVerdict(replayed, traceOfPath(end, walk), walk.shows)).toBeUndefined();
      const link = linkFromText(linkToText(withNames(replayer, walk)!), {});
      expect(renumberPath(replayer, link)).toEqual({ path: pathFromText(pathToText(walk)) });
      const undecided = { ...trace, property: { ...property, shows: 'pruned' } } as const;
      if (name === 'raft') expect(pathOfTrace(configuration, undecided)?.shows).toBeUndefined();
    }),
);

test('a path that the model does not allow ends before the first impossible step', () => {
  const replayed = replayer.replay({ ...emptyPath({ spec: 'raft' }), choices: [0, 99, 0] });
  expect(replayed).toMatchObject({ problem: expect.stringContaining('Step 2') });
  expect(replayer.replay(emptyPath({ spec: 'rft' }))).toContain('Did you mean raft?');
  expect(replayer.replay({ ...emptyPath({ spec: 'raft' }), scope: 'nosuch' })).toContain(
    'no scope',
  );
});
