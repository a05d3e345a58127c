import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { processes, queue, register } from '../../../../checker/index.ts';
import {
  type CallEvent,
  type CallHistory,
  collectCalls,
  emptyHistory,
  withEvent,
} from '../../../../checker/language/linearizability/call-history.ts';
import { Linearizer, type Order } from '../../../../checker/language/linearizability/linearizer.ts';
import { linearize } from '../../../../checker/language/linearizability/longest-linearization.ts';
import {
  initialLinearizations,
  linearizationsAfter,
} from '../../../../checker/language/linearizability/possible-linearizations.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { runs as sampleOf } from '../../../support/samples.ts';
import { canBeExplained } from './brute-force.ts';
import { type Run, runs, type SomeObject } from './random-runs.ts';

const LONGEST = { timeout: 60_000 };

const historyOf = ({ clients, events }: Pick<Run, 'clients' | 'events'>): CallHistory =>
  events.reduce((before, event) => withEvent(before, event, clients), emptyHistory(clients));

const isExplained = (run: Run, order: Order): boolean =>
  new Linearizer(run.object, order).isLinearizable(historyOf(run));

const twoClients = processes('client', 2) as unknown as readonly [
  ReturnType<typeof processes>[number],
  ReturnType<typeof processes>[number],
];
const someRegister = register(' ') as unknown as SomeObject;

const [a, b] = twoClients;

const judged = (events: readonly CallEvent[], order: Order, object = someRegister) =>
  linearize(collectCalls(events.entries(), twoClients), object, order);

const monitored = (events: readonly CallEvent[]) =>
  !events
    .reduce(
      (ways, event) => linearizationsAfter(ways, event, someRegister),
      initialLinearizations(twoClients, someRegister),
    )
    .linearizations.isEmpty();

describe('the linearizer agrees with trying every permutation', () => {
  test.each(['real-time', 'program'] as const)('in the order of %s', LONGEST, (order) => {
    const verdicts = new Map([
      [true, 0],
      [false, 0],
    ]);
    fc.assert(
      fc.property(runs, (run) => {
        const verdict = isExplained(run, order);
        expect(verdict).toBe(canBeExplained(run, order));
        verdicts.set(verdict, verdicts.get(verdict)! + 1);
      }),
      { numRuns: sampleOf(2000) },
    );
    // Both answers were tested, and more than a few times.
    expect(Math.min(...verdicts.values())).toBeGreaterThan(sampleOf(2000) / 100);
  });
});

test(
  'a linearizer gives the same result as a new one, whatever it has checked before',
  LONGEST,
  () => {
    fc.assert(
      fc.property(runs, fc.constantFrom('real-time', 'program'), (run, order: Order) => {
        const { clients, events, object } = run;
        const linearizer = new Linearizer(object, order);
        // After each event, and then without each of the clients.
        for (let count = 0; count <= events.length; count++) {
          const part = { ...run, events: events.slice(0, count) };
          expect(linearizer.isLinearizable(historyOf(part))).toBe(isExplained(part, order));
        }
        for (const client of clients) {
          const others = { ...run, events: events.filter((event) => event.client !== client) };
          expect(linearizer.isLinearizable(historyOf(others))).toBe(isExplained(others, order));
        }
      }),
      { numRuns: sampleOf(1000) },
    );
  },
);

test('the monitor agrees with the linearizer after every event', LONGEST, () => {
  fc.assert(
    fc.property(runs, (run) => {
      let ways = initialLinearizations(run.clients, run.object);
      for (const [at, event] of run.events.entries()) {
        ways = linearizationsAfter(ways, event, run.object);
        const soFar = { ...run, events: run.events.slice(0, at + 1) };
        expect(!ways.linearizations.isEmpty()).toBe(isExplained(soFar, 'real-time'));
      }
    }),
    { numRuns: sampleOf(2000) },
  );
});

test('the monitor does not depend on the order of responses to concurrent calls', () => {
  const begun: readonly CallEvent[] = [
    { client: a, ends: null, call: { kind: 'write', value: 'x' } },
    { client: b, ends: null, call: { kind: 'read' } },
  ];
  const ends: readonly CallEvent[] = [
    { client: a, ends: 'answered', answer: 'ok' },
    { client: b, ends: 'answered', answer: 'x' },
  ];
  const after = (events: readonly CallEvent[]) =>
    canonicalKey(
      events.reduce(
        (ways, event) => linearizationsAfter(ways, event, someRegister),
        initialLinearizations(twoClients, someRegister),
      ),
    );
  expect(after([...begun, ...ends])).toBe(after([...begun, ...ends.toReversed()]));
});

describe('an example', () => {
  const stale: readonly CallEvent[] = [
    { client: a, ends: null, call: { kind: 'write', value: 'A' } },
    { client: a, ends: 'answered', answer: 'ok' },
    { client: b, ends: null, call: { kind: 'read' } },
    { client: b, ends: 'answered', answer: ' ' },
  ];
  test('that is not linearizable yields the longest prefix of a linearization', () => {
    const { isLinearizable, order } = judged(stale, 'real-time');
    expect(isLinearizable).toBe(false);
    expect(order.map(({ client, answer }) => `${client} ${String(answer)}`)).toEqual([
      'client-1 ok',
    ]);
  });

  test('can be sequentially consistent, but not linearizable', () => {
    const { isLinearizable, order } = judged(stale, 'program');
    expect(isLinearizable).toBe(true);
    expect(order.map(({ client }) => String(client))).toEqual(['client-2', 'client-1']);
  });

  test('can be linearizable because of a call without a response, even one that a crash interrupted', () => {
    const lostWrite = (end: readonly CallEvent[]): readonly CallEvent[] => [
      { client: a, ends: null, call: { kind: 'write', value: 'A' } },
      ...end,
      { client: b, ends: null, call: { kind: 'read' } },
      { client: b, ends: 'answered', answer: ' ' },
      { client: b, ends: null, call: { kind: 'read' } },
      { client: b, ends: 'answered', answer: 'A' },
    ];
    const cases: readonly (readonly [readonly CallEvent[], boolean])[] = [
      [[], true],
      [[{ client: a, ends: 'abandoned' }], true],
      [[{ client: a, ends: 'answered', answer: 'ok' }], false],
    ];
    for (const [end, verdict] of cases) {
      expect(judged(lostWrite(end), 'real-time').isLinearizable).toBe(verdict);
      expect(monitored(lostWrite(end))).toBe(verdict);
    }
  });

  test('with two concurrent writes: either may be the last', () => {
    const ended = (value: string): readonly CallEvent[] => [
      { client: a, ends: null, call: { kind: 'write', value: 'A' } },
      { client: b, ends: null, call: { kind: 'write', value: 'B' } },
      { client: b, ends: 'answered', answer: 'ok' },
      { client: a, ends: 'answered', answer: 'ok' },
      { client: a, ends: null, call: { kind: 'read' } },
      { client: a, ends: 'answered', answer: value },
    ];
    for (const [value, verdict] of [
      ['A', true],
      ['B', true],
      [' ', false],
    ] as const) {
      expect(judged(ended(value), 'real-time').isLinearizable).toBe(verdict);
      expect(monitored(ended(value))).toBe(verdict);
    }
  });

  test('with two writes of the same value', () => {
    const events: readonly CallEvent[] = [
      { client: b, ends: null, call: { kind: 'write', value: ' ' } },
      { client: a, ends: null, call: { kind: 'write', value: 'A' } },
      { client: a, ends: 'answered', answer: 'ok' },
      { client: a, ends: null, call: { kind: 'read' } },
      { client: a, ends: 'answered', answer: ' ' },
      { client: b, ends: 'answered', answer: 'ok' },
    ];
    expect(judged(events, 'real-time').isLinearizable).toBe(true);
    expect(monitored(events)).toBe(true);
  });

  test('with a queue that returns an item twice', () => {
    const twice = [a, b].flatMap((client): readonly CallEvent[] => [
      { client, ends: null, call: { kind: 'dequeue' } },
      { client, ends: 'answered', answer: 'x' },
    ]);
    const once: readonly CallEvent[] = [
      { client: a, ends: null, call: { kind: 'enqueue', value: 'x' } },
      { client: a, ends: 'answered', answer: 'ok' },
    ];
    const object = queue<string>() as unknown as SomeObject;
    expect(judged([...once, ...twice], 'program', object).isLinearizable).toBe(false);
    expect(judged([...once, ...once, ...twice], 'program', object).isLinearizable).toBe(true);
  });
});

test.each([
  [[{ ends: 'answered' as const, answer: 'ok' }], /completes a call that it never invoked/],
  [
    [
      { ends: null, call: { kind: 'read' } },
      { ends: null, call: { kind: 'read' } },
    ],
    /invokes .*read.* while .*read.* is pending/,
  ],
])(
  'calls of a client that overlap, or complete without an invocation, are rejected',
  (events, message) => {
    const [client] = twoClients;
    const all = events.map((event) => ({ client, ...event }));
    expect(() => historyOf({ clients: twoClients, events: all })).toThrow(message);
    expect(() =>
      all.reduce(
        (ways, event) => linearizationsAfter(ways, event, someRegister),
        initialLinearizations(twoClients, someRegister),
      ),
    ).toThrow(message);
  },
);
