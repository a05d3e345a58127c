// A violation beyond a bound in large searches, in other strategies, and in saved traces.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceToSave } from '../../../../checker/output/explorer/trace-of-path.ts';
import { checkCommand, run } from '../../../unit/commands/cli/fake-io.ts';
import { checkInTurns } from '../../../unit/search/parallel/simulated-threads.ts';
import { expectVerdict } from '../expect-verdict.ts';
import { lateLossSpec } from './bound-in-any-network.ts';
import { ledgerSpec } from './bound-ledger-duplicate.ts';
import { poolSpec } from './bound-pool-overflow.ts';
import { journalSpec } from './bound-prunes-harmless-first.ts';
import { windowSpec } from './bound-send-window.ts';

test.each([
  ['entries ≤ 5', ledgerSpec],
  ['open ≤ 6', poolSpec],
])('a late violation beyond %s is found', async (bound, subject) => {
  expect(await expectVerdict(subject, 'VIOLATED')).toContain(`exceeds the bound ${bound}`);
});

// The first is a protocol whose steps the kernel prunes, and the second a state-machine model.
const SUBJECTS = [windowSpec, journalSpec];

test.each([
  ['--engine=reference'],
  ['--strategy=dfs'],
  ['--strategy=guided'],
  ['--strategy=random'],
  ['--symmetry=off'],
])('%s finds it, and its trace is as short as that of the default', async (option) => {
  for (const subject of SUBJECTS) {
    const { counterexample } = await check(subject);
    const { out } = await checkCommand(subject, option, '--format=json');
    const [{ exceeds, trace }] = JSON.parse(out).properties;
    expect(exceeds).toBe(counterexample!.trace.property.exceeds);
    expect(trace.steps).toHaveLength(counterexample!.trace.steps.length);
  }
});

test.each(SUBJECTS)('a parallel search and one on disk find it in $name', async (subject) => {
  const options = { strategy: 'bfs', seed: 1, limits: {}, threads: 2 } as const;
  const [{ status, exceeds } = {}] = (await checkInTurns(configure(subject), options)).properties;
  expect([status, exceeds]).toEqual(['violated', expect.stringContaining('≤')]);
  const folder = mkdtempSync(join(tmpdir(), 'holds-bounds-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { text } = await checkCommand(subject, '--disk', folder);
  expect(text).toContain(`exceeds the bound ${exceeds}`);
});

test.each([windowSpec, journalSpec, lateLossSpec])(
  'the saved trace of $name names the bound, and replays',
  async (subject) => {
    const { files } = await checkCommand(subject);
    const [file = '', json = ''] = [...files].find(([path]) => path.endsWith('.json'))!;
    const verdict = `one step beyond the bound ${JSON.parse(json).property.exceeds}`;
    expect(files.get(file.replace(/json$/, 'dot'))).toContain(verdict);
    const { code, out } = await run(['replay', file], [subject], { files });
    expect([code, out.replaceAll(/\s+/g, ' ')]).toEqual([0, expect.stringContaining(verdict)]);
  },
);

test.each([windowSpec, journalSpec])('--from a trace of $name finds it again', async (subject) => {
  const { trace } = (await check(subject)).counterexample!;
  for (const steps of [trace.steps, trace.steps.slice(0, -2)]) {
    const { counterexample } = await check(subject, { from: { ...trace, steps } });
    expect(counterexample?.trace.property).toEqual(trace.property);
  }
});

test.each([windowSpec, journalSpec])(
  'the explorer opens the trace of $name, goes no further, and saves it',
  async (subject) => {
    const { trace } = (await check(subject)).counterexample!;
    const path = pathOfTrace(configure(subject), trace)!;
    const replayed = new PathReplayer([subject]).replay(path);
    if (typeof replayed === 'string') throw new Error(replayed);
    expect(replayed.nodes).toHaveLength(trace.steps.length + 1);
    expect(replayed.nodes.at(-1)!.enabled).toEqual([]);
    expect(traceToSave(replayed, path).property).toEqual(trace.property);
  },
);
