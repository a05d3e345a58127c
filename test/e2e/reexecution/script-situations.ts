/** Lua scripts that clients name by their hashes. A verdict must not depend on whether the server has cached a script. */

import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { checkSituation, PUNCTUAL, type Setup, type Situation, sleep } from './setup.ts';

const hashOf = (source: string) => createHash('sha1').update(source).digest('hex');

/** Holds remembers each source for the life of the process, so every check needs a new one. */
let count = 0;
const fresh = (source: string) => `${source} -- ${count++}`;

/** Admits one request in ten seconds. */
const ADMIT = `local now = tonumber(redis.call('TIME')[1])
if now - tonumber(redis.call('GET', 'last') or 0) < 10 then return 0 end
redis.call('SET', 'last', now) return 1`;

async function summaryOf(situation: Situation) {
  const { verdict, states, diagnostics } = await checkSituation({ ...situation, set: PUNCTUAL });
  const warnings = diagnostics.filter(({ code }) => code === 'clock-stands-still');
  return { verdict, states, warnings: warnings.map(({ subject }) => subject) };
}

export function scripts({ cache, io: [client], store }: Setup): void {
  const world = { cache };
  const byHashFirst = (source: string) => () =>
    client.evalsha(hashOf(source), 0).catch((error) => {
      if (!String(error).includes('NOSCRIPT')) throw error;
      return client.eval(source, 0);
    });
  /** Another process loads the script, so Holds does not see it. */
  const cached = (source: string) => {
    store.command('SCRIPT', 'LOAD', source);
    return source;
  };
  const visits = (admit: () => Promise<unknown>) => async () =>
    [await admit(), await admit(), await sleep(60_000).then(admit)].join();

  describe.each([
    ['a fresh server', fresh],
    ['a server that has cached it', (source: string) => cached(fresh(source))],
  ])('a script that is sent by its hash first, to %s,', (_, prepare) => {
    test('follows virtual time', async () => {
      const tasks = { ann: visits(byHashFirst(prepare(ADMIT))) };
      expect(await summaryOf({ world, tasks, end: ({ ann }) => ann.result === '1,0,1' })).toEqual({
        verdict: 'HOLDS',
        states: 1,
        warnings: [],
      });
    });

    test('still shows its bug', async () => {
      const tasks = { ann: visits(byHashFirst(prepare(ADMIT.replace('< 10', '< 10000')))) };
      const end: Situation['end'] = ({ ann }) => ann.result === '1,0,1';
      expect(await summaryOf({ world, tasks, end })).toMatchObject({ verdict: 'VIOLATED' });
    });

    test('is learnt if only one interleaving reaches it, and a second check counts the same', async () => {
      const visit = visits(byHashFirst(prepare(ADMIT)));
      const tasks = {
        ann: () => client.set('exempt', 1),
        bob: async () => ((await client.get('exempt')) ? '1,0,1' : visit()),
      };
      const situation: Situation = { world, tasks, end: ({ bob }) => bob.result === '1,0,1' };
      const first = await summaryOf(situation);
      expect(first).toMatchObject({ verdict: 'HOLDS', warnings: [] });
      expect(await summaryOf(situation)).toEqual(first);
    });
  });

  test('a client that relies on loaded scripts, and never sends them, still works', async () => {
    const hashes = ['reserved', 'confirmed', 'shipped'].map((key) =>
      hashOf(cached(fresh(`return redis.call('INCR', '${key}')`))),
    );
    const order = async () => {
      for (const hash of hashes) await client.evalsha(hash, 0);
    };
    const end: Situation['end'] = ({ cache }) => cache['shipped'] === '2';
    expect(await summaryOf({ world, tasks: { ann: order, bob: order }, end })).toMatchObject({
      verdict: 'HOLDS',
      warnings: [],
    });
  });

  test('such a script keeps its warning if it sets a lifetime', async () => {
    const hash = hashOf(cached(fresh("return redis.call('SET', 'k', 1, 'EX', 60)")));
    expect(await summaryOf({ world, tasks: { ann: () => client.evalsha(hash, 0) } })).toMatchObject(
      {
        warnings: [expect.stringContaining('whose source Holds has not seen')],
      },
    );
  });

  test('the search ends although each execution has a new script', async () => {
    const ann = () => byHashFirst(fresh('return 1'))();
    expect(await summaryOf({ world, tasks: { ann } })).toMatchObject({ verdict: 'HOLDS' });
  });
}
