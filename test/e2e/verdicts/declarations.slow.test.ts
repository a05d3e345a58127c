import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

/** The bound would never cut a transition. */
test.each(['fast', 'reference'])(
  'a bound that measures no number: named by the %s engine',
  async (engine) => {
    const counter = system({
      name: 'counter',
      define: () => behaviour({ at: 0 }, { up: ({ at }) => at < 5 && { at: at + 1 } }),
    });
    const counterSpec: Spec = spec(counter, {
      about: 'a counter',
      properties: [invariant('it counts', ({ at }) => at >= 0)],
      bounds: { most: atMostOverall(2, ({ at }) => (at < 2 ? at : Number.NaN)) },
    });
    const { code, out } = await run(['check', 'counter', '--engine', engine], [counterSpec]);
    expect(code).toBe(1);
    expect(out).toContain(
      'bound "most" failed: TypeError: its measure returned NaN, which is not a number',
    );
  },
);

/** Without the compiler, nothing else finds the name of a process where its id belongs. */
test.each(['fast', 'reference'])(
  'the %s engine: the arguments that a property passes to the world',
  async (engine) => {
    const { role, protocol } = vocabulary<{ readonly kind: 'none' }, 'server'>();
    const server = role<number>({ initial: () => 0 });
    const cluster = protocol({
      name: 'cluster',
      roles: () => ({ server: { count: 2, role: server } }),
    });
    const checked = (one: unknown) => {
      const isDown = ({ isUp, isCut }: Record<'isUp' | 'isCut', (...ids: unknown[]) => boolean>) =>
        !isUp(one) && !isCut(one, one);
      const clusterSpec = spec(cluster, {
        about: 'servers that crash',
        properties: [invariant('it is down', (_, world) => isDown(Object(world)))],
        faults: { crash: 1, partition: 1 },
      });
      return run(['check', 'cluster', '--engine', engine], [clusterSpec]);
    };
    expect(await checked(null)).toMatchObject({ code: 0 });
    const { code, err } = await checked('server-1');
    expect(code).toBe(2);
    expect(err).toContain('called with "server-1", which is not a process of this protocol');
  },
);

/** A crash would stop the timer that was meant. */
test('a misspelt durable timer: rejected, not HOLDS', async () => {
  const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'server', string>();
  const server = role<number>({
    initial: () => 0,
    timers: { lease: () => step(1) },
    durableTimers: ['leese'],
  });
  const cluster = protocol({
    name: 'cluster',
    roles: () => ({ server: { count: 1, role: server } }),
  });
  const clusterSpec = spec(cluster, {
    about: 'a lease',
    properties: [invariant('it is so', () => true)],
  });
  const { code, err } = await run(['check', 'cluster'], [clusterSpec]);
  expect(code).toBe(2);
  expect(err).toContain(
    'durableTimers of role server: There is no timer named "leese". Did you mean lease?',
  );
});
