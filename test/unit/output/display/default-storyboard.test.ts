import { expect, test } from 'vitest';
import { behaviour, forEach, reachable, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import {
  fieldHistories,
  stepsByImportance,
} from '../../../../checker/output/display/default-storyboard.ts';
import { displayStepsOf } from '../../../../checker/output/display/display-steps.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { findTrace } from '../../search/trace/search.ts';
import { everyFault } from '../render/traces.ts';

const ferry = system({
  name: 'ferry',
  define: () =>
    behaviour(
      { trips: { ann: 0, bob: 0 }, side: 'near', name: 'Charon' },
      {
        row: forEach(['ann', 'bob'] as const, ({ trips, side }, who) => {
          const next = trips.ann === trips.bob ? 'ann' : 'bob';
          return (
            who === next && {
              trips: { ...trips, [who]: trips[who] + 1 },
              side: side === 'near' ? 'far' : 'near',
            }
          );
        }),
      },
    ),
});

const about = 'two ferrymen row in turn';
const properties = [
  reachable<{
    view: { trips: { bob: number } };
    world: undefined;
    locals: Record<never, never>;
  }>('bob has made five trips', ({ trips }) => trips.bob === 5),
];

const ranked = (trace: Trace) =>
  stepsByImportance(trace, displayStepsOf(trace), fieldHistories(trace)).map(
    ({ number }) => number,
  );

test('the columns of a state machine are what the property reads, what changes, and then the rest', () => {
  const trace = findTrace(configure(spec(ferry, { about, properties })), 'bob has made five trips');
  expect(trace.property.reads).toEqual(['trips.bob']);
  expect(
    fieldHistories(trace).map(({ owner, field, isRead, values }) => [
      owner,
      field,
      isRead,
      values.at(-1),
    ]),
  ).toEqual([
    ['bob', 'trips', true, 5],
    ['state', 'side', false, 'near'],
    ['ann', 'trips', false, 5],
    ['state', 'name', false, 'Charon'],
  ]);
});

test('the last step, its cause, the first dropped message and the faults are the most important steps', () => {
  const faults = everyFault.steps.flatMap(({ transition: { kind } }, at) =>
    ['loss', 'duplication', 'crash', 'restart'].includes(kind) ? at + 1 : [],
  );
  expect(faults).toHaveLength(4);
  const [last, restart, ...earlier] = faults.toReversed();
  const discard = everyFault.steps.findIndex(({ transition }) => transition.kind === 'discard') + 1;
  const cause = everyFault.steps.at(-1)?.sentAt;
  expect(ranked(everyFault).slice(0, 6)).toEqual([last, discard, cause, ...earlier, restart]);
});

test('a milestone of the spec comes next after the last step and a stale read', () => {
  const storyboard = {
    milestones: { 'bob has rowed': ({ trips }: { trips: { bob: number } }) => trips.bob > 0 },
    shows: {},
  };
  const trace = findTrace(
    configure(spec(ferry, { about, properties, storyboard })),
    'bob has made five trips',
  );
  // Bob reads Ann's trips in step 8, she rows in step 9, and he rows again.
  expect(ranked(trace).slice(0, 4)).toEqual([10, 8, 9, 2]);
});
