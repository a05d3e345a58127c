import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Set } from 'immutable';
import { expect, onTestFinished, test } from 'vitest';
import {
  behaviour,
  forEach,
  reachable,
  spec,
  stepInvariant,
  system,
} from '../../../../../checker/index.ts';
import type { Action } from '../../../../../checker/language/model/system.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { expectAgreement, searching } from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';

interface State {
  readonly world: {
    readonly net: { readonly sent: Set<number>; readonly isUp: boolean };
    readonly disk: { readonly blocks: readonly number[] };
  };
  readonly last: number;
}

const withSent = ({ world }: State, sent: Set<number>) => ({
  world: { ...world, net: { ...world.net, sent } },
});

const send = forEach([0, 1, 2, 3, 4, 5], (state: State, n) =>
  withSent(state, state.world.net.sent.add(n)),
);

const INITIAL: State = {
  world: { net: { sent: Set(), isUp: true }, disk: { blocks: [0] } },
  last: 0,
};

const modelWith = (
  actions: Record<string, Action<State>>,
  step = (_before: State, after: State) => after.world.net.isUp,
) =>
  configure(
    spec(system({ name: 'nested', define: () => behaviour(INITIAL, { send, ...actions }) }), {
      about: '',
      properties: [
        reachable('the last is sent', ({ world }) => world.net.sent.has(5)),
        stepInvariant('step', step),
      ],
    }),
  );

const runSearch = (model: ReturnType<typeof modelWith>, options: Partial<SearchOptions> = {}) =>
  withSizeLimits({ splitThresholds: [16] }, () =>
    checkConfiguration(model, searching('bfs', { keepGoing: true, engine: 'auto', ...options })),
  );

test('a Set within two objects is split, and a search on disk resumes with that layout', async () => {
  const disk = { folder: mkdtempSync(join(tmpdir(), 'holds-nested-')), interval: 0 };
  onTestFinished(() => rmSync(disk.folder, { recursive: true }));
  const first = await runSearch(modelWith({}), { disk });
  expect(first.states).toBe(64);
  expect(first.modelRuns).toBeLessThan(64);
  const second = await runSearch(modelWith({}), { disk });
  expect(second).toMatchObject({ restored: { states: 64 }, properties: first.properties });
});

test('a forEach over a nested Set is divided by member', async () => {
  const look = forEach(
    ({ world }: State) => world.net.sent,
    (_, n) => n > 9 && { last: n },
  );
  const { modelRuns = 0 } = await runSearch(modelWith({ look }), { engine: 'plain' });
  const { modelRuns: without = 0 } = await runSearch(modelWith({}), { engine: 'plain' });
  // Without that, the action would run in each of the 64 states.
  expect(modelRuns - without).toBeLessThan(32);
});

test('a model may clone a nested object', async () => {
  const model = modelWith({
    write: ({ world }) => ({ world: { ...world, disk: structuredClone(world.disk) } }),
  });
  await expectAgreement(model, explore(model)!, { engine: 'plain' });
});

test('an action that depends on the order of the fields of a nested object is rejected', async () => {
  const look = ({ world }: State) => ({ last: Object.keys(world.net).indexOf('sent') });
  await expect(runSearch(modelWith({ look }), { engine: 'plain' })).rejects.toThrow(
    /action "look".*order/s,
  );
});

test('a step property that compares nested objects by identity is rejected', async () => {
  const model = modelWith({}, (before, after) => before.world.disk !== after.world.disk);
  await expect(runSearch(model, { engine: 'plain' })).rejects.toThrow(/property "step".*===/s);
});

test('the path of a nested field is not a field of the state', async () => {
  const stray = () => ({ last: 0, 'world.net.isUp': false });
  await expect(runSearch(modelWith({ stray }), { engine: 'plain' })).rejects.toThrow(
    'changes world.net.isUp, which the initial state does not have',
  );
});
