import { expect, onTestFinished, test, vi } from 'vitest';
import type { Grant } from '../../../../checker/commands/processes/allocator.ts';
import { SearchPool } from '../../../../checker/commands/processes/search-pool.ts';
import { SearchProcesses } from '../../../../checker/commands/processes/search-processes.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { lostUpdateSpec } from '../../../../specs/lost-update.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { election } from '../../output/report/next-steps/drafts.ts';

test('a search that follows from a result comes before those that wait', async () => {
  const begun: (number | undefined)[] = [];
  const machine = { script: '', maxSearches: 1, megabytes: 1024, onOutput: () => {} };
  const processors = new SearchPool(machine, (configuration, options) => {
    begun.push(options.seed);
    return checkConfiguration(configuration, options);
  });
  const search = (seed: number) =>
    processors.run(configure(lostUpdateSpec), { strategy: 'bfs', seed, limits: {} });
  await Promise.all([search(1).then(() => search(4)), search(2), search(3)]);
  expect(begun).toEqual([1, 4, 2, 3]);
});

/** A pool on a machine with 32 GB, whose searches are known by their seeds and run until `end` is called. */
async function simulate(maxSearches: number) {
  const result = await checkConfiguration(configure(lostUpdateSpec), searching('bfs'));
  vi.useFakeTimers();
  const begun: string[] = [];
  const running = new Map<number, { end(): void; options: SearchOptions; grant?: Grant }>();
  const spy = vi.spyOn(SearchProcesses.prototype, 'run').mockImplementation(
    (_, { options }, grant) =>
      new Promise((resolve, reject) => {
        begun.push(`${options.seed} in a child`);
        grant.revoked.addEventListener('abort', reject);
        const end = () => resolve(JSON.stringify({ result, inputs: {} }));
        running.set(options.seed, { end, options, grant });
      }),
  );
  onTestFinished(() => {
    spy.mockRestore();
    vi.useRealTimers();
  });
  const machine = { script: '', maxSearches, megabytes: 32_000, onOutput: () => {} };
  const pool = new SearchPool(machine, (_, options) => {
    begun.push(`${options.seed} here`);
    return new Promise((resolve) =>
      running.set(options.seed, { end: () => resolve(result), options }),
    );
  });
  return {
    begun,
    running,
    async submit(...networks: readonly string[]) {
      for (const [seed, network] of networks.entries())
        void pool.run(
          scopeWith(network),
          searching('bfs', { seed, limits: { megabytes: 24_000 } }),
        );
      await vi.runAllTimersAsync();
    },
    async end(...seeds: readonly number[]) {
      for (const seed of seeds) {
        running.get(seed)!.end();
        await vi.runAllTimersAsync();
      }
    },
  };
}

const scopeWith = (network: string) => configure(election({}, {}), { set: { network } });

test('with 16 cores, a lone large scope may use all memory, and is searched once', async () => {
  const { submit, end, running, begun } = await simulate(16);
  await submit('fifo', 'fifo');
  await end(0);
  expect(running.get(1)!.options.limits.megabytes).toBe(24_000);
  running.get(1)!.grant!.report(18_000);
  await end(1);
  expect(begun).toEqual(['0 here', '1 in a child']);
});

test('of two scopes that do not fit together, the later one is repeated in this thread', async () => {
  const { submit, end, running, begun } = await simulate(16);
  await submit('fifo', 'fifo', 'fifo');
  for (const seed of [2, 1]) running.get(seed)!.grant!.report(13_000);
  await end(0, 1);
  expect(begun).toEqual(['0 here', '1 in a child', '2 in a child', '2 here']);
});

test('this thread takes scopes in their order, and children take those with any network first', async () => {
  const { submit, end, begun } = await simulate(2);
  await submit('fifo', 'fifo', 'any', 'any', 'fifo');
  await end(0, 3, 2);
  expect(begun).toEqual(['0 here', '3 in a child', '1 here', '2 in a child', '4 in a child']);
});

test('a hunt gets an idle core, and never waits for one', async () => {
  const { submit, end, running, begun } = await simulate(2);
  await submit('fifo', 'fifo');
  const hunt = () =>
    running.get(0)!.options.runOnIdleCore!(scopeWith('fifo'), searching('bfs', { seed: 9 }));
  expect(await hunt()).toBeUndefined();
  await end(1);
  void hunt();
  expect(begun).toEqual(['0 here', '1 in a child', '9 in a child']);
});
