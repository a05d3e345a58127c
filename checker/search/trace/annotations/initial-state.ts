/** Finds what distinguishes the initial state of a trace from the other initial states of its model. */

import { getOrCreate } from '../../../language/collections.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { areEqualJson, canonicalJson } from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { varyingFields } from '../../../language/values/describe-changes.ts';
import { initialStepsOfProcess } from '../../semantics/process-step.ts';
import type { ModelState, TransitionSystem } from '../../semantics/transition-system.ts';
import type { ModelExecution } from '../execution.ts';
import { decodeProcess } from '../process-json.ts';
import type { Trace } from '../trace.ts';

/** Caches `varyingInitialFields`, because the explorer builds many traces of one system. */
const VARYING_FIELDS = new WeakMap<TransitionSystem, readonly string[]>();

/** The top-level fields in which the initial states of a system differ. The history and the connections follow from the others. */
export function varyingInitialFields(
  { model }: Configuration,
  system: TransitionSystem,
): readonly string[] {
  return getOrCreate(VARYING_FIELDS, system, () => {
    const states = model.kind === 'system' ? contrastingStates(system.initial) : system.initial;
    return varyingFields(states.map(system.jsonOf)).filter(
      (field) => field !== 'history' && field !== 'connectionEnds',
    );
  });
}

/** The first state, and for each field the first state that differs from it there. Serialising all states could take seconds. */
function contrastingStates(states: readonly ModelState[]): readonly ModelState[] {
  const [first] = states;
  if (first === undefined) return [];
  const others = Object.keys(first).map((name) => {
    const keyIn = (state: ModelState) => canonicalKey(Reflect.get(state, name));
    return states.find((state) => keyIn(state) !== keyIn(first)) ?? first;
  });
  return [...new Set([first, ...others])];
}

/** The random durations with which the processes of an execution start, as a part of its trace. */
export function initialDrawsOf(
  { model }: Configuration,
  { system, start }: ModelExecution,
): Pick<Trace, 'initialDraws'> {
  if (model.kind !== 'protocol') return {};
  const state = system.jsonOf(start);
  const draws = model.processes.flatMap(({ id }, index) => {
    const { local, timers } = decodeProcess(state[String(id)]);
    const isDrawn = ([timer, [from, to]]: [string, readonly [number, number]]) =>
      from <= Number(timers[timer]) && Number(timers[timer]) <= to;
    const step = initialStepsOfProcess(model, index).find(
      ({ next, ranges }) =>
        ranges && Object.entries(ranges).every(isDrawn) && areEqualJson(canonicalJson(next), local),
    );
    return step?.ranges ? [[String(id), step.ranges] as const] : [];
  });
  return draws.length === 0 ? {} : { initialDraws: Object.fromEntries(draws) };
}
