import { List } from 'immutable';
import { expect, test } from 'vitest';
import { invariant, reachable, spec } from '../../checker/index.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { HIGHEST_PHI, phiAccrual, phiOf } from '../../models/phi-accrual.ts';
import { searching } from '../oracles/reference/agreement.ts';

/** The part of a normal distribution beyond some standard deviations: the sum of its density in small steps. */
function tail(deviations: number): number {
  const width = 1e-3;
  let sum = 0;
  for (let x = deviations + width / 2; x < deviations + 20; x += width)
    sum += Math.exp(-(x * x) / 2);
  return (sum * width) / Math.sqrt(2 * Math.PI);
}

const ticks = [1, 2, 3, 4, 5, 6];
const samples = ticks.flatMap((one) => ticks.map((other) => [one, other] as const));

test.each(samples)(
  'phi is the logarithm of the tail, after intervals of %i and %i',
  (one, other) => {
    const mean = (one + other) / 2;
    const deviation = Math.max(Math.abs(one - other) / 2, 0.5);
    for (let silence = 1; silence <= 20; silence++) {
      const phi = -Math.log10(tail((silence - mean) / deviation));
      expect(phiOf(silence, List([one, other]))).toBe(Math.min(Math.floor(Math.max(phi, 0)), 8));
    }
  },
);

// The node of the model is too regular for that: intervals of 1 and 9 ticks have the mean 5 and the standard deviation 4.
test('after intervals of 1 and 9 ticks, a silence of 11 has phi 1, and one of 15 has phi 2', () => {
  expect([11, 15].map((silence) => phiOf(silence, List([1, 9])))).toEqual([1, 2]);
});

const thresholds = Array.from({ length: HIGHEST_PHI }, (_, index) => index + 1);

/** More ticks than any threshold takes. */
const delays = Array.from({ length: 12 }, (_, index) => index + 1);

const suspectsWhoIsSlow = (threshold: number) => `${threshold}: a node that is up is suspected`;

const suspectsInTime = (threshold: number, delay: number) =>
  `${threshold}: a node that has crashed is suspected after ${delay} ticks without a heartbeat`;

const thresholdsSpec = spec(phiAccrual, {
  about: 'what each threshold costs',
  properties: [
    thresholds.map((threshold) =>
      reachable(
        suspectsWhoIsSlow(threshold),
        ({ node, monitor }, { isUp }) =>
          node.every((_, id) => isUp(id)) && monitor.every(({ phi }) => phi >= threshold),
      ),
    ),
    thresholds.flatMap((threshold) =>
      delays.map((delay) =>
        invariant(
          suspectsInTime(threshold, delay),
          ({ node, monitor }, { isUp }) =>
            node.every((_, id) => isUp(id)) ||
            monitor.every(({ silence, phi }) => silence < delay || phi >= threshold),
        ),
      ),
    ),
  ],
  crashing: ['node'],
  synchronous: true,
  faults: { crash: 1 },
});

test('up to threshold 4 a slow node may be suspected; a crashed one is after 4 to 8 ticks', async () => {
  const { properties } = await checkConfiguration(
    configure(thresholdsSpec),
    searching('bfs', { keepGoing: true }),
  );
  const statusOf = (wanted: string) => properties.find(({ name }) => name === wanted)?.status;
  const wrongly = thresholds.filter((one) => statusOf(suspectsWhoIsSlow(one)) === 'reached');
  expect(wrongly).toEqual([1, 2, 3, 4]);
  const ticksOf = (threshold: number) =>
    delays.find((delay) => statusOf(suspectsInTime(threshold, delay)) === 'holds');
  expect(thresholds.map(ticksOf)).toEqual([4, 5, 6, 6, 7, 7, 8, 8]);
});
