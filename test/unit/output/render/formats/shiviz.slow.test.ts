import { expect, test } from 'vitest';
import { messageLifetimes } from '../../../../../checker/output/display/message-lifetimes.ts';
import { traceToShiViz } from '../../../../../checker/output/render/formats/shiviz.ts';
import { committed, golden } from './committed.ts';

const everyEnvironment = golden('every-environment');
const everyFault = golden('every-fault');

type Clock = Readonly<Record<string, number>>;

/** The events of a log, read as ShiViz does: by the expression on its first line. */
function eventsOf(log: string) {
  const [expression = '', delimiter, ...lines] = log.split('\n');
  expect(delimiter).toBe('');
  const text = lines.join('\n');
  const events = [...text.matchAll(new RegExp(`^${expression}$`, 'gm'))];
  expect(events.map(([event]) => `${event}\n`).join('')).toBe(text);
  return events.map(({ groups: { event = '', host = '', clock = '' } = {} }) => {
    const parsed: Clock = JSON.parse(clock);
    return { event, host, clock: parsed };
  });
}

/** Whether an event comes before another by their clocks. */
const isBefore = (one: Clock, other: Clock): boolean =>
  Object.entries(one).every(([host, count]) => count <= (other[host] ?? 0));

test('every fault', () => {
  expect(traceToShiViz(everyFault)).toMatchInlineSnapshot(`
    "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})

    1. ask: at idle → waiting
    client-1 {"client-1":1}
    2. the network duplicates acquire
    network {"client-1":1,"network":1}
    3. receives acquire: queue + [client-1], token 0 → 1, sends granted {token 1} to client-1 (has not arrived)
    server {"client-1":1,"server":1}
    4. crashes: queue → []
    server {"client-1":1,"server":2}
    5. is down and misses acquire
    server {"client-1":1,"server":3,"network":1}
    6. ask: at idle → waiting
    client-2 {"client-2":1}
    7. restarts
    server {"client-1":1,"server":4,"network":1}
    8. receives acquire: queue + [client-2], token 1 → 2
    server {"client-1":1,"server":5,"network":1,"client-2":1}
    9. the network loses granted {token 2}
    network {"client-1":1,"network":2,"server":5,"client-2":1}
    "
  `);
});

test('the clocks of every committed counterexample are vector clocks', () => {
  for (const [path, trace] of [...committed, ['every environment', everyEnvironment] as const]) {
    const events = eventsOf(traceToShiViz(trace));
    expect(events.length, path).toBe(trace.steps.length);
    // Each event is the next one of its host, and its clock counts only earlier events.
    const counts: Record<string, number> = {};
    const wrong = events.filter(({ host, clock }) => {
      counts[host] = (counts[host] ?? 0) + 1;
      return clock[host] !== counts[host] || !isBefore(clock, counts);
    });
    expect(wrong, path).toEqual([]);
    const backward = messageLifetimes(trace).filter(
      ({ start, end }) =>
        start > 0 &&
        end !== undefined &&
        !isBefore(events[start - 1]!.clock, events[end.step - 1]!.clock),
    );
    expect(backward, path).toEqual([]);
  }
});
