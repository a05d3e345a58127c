import { expect, test } from 'vitest';
import { integer, invariant, rulebook, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { traceToSvg } from '../../output/render/trace-to-svg.ts';
import { findTrace } from './search.ts';

const { role, protocol, step } = vocabulary<{ readonly kind: 'none' }, 'desk'>();

const rules = rulebook({
  mayTake: (taken: number, places: number) => taken < places,
});

/** A counter of the taken seats. It is durable, so that a crash does not free them. */
const seats = protocol({
  name: 'seats',
  parameters: { places: integer(1, { from: 1, to: 3 }) },
  rules,
  roles: ({ places }) => ({
    desk: {
      count: 1,
      role: role({
        initial: () => ({ taken: 0, sold: 0 }),
        durable: ['taken', 'sold'],
        actions: {
          sell: ({ taken, sold }) =>
            sold <= places &&
            rules.mayTake(taken, places) &&
            step({ taken: taken + 1, sold: sold + 1 }),
        },
      }),
    },
  }),
});

const name = 'no seat is sold twice';

const seatsSpec = spec(seats, {
  about: 'seats',
  properties: [invariant(name, ({ desk }) => desk.every(({ sold }) => sold <= 1))],
  faults: { crash: 1, restart: 1 },
  variants: {
    'sells what is taken': { set: { mayTake: true }, violates: name },
    'does not write down': { forgets: { desk: ['taken'] }, violates: name },
  },
});

test('a step has the decisions in which the variant differs from the model', () => {
  const configuration = configure(seatsSpec, { variant: 'sells what is taken' });
  const trace = findTrace(configuration, name);
  expect(trace.steps.map(({ overruled }) => overruled)).toEqual([
    undefined,
    [{ rule: 'mayTake(1, 1)', answer: false, instead: true }],
  ]);
  const words = 'mayTake(1, 1) returns true instead of false';
  expect(traceToText(trace)).toContain(words);
  expect(traceToSvg(trace).replaceAll(/<\/text>\s*<text[^>]*>\u00a0*/g, ' ')).toContain(words);
  expect(replayTrace(traceFromJson(traceToJson(trace)), configuration).verdict).toBe('confirmed');
});

test('a crash has the fields that should have survived it', () => {
  const trace = findTrace(configure(seatsSpec, { variant: 'does not write down' }), name);
  expect(traceToText(trace)).toContain('taken (1) is lost, but should be durable');
});
