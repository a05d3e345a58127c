import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { List, Map, Set } from 'immutable';
import { expect, onTestFinished, test } from 'vitest';
import {
  allMaps,
  behaviour,
  forEach,
  processes,
  reachable,
  rulebook,
  spec,
  system,
} from '../../../../../checker/index.ts';
import type { Action } from '../../../../../checker/language/model/system.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { NO_PROPERTY, traceOf } from '../../../../../checker/search/trace/build-trace.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';

interface State {
  readonly sent: Set<number>;
}

const runSearch = (actions: Record<string, Action<State>>, options: Partial<SearchOptions>) =>
  checkConfiguration(
    configure(
      spec(system({ name: 'growing', define: () => behaviour<State>({ sent: Set() }, actions) }), {
        about: '',
        properties: [reachable('the last is sent', ({ sent }) => sent.has(11))],
      }),
    ),
    searching('bfs', { keepGoing: true, ...options }),
  );

const send = forEach([...Array(12).keys()], ({ sent }: State, n) => ({ sent: sent.add(n) }));
const reply = ({ sent }: State) => sent.some((n) => n > 10) && { sent: sent.add(12) };

test('a search whose steps hardly repeat restarts with the set split, and then the model hardly runs', async () => {
  const { states, modelRuns } = await runSearch({ send, reply }, { engine: 'auto' });
  expect(states).toBe(2 ** 12 + 2 ** 11);
  expect(modelRuns).toBeLessThan(1000);
});

test('a search on disk splits too, and resumes with the same layout', async () => {
  const disk = { folder: mkdtempSync(join(tmpdir(), 'holds-layout-')), interval: 0 };
  onTestFinished(() => rmSync(disk.folder, { recursive: true }));
  const first = await runSearch({ send, reply }, { engine: 'auto', disk });
  const second = await runSearch({ send, reply }, { engine: 'auto', disk });
  expect(first.modelRuns).toBeLessThan(1000);
  expect(second).toMatchObject({ states: 6144, restored: { states: 6144 } });
  expect(second.properties).toEqual(first.properties);
});

test('a helper that pushes to a List of the state needs no more calls than one that concatenates', async () => {
  const runsWith = async (append: (log: List<string>, line: string) => List<string>) => {
    const ids = [...Array(12).keys()];
    const model = system({
      name: 'log',
      define: () =>
        behaviour(
          { sent: Set<number>(), log: List<string>() },
          {
            send: forEach(ids, ({ sent }, id) => !sent.has(id) && { sent: sent.add(id) }),
            note: ({ sent, log }) => sent.count((id) => id < 2) > 2 && { log: append(log, 'many') },
          },
        ),
    });
    const configuration = configure(
      spec(model, { about: '', properties: [reachable('all', ({ sent }) => sent.has(11))] }),
    );
    const options = searching('bfs', { keepGoing: true, engine: 'auto' });
    return (await checkConfiguration(configuration, options)).modelRuns;
  };
  const withConcat = await runsWith((log, line) => log.concat([line]));
  expect(withConcat).toBeLessThan(100);
  expect(await runsWith((log, line) => log.push(line))).toBe(withConcat);
});

test('a Map that differs in many initial states is split from the start, and a path names its initial state', async () => {
  const keys = [0, 1, 2, 3];
  const initial = allMaps(keys, [0, 1, 2]).map((ring) => ({ ring, size: 4 }));
  const model = system({
    name: 'ring',
    define: () =>
      behaviour(initial, {
        copy: forEach([1, 2, 3], ({ ring }, key) => ({
          ring: ring.set(key, ring.get(key - 1, 0)),
        })),
      }),
  });
  const configuration = configure(
    spec(model, { about: '', properties: [reachable('two', ({ ring }) => ring.get(2) === 2)] }),
  );
  const { states, modelRuns, properties } = await withSizeLimits({ splitThresholds: [40] }, () =>
    checkConfiguration(configuration, searching('bfs', { keepGoing: true, engine: 'auto' })),
  );
  // Each action reads two keys with three values, and the property reads one.
  expect([states, modelRuns]).toEqual([81, 3 * 9 + 3]);
  const path = properties[0]!.path!;
  expect(path.initialIndex).toBe(6);
  for (const initialIndex of [6, 7, undefined])
    expect(traceOf(configuration, { ...path, initialIndex }, NO_PROPERTY)).toMatchObject({
      initial: path.initial,
      starts: ['ring'],
    });
});

test('a set with too many members for its slots becomes a single slot again', async () => {
  const next = ({ sent }: State) => {
    const last = sent.max() ?? 0;
    return last < 600 && { sent: Set([last + 1]) };
  };
  expect(await runSearch({ next }, { engine: 'plain' })).toMatchObject({
    states: 601,
    outcome: 'holds',
  });
});

test('an action that depends on the order of a split set is rejected', async () => {
  const take = ({ sent }: State) => ({ sent: sent.delete(sent.find((n) => n > 9) ?? 0) });
  await expect(runSearch({ send, take }, { engine: 'plain' })).rejects.toThrow(
    /action "take".*order/s,
  );
});

test('a Map keyed by processes keeps its order, on which a model may rely', async () => {
  const all = processes('node', 3);
  const model = system({
    name: 'first',
    define: () =>
      behaviour(
        { done: Map(all.map((one) => [one, false])) },
        { next: ({ done }) => ({ done: done.set(done.findKey((is) => !is) ?? all[0]!, true) }) },
      ),
  });
  const configuration = configure(
    spec(model, { about: '', properties: [reachable('all', ({ done }) => done.every(Boolean))] }),
  );
  expect(
    await checkConfiguration(configuration, searching('bfs', { engine: 'plain' })),
  ).toMatchObject({
    states: 4,
  });
});

test('a rule records only its results for real members', async () => {
  const rules = rulebook({ isLarge: (n: number) => n > 5 });
  const model = system({
    name: 'late',
    rules,
    define: () =>
      behaviour(
        { isLate: false, sent: Set([9]) },
        {
          replace: () => ({ isLate: true, sent: Set([1]) }),
          look: ({ isLate, sent }) =>
            isLate && sent.some((n) => rules.isLarge(n)) && { sent: Set() },
        },
      ),
  });
  const configuration = configure(
    spec(model, { about: '', properties: [reachable('late', ({ isLate }) => isLate)] }),
  );
  const result = await checkConfiguration(configuration, searching('bfs', { engine: 'plain' }));
  expect(result.rules?.['isLarge']?.['look']?.results).toEqual([false]);
});
