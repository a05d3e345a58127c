/** Bugs of clusters that need a request in the middle of a partition, or a partition of one link. */

import type net from 'node:net';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { dial, failover, NONE, serve } from './heartbeats.ts';
import { ignore } from './support.ts';

test('two requests begin right after a takeover, while the old lease lasts', async () => {
  const { counterexample, states } = await check(failover(100), { set: NONE });
  expect(counterexample?.text).toMatch(/write begins.*during the outage.*read begins/s);
  expect(states).toBe(8);
});

test('two nodes that have lost only each other both lead', async () => {
  const names = ['a', 'b', 'c'];
  const node = (name: string) => () => {
    const heardAt = new Map<string, number>();
    const state = { rounds: 0 };
    serve((text) => heardAt.set(text.charAt(0), Date.now()));
    let links: net.Socket[] | undefined;
    setInterval(() => {
      links ??= names.filter((other) => other !== name).map((other) => dial(`${other}.invalid`));
      const alive = names.filter((other) => Date.now() - (heardAt.get(other) ?? 0) < 25_000);
      const isFirst = alive.length > 0 && alive.every((other) => other > name);
      state.rounds = isFirst ? Math.min(state.rounds + 1, 3) : 0;
      for (const link of links) link.write(name);
    }, 10_000);
    return { state, ...(name === 'a' && { idle: ignore }) };
  };
  const tasks = { a: node('a'), b: node('b'), c: node('c') };
  const checked = spec(inEveryOrder({ name: 'bridge', network: true, tasks }), {
    about: 'the first node that hears a majority leads',
    faults: { partition: 1 },
    properties: [
      invariant('one leader', ({ a, b }) => a.state?.rounds !== 3 || b.state?.rounds !== 3),
    ],
  });
  const { counterexample } = await check(checked, { set: NONE });
  expect(counterexample?.text).toMatch(/cannot reach b, but c still reaches both sides/);
});
