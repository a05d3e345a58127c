import { expect, test } from 'vitest';
import { atMost, each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';
import { checkCommand, run } from '../../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'book' | 'abandon' | 'cancel' },
  'guest' | 'desk' | 'hotel'
>();
const book = () => send('hotel', { kind: 'book' });

const guest = role<{ sends: number; isDone: boolean }>({
  initial: () => step({ sends: 1, isDone: false }, book()),
  onDisconnect: (me) =>
    !me.isDone && [
      step({ ...me, isDone: true }, send('desk', { kind: 'abandon' })),
      ...[2].filter((sends) => sends > me.sends).map((sends) => step({ ...me, sends }, book())),
    ],
});
const desk = role<null>({
  initial: () => null,
  on: { abandon: (me) => step(me, send('hotel', { kind: 'cancel' })) },
});
// A cancellation absorbs only one late booking.
const hotel = role<{ isCancelled: boolean; rooms: number }>({
  initial: () => ({ isCancelled: false, rooms: 0 }),
  on: {
    book: (me) => step({ ...me, rooms: Math.min(1, me.rooms + 1) }),
    cancel: () => step({ isCancelled: true, rooms: -1 }),
  },
});

const roles = () => ({
  guest: { count: 1, role: guest },
  desk: { count: 1, role: desk },
  hotel: { count: 1, role: hotel },
});
const booking = spec(protocol({ name: 'booking', roles }), {
  about: 'a guest retries a booking, and then cancels it',
  network: 'fifo',
  connections: ['book'],
  equalMessages: 'merged',
  faults: { disconnect: 'unlimited' },
  bounds: { maxSends: atMost(1, 'guest', ({ sends }) => sends) },
  properties: [
    invariant(
      'a cancelled guest has no room',
      each('hotel', ({ isCancelled, rooms }) => !isCancelled || rooms < 1),
    ),
  ],
});

const STRICT = ['--for', '10m', '--strict'];
const COMMAND = 'npm run check booking -- --set maxSends=2';

test('a larger size carries its warning, also if it is resumed', async () => {
  const files = new Map<string, string>();
  for (const searches of ['1 larger search in', '0 larger searches in']) {
    const { code, out } = await run(
      ['check', 'booking', ...STRICT, '--keep', 'kept.json'],
      [booking],
      { files },
    );
    expect(code).toBe(1);
    expect(out).toContain(searches);
    expect(out).toContain(`\n1 warning from ${COMMAND}\n`);
    expect(out).toContain('[unlimited-drops-messages: booking]');
    expect(out).toContain('With --strict, a warning fails the check.');
  }
});

test('JSON names its command, and the check passes unless it is strict', async () => {
  const { code, out } = await checkCommand(booking, '--for', '10m', '--format', 'json');
  expect(code).toBe(0);
  expect(JSON.parse(out).beyond.warnings).toEqual([
    { code: 'unlimited-drops-messages', subject: 'booking', command: COMMAND },
  ]);
});

test('the formats for CI have it', async () => {
  const { out } = await checkCommand(booking, ...STRICT, '--output', 'sarif=-');
  expect(out).toMatch(/"ruleId": "unlimited-drops-messages",\s+"level": "error"/);
});

test('it can be accepted for the scope that was enlarged', async () => {
  const accept = { 'unlimited-drops-messages: flaky': 'a test' };
  expect((await checkCommand({ ...booking, scopes: { flaky: {} }, accept }, ...STRICT)).code).toBe(
    0,
  );
});

test('a search that has dropped messages does not stand in for a finite budget', async () => {
  const scopes = { flaky: {}, twice: { disconnect: 2 } };
  const { text } = await checkCommand({ ...booking, scopes }, '--for', '10m');
  expect(text).toContain('VIOLATED');
});
