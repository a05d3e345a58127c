import { expect, test } from 'vitest';
import { each, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

type Message = { readonly kind: 'greeting' | 'shrug' };
const { role, protocol, step, sendAll } = vocabulary<Message, 'guest' | 'host'>();

const party = protocol({
  name: 'party',
  roles: () => ({
    host: {
      count: 1,
      role: role<number>({ initial: () => 0, on: { greeting: (n) => step(n + 1) } }),
    },
    guest: {
      count: 2,
      role: role<boolean>({
        initial: () => false,
        actions: {
          arrive: (isThere, { all, self }) =>
            !isThere &&
            step(
              true,
              self === all('guest')[0] && sendAll(all('host'), { kind: 'greeting' }),
              sendAll(all('host'), { kind: 'shrug' }),
            ),
        },
      }),
    },
  }),
});

const partySpec = spec(party, {
  about: 'one guest greets, and nobody minds a shrug',
  properties: [
    reachable(
      'somebody is greeted',
      each('host', (greetings) => greetings === 1),
    ),
  ],
});

test('a falsy effect of a step is none, and the report names messages that no role handles', async () => {
  const { code, out } = await run(['check', 'party', '--details'], [partySpec]);
  expect(code).toBe(0);
  expect(out).toMatch(/receive greeting +\d/);
  expect(out).toContain('[unhandled-message: shrug]');
});
