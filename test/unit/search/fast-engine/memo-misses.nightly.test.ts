import { expect, test } from 'vitest';
import { reachable, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { explore, exploreOrbits } from '../../../oracles/reference/explorer.ts';

const timed = vocabulary<never, 'node' | 'clock', 'alarm'>();
const { role, protocol, step, send } = vocabulary<
  { readonly kind: 'note'; readonly number: number },
  'node' | 'leader'
>();

/** There are enough nodes to fold keys, and clocks let time pass between two states of a block. Both need new pairs. */
const clocks = timed.protocol({
  name: 'clocks',
  roles: () => ({
    node: { count: 30, role: timed.role<'up'>({ initial: () => 'up' }) },
    clock: {
      count: 4,
      role: timed.role<'quiet' | 'rung'>({
        initial: () => 'quiet',
        durableTimers: ['alarm'],
        timers: { alarm: () => timed.step('rung') },
        initialTimers: { alarm: 4 },
      }),
    },
  }),
});

const clocksSpec = spec(clocks, {
  about: 'Crashes while time passes.',
  properties: [
    reachable('the clocks ring', ({ clock }) => [...clock.values()].every((one) => one === 'rung')),
  ],
  faults: { crash: 1, restart: 0 },
  crashing: ['node', 'clock'],
});

/** A state with many missing table entries at once. */
const wide = protocol({
  name: 'wide',
  roles: () => ({
    leader: {
      count: 1,
      role: role<'silent' | 'done'>({
        initial: () => 'silent',
        actions: {
          go: (sent, { all }) =>
            sent === 'silent' &&
            all('node').flatMap((to) =>
              Array.from({ length: 60 }, (_, number) =>
                step('done', send(to, { kind: 'note', number })),
              ),
            ),
        },
      }),
    },
    node: {
      count: 3,
      symmetric: true,
      role: role<{ readonly last: number }>({
        initial: () => ({ last: -1 }),
        on: { note: (_, { number }) => step({ last: number }) },
      }),
    },
  }),
});

const wideSpec = spec(wide, {
  about: 'One of many messages.',
  properties: [
    reachable('the last one arrives', ({ node }) =>
      [...node.values()].some(({ last }) => last === 59),
    ),
  ],
  faults: { loss: 1 },
});

async function expectSame(one: Spec, symmetry: boolean): Promise<void> {
  const configuration = configure(one);
  const expected = symmetry ? exploreOrbits(configuration) : explore(configuration);
  if (expected === undefined) throw new Error('the model is too large for the reference search');
  const { states, transitions, depth } = expected;
  const found = await checkConfiguration(configuration, {
    strategy: 'bfs',
    purpose: 'engine test',
    seed: 0,
    limits: {},
    symmetry,
  });
  expect([found.states, found.transitions, found.depth]).toEqual([states, transitions, depth]);
  expect(found.outcome).toBe('holds');
}

test('the kernel uses table entries of ticks that were filled for an earlier state of the block', () =>
  expectSame(clocksSpec, false));

test.each([false, true])(
  'no transition is lost if one state misses many table entries, symmetry %s',
  (symmetry) => expectSame(wideSpec, symmetry),
);
