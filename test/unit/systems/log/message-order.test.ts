import fc from 'fast-check';
import { expect, test } from 'vitest';
import { logOf, spec, vocabulary } from '../../../../checker/index.ts';
import { isValidLog } from '../../../../checker/systems/log/report/report.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import '../../../../checker/commands/library/vitest.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'put'; n: number }, 'writer' | 'store'>();

const put = (n: number) => (me: number) => step(me, send('store', { kind: 'put', n }));
const writer = role<number>({
  initial: () => 0,
  actions: { put1: put(1), put2: put(2), put3: put(3) },
});
const store = role<number>({ initial: () => 0, on: { put: (_, { n }) => step(n) } });
const link = protocol({
  name: 'link',
  roles: () => ({ writer: { count: 2, role: writer }, store: { count: 1, role: store } }),
});

const mappingOf = (network: 'fifo' | 'unordered', duplication = 0) =>
  logOf(link, spec(link, { about: 'updates', network, faults: { duplication }, properties: [] }), {
    state: {},
    message: ({ n }, { from }) => ({ n, from }),
  });

type Put = readonly [from: string, n: number];

const sends = (puts: readonly Put[]) =>
  puts.map(([from, n]) => ({ process: from, act: `put${n}`, sends: { n, from } }));
const receives = (puts: readonly Put[]) =>
  puts.map(([from, n]) => ({ process: 'store', receives: { n, from } }));

test('a message that was overtaken is a mismatch only in a FIFO network', () => {
  const puts: readonly Put[] = [
    ['writer-1', 1],
    ['writer-1', 2],
  ];
  const log = [...sends(puts), ...receives(puts.toReversed())];
  expect(log).toBeARunOf(mappingOf('unordered'));
  expect(() => expect(log).toBeARunOf(mappingOf('fifo'))).toThrow(
    'receives a message after a later one from the same sender',
  );
});

/** Whether a FIFO channel that loses and perhaps duplicates messages can turn one sequence into the other, by trying everything. */
const canDeliver = (
  sent: readonly number[],
  got: readonly number[],
  duplicates: boolean,
): boolean =>
  got.length === 0 ||
  sent.some(
    (n, at) =>
      n === got[0] && canDeliver(sent.slice(duplicates ? at : at + 1), got.slice(1), duplicates),
  );

test.each([0, 1])(
  'a log matches if each channel can deliver it, with duplication %i',
  (duplication) => {
    const mapping = mappingOf('fifo', duplication);
    const writers = ['writer-1', 'writer-2'];
    const one = fc.tuple(fc.constantFrom(...writers), fc.integer({ min: 1, max: 3 }));
    const logs = fc
      .array(one, { minLength: 2, maxLength: 8 })
      .chain((sent) =>
        fc.tuple(
          fc.constant(sent),
          fc.array(fc.constantFrom(...sent), { maxLength: 5 }),
          fc.boolean(),
        ),
      );
    const of = (puts: readonly Put[], name: string) =>
      puts.flatMap(([from, n]) => (from === name ? [n] : []));
    fc.assert(
      fc.property(logs, ([sent, got, isReceiverFirst]) => {
        const parts = [sends(sent), receives(got)];
        const log = (isReceiverFirst ? parts.toReversed() : parts).flat();
        expect(isValidLog(validateLog(mapping, log))).toBe(
          writers.every((name) => canDeliver(of(sent, name), of(got, name), duplication > 0)),
        );
      }),
      { numRuns: 200 },
    );
  },
);
