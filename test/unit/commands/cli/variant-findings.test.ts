import { expect, onTestFinished, test, vi } from 'vitest';
import {
  atMostOverall,
  behaviour,
  eventually,
  rulebook,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';
import type { SearchRunner } from '../../../../checker/search/engine/search-runner.ts';
import { checkCommand, run } from './fake-io.ts';

const rules = rulebook({ wins: (): boolean => true });
const model = system({
  name: 'undecided-variant',
  rules,
  define: () =>
    behaviour(
      { term: 0, leads: false },
      { stand: ({ term, leads }) => !leads && { term: term + 1, leads: rules.wins() } },
    ),
});

const undecidedVariant = spec(model, {
  about: 'a planted livelock runs into the bound on terms',
  bounds: { maxTerm: atMostOverall(3, ({ term }) => term) },
  properties: [eventually('it leads', ({ leads }) => leads, { fairness: weak('stand') })],
  variants: { bug: { set: { wins: false }, violates: 'it leads' } },
});

test('a variant that a complete search leaves undecided is not caught', async () => {
  const { code, text } = await checkCommand(undecidedVariant, '--strict');
  expect(code).toBe(1);
  expect(text).toContain(
    '[variant-not-caught: bug] The variant bug must violate "it leads", but within these bounds a complete search leaves that undecided.',
  );
  expect(text).toContain('1 planted bug was not caught');
  expect(text).not.toContain('for a full check');
});

test('the warning can be accepted, and the status stays undecided', async () => {
  const accepting = { ...undecidedVariant, accept: { 'variant-not-caught: bug': 'a test' } };
  const { code, out } = await checkCommand(accepting, '--strict', '--format', 'json');
  expect(code).toBe(0);
  expect(JSON.parse(out).variants).toMatchObject([{ status: 'undecided', isUndecidable: true }]);
});

test('a variant whose liveness check runs out of time is undecided, without a warning', async () => {
  let [isInVariant, skipped] = [false, 0];
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + skipped);
  onTestFinished(() => clock.mockRestore());
  // The goal is first evaluated when the search is complete, and then a day passes.
  const goal = ({ leads }: { readonly leads: boolean }) => {
    if (isInVariant) skipped += 86_400_000;
    return leads;
  };
  const slow = spec(model, {
    about: 'the liveness check of the variant is slow',
    bounds: { maxTerm: atMostOverall(3, ({ term }) => term) },
    properties: [eventually('it leads', goal, { fairness: weak('stand') })],
    variants: { bug: { set: { wins: false }, violates: 'it leads' } },
  });
  const results: CheckResult[] = [];
  const check: SearchRunner = async (configuration, options) => {
    isInVariant = configuration.variant !== undefined;
    results.push(await checkConfiguration(configuration, options));
    return results.at(-1)!;
  };
  const line = ['check', slow.name, '--strict', '--max-seconds', '3600', '--format', 'json'];
  const { code, out } = await run(line, [slow], { check });
  expect(results.at(-1)).toMatchObject({ variant: 'bug', complete: true, stopped: 'time' });
  expect(JSON.parse(out).variants).toEqual([
    { name: 'bug', violates: 'it leads', status: 'undecided' },
  ]);
  expect(code).toBe(0);
});

test('so is one whose folded search reaches a limit', async () => {
  const check: SearchRunner = async (configuration, options) => ({
    ...(await checkConfiguration(configuration, options)),
    ...(configuration.variant && { foldingStopped: 'states' as const }),
  });
  const line = ['check', undecidedVariant.name, '--strict'];
  expect((await run(line, [undecidedVariant], { check })).code).toBe(0);
});
