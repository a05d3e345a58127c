import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import type { Spec } from '../../../../checker/index.ts';
import { DETECTORS } from '../../../../checker/search/diagnostics/detectors.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { LATE_MISTAKES } from './late-mistakes.ts';

/** Requires every way to check two nodes to give the same warning with this code. */
async function expectAlike(code: string, specWith: (nodes: number) => Spec) {
  const files = new Map<string, string>();
  const json = async (nodes: number, line: string) => {
    const { out } = await run(`check ${line} --format json`.split(' '), [specWith(nodes)], {
      files,
    });
    expect(JSON.parse(out).error).toBeUndefined();
    return JSON.parse(out);
  };
  const own = (report: Parameters<typeof warningsOf>[0]) =>
    warningsOf(report).filter((warning) => warning.code === code);
  const { except } = DETECTORS.find(({ codes }) => codes.some((one) => one === code)) ?? {};
  const widening = except?.includes('--for') ? [] : ['--for', '--for after --keep'];
  const ways = new Map([
    ['--all', own((await json(2, '--all')).checks[0])],
    ['the library', own(await check(specWith(2)))],
  ]);
  for (const way of widening) ways.set(way, own(await json(1, 'late --for 10m --keep kept.json')));
  const expected = own(await json(1, 'late --set nodes=2'));
  expect(expected).toHaveLength(1);
  // The verdict is about the declared scopes, so a larger search does not void it. The declared ones have no properties either.
  const mild = expected.map(({ voidsPass: _, ...warning }) => warning);
  for (const [way, warnings] of ways)
    expect(warnings, way).toEqual(
      widening.includes(way) && code !== 'no-properties' ? mild : expected,
    );
}

test.each(Object.entries(LATE_MISTAKES))('%s is alike in every way', async (code, specWith) => {
  expect(warningsOf(await check(specWith(1))).map((warning) => warning.code)).not.toContain(code);
  await expectAlike(code, specWith);
});

test('no-properties, which every size has, appears once in every way', async () => {
  await expectAlike('no-properties', LATE_MISTAKES['misspelt-field']);
});
