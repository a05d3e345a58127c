/** Writes a random model with the API of Holds, and with its large thresholds. */

import {
  alwaysEventually,
  behaviour,
  eventually,
  eventuallyAlways,
  leadsTo,
  type Rising,
  rising,
  type Spec,
  spec,
  system,
  weak,
} from '../../../../checker/index.ts';
import type { Question } from '../old-numbers/random-model.ts';
import { type Comparison, codeOf, type Model, type Rule } from './random-model.ts';

const [Time, Offset] = [rising('time'), rising('offset')];

/** The fields of each family, in the order of `SIZES`. */
const FIELDS = [
  ['now', 'queued', 'started'],
  ['head', 'copied'],
] as const;

type State = { readonly phase: number } & Readonly<Record<(typeof FIELDS)[number][number], Rising>>;

function advance(number: Rising, times: number, step: (number: Rising) => Rising): Rising {
  let result = number;
  for (let count = 0; count < times; count++) result = step(result);
  return result;
}

function meets({ spelling, units: ticks }: Model, guard: readonly Comparison[], state: State) {
  return guard.every(({ family, from, to, test, units }) => {
    const [old, recent] = [state[FIELDS[family]![from]!], state[FIELDS[family]![to]!]];
    const unit = ticks[family]!;
    const margin = unit > 1 && units % 2 === 1 ? 17 * units : 0;
    const [left, right] = {
      // Both sides have a margin in some comparisons.
      plus: () => [recent.plus(margin), old.plus(units * unit + margin)] as const,
      'chain of plus': () => [recent, advance(old, units, (number) => number.plus(unit))] as const,
      next: () => [recent, advance(old, units * unit, ({ next }) => next)] as const,
      subtraction: () => [Number(recent) - Number(old), units * unit] as const,
    }[spelling]();
    if (test === '===') return left === right;
    return test === '<' ? left < right : left > right;
  });
}

const actionOf =
  (model: Model, { from, to, guard, sets }: Rule) =>
  (state: State) =>
    state.phase === from &&
    meets(model, guard, state) && {
      phase: to,
      ...(sets && { [FIELDS[sets.family]![sets.mark]!]: state[FIELDS[sets.family]![0]] }),
    };

export function specOf(model: Model, { kind, trigger, goal, fairness }: Question): Spec {
  const [now, head] = [Time.first, Offset.first];
  const initial: State = { phase: 0, now, queued: now, started: now, head, copied: head };
  const rules = model.rules.map((rule, index) => [`rule${index}`, actionOf(model, rule)] as const);
  const define = () =>
    behaviour(initial, {
      tick0: (state) => ({ now: state.now.next }),
      tick1: (state) => ({ head: state.head.next }),
      ...Object.fromEntries(rules),
    });
  const isMet = ({ phase }: State) => goal[codeOf(phase, false)]!;
  const isTriggered = (state: State) =>
    trigger[codeOf(state.phase, meets(model, model.triggerGuard, state))]!;
  const options = { fairness: weak(...Object.keys(fairness).filter((name) => fairness[name])) };
  return spec(system({ name: 'thresholds', define }), {
    about: 'a random state machine with thresholds',
    rising: { time: model.spreads[0]!, offset: model.spreads[1]! },
    properties: [
      kind === 'leadsTo'
        ? leadsTo(kind, isTriggered, isMet, options)
        : { eventually, alwaysEventually, eventuallyAlways }[kind](kind, isMet, options),
    ],
  });
}
