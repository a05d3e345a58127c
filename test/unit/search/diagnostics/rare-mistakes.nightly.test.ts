import { describe, expect, test } from 'vitest';
import { atMostOverall, spec } from '../../../../checker/index.ts';
import {
  type Action,
  afterSlip,
  HARMLESS,
  LAST,
  LATE,
  MODELS,
  nextStates,
  type Ping,
  protocol,
  protocolWith,
  role,
  type State,
  send,
  start,
  stateAt,
  step,
  testMistakes,
  warningsAfterPass,
} from './rare-mistakes.ts';

describe('in a protocol', () => testMistakes(MODELS.protocol));

describe.each(Object.entries(MODELS))('in a %s', (_, specWith) => {
  test.each(HARMLESS)('%s still passes', async (_, slip, codes) => {
    expect(await warningsAfterPass(specWith(slip))).toEqual(codes);
  });
});

/** A node with a timer. It counts until it takes the late step, and then stops. */
function timedProtocolWith(lateStep: Action) {
  const node = role<State>({
    initial: () => step(stateAt(0), start('retry', 1)),
    durable: 'everything',
    timers: { retry: (me) => step(me, start('retry', 1)) },
    on: { ping: (me, { from }) => step(me, send(from, PING)) },
    actions: {
      act: (me, context) =>
        me.count === LATE ? lateStep(me, context) : nextStates(me).map((next) => step(next)),
    },
  });
  return protocol({ name: 'rare', roles: () => ({ node: { count: 1, role: node } }) });
}

const totalOf = new Function('message', 'return message.total;');
const PING: Ping = { kind: 'ping', number: 1 };

test.each([
  [
    'unused-step',
    protocolWith((data) => {
      step(stateAt(0));
      return step(afterSlip(data));
    }),
  ],
  [
    'unsent-message',
    protocolWith((data, _, { self }) => {
      send(self, PING);
      return step(afterSlip(data));
    }),
  ],
  [
    'unknown-message-field',
    protocolWith((data, _, { self }) => step(afterSlip(data), send(self, PING)), {
      ping: (me, message) => step({ ...me, count: totalOf(message) ?? LAST }),
    }),
  ],
  [
    'time-stops',
    spec(
      timedProtocolWith((_, { self }) => step(stateAt(LAST + 1), send(self, PING))),
      { about: 'a late exchange never ends', synchronous: true, properties: [] },
    ),
  ],
  [
    'timers-not-restarted',
    spec(
      timedProtocolWith(() => false),
      {
        about: 'only the late state can crash',
        faults: { crash: 1, restart: 1 },
        bounds: {
          early: atMostOverall(0, ({ node }, { faults }) =>
            node.every(({ count }) => count === LATE) ? 0 : faults.crash,
          ),
        },
        properties: [],
      },
    ),
  ],
])(
  'in a protocol, which alone has messages, steps and timers, %s is found',
  async (code, subject) => {
    expect(await warningsAfterPass(subject)).toContain(code);
  },
);
