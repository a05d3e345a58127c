import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, eventLoop, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();

/** The steps of a counterexample. The node fails by a crash after it has armed itself, which a search tries first, or by counting to `limit`. */
async function stepsWith(limit: number): Promise<readonly string[] | undefined> {
  const node = role({
    initial: () => ({ isArmed: false, count: 0 }),
    durable: ['isArmed'],
    actions: {
      arm: (me) => !me.isArmed && step({ ...me, isArmed: true }),
      count: (me) => me.count < limit && step({ ...me, count: me.count + 1 }),
    },
  });
  const racing = spec(
    protocol({ name: 'racing', roles: () => ({ node: { count: 1, role: node } }) }),
    {
      about: 'two ways to fail',
      faults: { crash: 1 },
      properties: [
        invariant(
          'safe',
          each(
            'node',
            ({ isArmed, count }, { self, world }) =>
              count < limit && (!isArmed || world.isUp(self)),
          ),
        ),
      ],
    },
  );
  const { counterexample } = await check(racing);
  return counterexample?.trace.steps.map(({ transition }) => transition.kind);
}

test('a fault is dropped if the counterexample stays as short', async () => {
  expect(await stepsWith(2)).toEqual(['act', 'act']);
});

test('a fault is kept if the counterexample would get longer', async () => {
  expect(await stepsWith(3)).toEqual(['act', 'crash']);
});

test('a fault is dropped from the counterexample of roles with an event loop', async () => {
  const { mutableRole, protocol } = vocabulary<never, 'client' | 'server'>();
  const counter = mutableRole({
    replay: eventLoop(),
    initial: () => ({ count: 0 }),
    view: ({ count }) => ({ count }),
    actions: {
      count: (me) => {
        if (me.count < 2) me.count++;
      },
    },
  });
  const roles = () => ({
    client: { count: 1, role: counter },
    server: { count: 1, role: counter },
  });
  const racing = spec(protocol({ name: 'racing', roles }), {
    about: 'two ways to fail, of which one needs no fault',
    faults: { crash: 1 },
    properties: [
      invariant('safe', ({ client, server }, { isUp }) =>
        server.every(
          ({ count }, id) => count < 2 && (isUp(id) || client.every((one) => one.count === 0)),
        ),
      ),
    ],
  });
  const { counterexample } = await check(racing);
  expect(counterexample?.trace.steps.map(({ transition }) => transition.kind)).toEqual([
    'act',
    'act',
  ]);
});
