import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { isLiveness } from '../../../../checker/language/property/property.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { CheckResult } from '../../../../checker/search/engine/result.ts';
import { roundAt } from '../../../../checker/search/guided/portfolio.ts';
import {
  expectCompleteResult,
  expectPaths,
  searching,
} from '../../../oracles/reference/agreement.ts';
import { explore } from '../../../oracles/reference/explorer.ts';
import { protocolTables } from '../../../oracles/reference/protocol-tables.ts';
import { protocolSpecOf } from '../../../oracles/reference/random-protocols.ts';
import { systemSpecOf, systemTables } from '../../../oracles/reference/random-systems.ts';
import { hasNewSeed, runs } from '../../../support/samples.ts';

const MOST_STATES = 400;

const specs = fc.oneof(protocolTables.map(protocolSpecOf), systemTables.map(systemSpecOf));

/** The first round that expands the rarest states first. It uses every heuristic. */
const ROUND = 3;
const { round } = roundAt(ROUND);
assert(round?.kind === 'episodes');
const heuristics = fc.constantFrom(...round.episodes.map(({ heuristic }) => heuristic));

// `check` replays every path, and throws if one does not decide its property.
test('every heuristic visits the states of the reference explorer, and a round has its verdict', () =>
  fc.assert(
    fc.asyncProperty(specs, fc.nat(), heuristics, async (spec, seed, heuristic) => {
      const configuration = configure(spec);
      const findings = explore(configuration, MOST_STATES);
      fc.pre(findings !== undefined);
      const options = { seed, keepGoing: true };
      const whole = await checkConfiguration(configuration, searching('dfs', options));
      expectCompleteResult(whole, configuration, findings);
      // An episode replaces the stack of a depth-first search, whose result no breadth-first search then replaces.
      const round = { kind: 'episodes', episodes: [{ heuristic, states: Infinity }] } as const;
      const episode = await checkConfiguration(
        configuration,
        searching('dfs', { ...options, round }),
      );
      const { states, transitions, actions, limits } = whole;
      expect(episode).toMatchObject({ states, transitions, actions, limits });
      expect(foundIn(episode)).toEqual(foundIn(whole));
      expectPaths(episode);
      const first = await checkConfiguration(
        configuration,
        searching('guided', { seed, round: { kind: 'portfolio', index: ROUND } }),
      );
      expect(first.outcome).toBe(whole.outcome);
      expectPaths(first);
      if (first.outcome === 'holds') expectCompleteResult(first, configuration, findings);
    }),
    { numRuns: runs(50) },
  ));

const foundIn = ({ properties }: CheckResult) =>
  properties.flatMap(({ name, kind, path }) => (path && !isLiveness(kind) ? name : []));

test('earlier episodes hide no violation or witness from a later one', () =>
  fc.assert(
    fc.asyncProperty(
      specs,
      fc.nat(),
      heuristics,
      fc.nat(20),
      async (spec, seed, heuristic, states) => {
        const configuration = configure(spec);
        fc.pre(explore(configuration, MOST_STATES) !== undefined);
        const options = { seed, keepGoing: true };
        const episode = { heuristic, states };
        const episodes = [episode, episode, episode];
        const whole = await checkConfiguration(configuration, searching('bfs', options));
        const partial = await checkConfiguration(
          configuration,
          searching('dfs', { ...options, round: { kind: 'episodes', episodes } }),
        );
        expect(foundIn(partial)).toEqual(foundIn(whole));
        expectPaths(partial);
      },
    ),
    { numRuns: runs(50) },
  ));

test('walks along causal chains find only what breadth-first search finds, and prove nothing', async () => {
  const counts = { all: 0, found: 0 };
  await fc.assert(
    fc.asyncProperty(specs, fc.nat(), async (spec, seed) => {
      const configuration = configure(spec);
      fc.pre(explore(configuration, MOST_STATES) !== undefined);
      const options = { seed, keepGoing: true };
      const whole = await checkConfiguration(configuration, searching('bfs', options));
      const walked = await checkConfiguration(
        configuration,
        searching('guided', { ...options, round: { kind: 'portfolio', index: ROUND - 1 } }),
      );
      expect(walked).toMatchObject({ complete: false, states: 0 });
      expect(foundIn(whole)).toEqual(expect.arrayContaining(foundIn(walked)));
      expectPaths(walked);
      counts.all += foundIn(whole).length;
      counts.found += foundIn(walked).length;
    }),
    { numRuns: runs(25) },
  );
  if (!hasNewSeed) expect(counts.found).toBeGreaterThan(0.8 * counts.all);
});
