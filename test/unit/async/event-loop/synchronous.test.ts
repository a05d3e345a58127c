import { expect, test } from 'vitest';
import { eventLoop, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { mutableRole, protocol } = vocabulary<{ kind: 'ping' }, 'monitor' | 'node', 'patience'>();

const node = mutableRole({
  replay: eventLoop(),
  initial: () => ({}),
  view: () => ({}),
  on: { ping: () => 'pong' },
});

function detector(timer: 'declared' | 'setTimeout', synchronous: boolean) {
  const monitor = mutableRole({
    replay: eventLoop(),
    initial({ request, start, stop }) {
      const me = { suspects: false };
      const pong = request('node', { kind: 'ping' });
      if (timer === 'declared') {
        start('patience', 2);
        pong.then(() => stop('patience'));
      } else {
        const timeout = setTimeout(() => Object.assign(me, { suspects: true }), 5000);
        pong.then(() => clearTimeout(timeout));
      }
      return me;
    },
    timers: {
      patience(me) {
        me.suspects = true;
      },
    },
    view: ({ suspects }) => ({ suspects }),
  });
  const roles = () => ({ monitor: { count: 1, role: monitor }, node: { count: 1, role: node } });
  return spec(protocol({ name: 'detector', roles }), {
    about: 'a timeout suspects only a dead node',
    synchronous,
    properties: [
      invariant('no live node is suspected', ({ monitor }) =>
        monitor.every((one) => !one.suspects),
      ),
    ],
  });
}

const NOTE = 'The timers of an eventLoop() ignore the setting synchronous';

test('a declared timer obeys synchronous, and the pass is reported', async () => {
  const { code, text } = await checkCommand(detector('declared', true));
  expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining('HOLDS') });
});

test('a timer of the event loop does not, and only a synchronous report says so', async () => {
  const report = (synchronous: boolean) => checkCommand(detector('setTimeout', synchronous));
  expect(await report(true)).toMatchObject({ code: 1, text: expect.stringContaining(NOTE) });
  expect(await report(false)).toMatchObject({ code: 1, text: expect.not.stringContaining(NOTE) });
});
