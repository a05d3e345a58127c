import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Call } from '../../../../checker/index.ts';
import {
  collectCalls,
  emptyHistory,
  withEvent,
} from '../../../../checker/language/linearizability/call-history.ts';
import { isSame } from '../../../../checker/language/linearizability/equality.ts';
import { serializeCalls } from '../../../../checker/language/linearizability/explanation.ts';
import { formatResult } from '../../../../checker/language/linearizability/format-call.ts';
import { Linearizer } from '../../../../checker/language/linearizability/linearizer.ts';
import type { CallJson, CallsJson } from '../../../../checker/language/property/calls-json.ts';
import {
  drawCalls,
  isUnlinearizable,
  type Timeline,
} from '../../../../checker/output/render/call-history.ts';
import { runs as sampleOf } from '../../../support/samples.ts';
import { exclusion } from '../../output/render/traces.ts';
import { type Run, runs } from './random-runs.ts';

/** Runs that are not linearizable only because of the last event, like the counterexamples of a search. */
const gone: fc.Arbitrary<{ readonly run: Run; readonly form: CallsJson }> = runs
  .map((run) => {
    const linearizer = new Linearizer(run.object, 'real-time');
    const isFine = (length: number) =>
      linearizer.isLinearizable(
        run.events
          .slice(0, length)
          .reduce((all, event) => withEvent(all, event, run.clients), emptyHistory(run.clients)),
      );
    const length = run.events.findIndex((_, at) => !isFine(at + 1)) + 1;
    return { ...run, events: run.events.slice(0, length) };
  })
  .filter(({ events }) => events.length > 0)
  .map((run) => {
    const calls = collectCalls(run.events.entries(), run.clients);
    return { run, form: serializeCalls(calls, run.object, 'real-time') };
  });

const OFTEN = { numRuns: sampleOf(400) };
const LONG = { timeout: 60_000 };

const inPlace = (calls: readonly CallJson[]): readonly CallJson[] =>
  calls
    .filter(({ place }) => place !== undefined)
    .toSorted((one, other) => one.place! - other.place!);

test('all completed calls except the last one are linearized', LONG, () => {
  fc.assert(
    fc.property(gone, ({ run, form: { calls } }) => {
      const misfits = calls.filter(isUnlinearizable);
      expect(misfits).toHaveLength(1);
      expect(misfits[0]?.to).toBe(run.events.length - 1);
      expect(inPlace(calls).map(({ place }) => place)).toEqual(
        inPlace(calls).map((_, index) => index + 1),
      );
    }),
    OFTEN,
  );
});

test('in the order of the linearization, the object returns the reported responses', LONG, () => {
  fc.assert(
    fc.property(gone, ({ run, form: { calls } }) => {
      let states = [run.object.initial];
      for (const { client, text, instead = text } of inPlace(calls)) {
        // The form has only the texts of calls, so all calls with this text are tried.
        const self = run.clients.find((one) => String(one) === client)!;
        const possible = run.events.flatMap(({ call }) =>
          call === undefined ? [] : [call as Call],
        );
        states = states.flatMap((state) =>
          possible.flatMap((call) => {
            const effect = run.object.apply(state, call, self);
            if (effect === undefined || formatResult(call, effect[1]) !== instead) return [];
            return [effect[0]];
          }),
        );
        states = states.filter((one, at) => states.findIndex((other) => isSame(one, other)) === at);
        expect(states).not.toEqual([]);
      }
    }),
    OFTEN,
  );
});

test(
  'linearization points are drawn in order, each within its bar, or below it if a crash interrupted the call',
  LONG,
  () => {
    fc.assert(
      fc.property(gone, ({ run, form }) => {
        const steps = [...run.events.keys()].map((step) => 100 + 50 * step);
        const bottom = 100 + 50 * steps.length;
        const times: Timeline = { top: 60, header: 28, steps, right: 300, bottom };
        const { boxes } = drawCalls({ ...exclusion, calls: form }, times);
        const box = (name: string) => boxes.find((one) => one.name === name)!;
        const heights = form.calls
          .map(({ place }, index) => ({ place, index }))
          .filter(({ place }) => place !== undefined)
          .toSorted((one, other) => one.place! - other.place!)
          .map(({ index }) => {
            const [bar, badge] = [box(`call_${index + 1}`), box(`place_${index + 1}`)];
            const below = badge.centre.y - bar.centre.y;
            expect(below).toBeGreaterThan(-bar.height / 2);
            if (form.calls[index]!.end !== 'cut off') expect(below).toBeLessThan(bar.height / 2);
            return badge.centre.y;
          });
        for (const [at, y] of heights.entries()) expect(y).toBeGreaterThan(heights[at - 1] ?? 0);
      }),
      OFTEN,
    );
  },
);
