import { expect, test } from 'vitest';
import '../../../checker/commands/library/vitest.ts';
import { check } from '../../../checker/commands/library/check.ts';
import type { Spec } from '../../../checker/index.ts';
import { traceToDiagram } from '../../../checker/output/render/trace-diagram.ts';
import { bookingSpec } from './examples/booking.ts';
import { workerSpec, workerWithKeysSpec } from './examples/worker.ts';

const counterexampleOf = async (spec: Spec) => (await check(spec)).counterexample?.text;

test('two guests book the same slot', async () => {
  expect(await counterexampleOf(bookingSpec)).toMatchInlineSnapshot(`
    "booking: 4 steps

       1  ann  store.bookingsOf('10:00') → 0
       2  bob  store.bookingsOf('10:00') → 0
       3  ann  store.insert('10:00', 'ann'), returns 'booked': store.rows + {slot 10:00, by ann}
       4  bob  store.insert('10:00', 'bob'), returns 'booked': store.rows + {slot 10:00, by bob}

    Violated: one booking
      the condition is false with store {rows [{slot 10:00, by ann}, {slot 10:00, by bob}]}
    "
  `);
});

test('a diagram has an arrow to the store for each read and each write, and no bookkeeping', async () => {
  const { counterexample } = await check(bookingSpec);
  const picture = traceToDiagram(counterexample!.trace);
  const arrows = picture.lines.filter(({ arrow }) => arrow).map(({ style }) => style);
  expect(arrows).toEqual(['dashed', 'dashed', 'solid', 'solid']);
  const lines = picture.boxes.flatMap(({ text }) => text.flatMap(({ lines }) => lines));
  expect(lines[0]).toBe('Violation of “one booking”');
  expect(lines.join('\n')).not.toContain('running');
});

test('a worker crashes between a charge and its record', async () => {
  expect(await counterexampleOf(workerSpec)).toMatchInlineSnapshot(`
    "worker: 5 steps

       1  worker  jobs.next() → { id: 1, amount: 30 }
       2  worker  bank.charge(30), then crashes: bank.charged 0 → 30
       3  worker  restarts
       4  worker  jobs.next() → { id: 1, amount: 30 }
       5  worker  bank.charge(30): bank.charged 30 → 60
       …  worker  jobs.done(1) was called, but has not taken effect

    Violated: the customer pays once
      the condition is false with bank {charged 60}
    "
  `);
  await expect(workerWithKeysSpec).toHold();
});
