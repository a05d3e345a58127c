/**
 * Chooses the cycle that reports show for a property with probability 1. The loop that no draw can leave may have hundreds of steps, and its
 * shortest cycle is usually a tie of the draws, which looks like bad luck. So the cycle that is shown takes every kind of step of that loop.
 */

import { filterEntries } from '../../language/collections.ts';
import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { areEqualJson, type Json, stringifyJson } from '../../language/values/canonical.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { isJsonObject } from '../../language/values/json.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { exceededBound } from '../semantics/configured-system.ts';
import { jsonOfMessage } from '../semantics/protocol-state.ts';
import type { ModelState, Successor } from '../semantics/transition-system.ts';
import { actionOf, laneOf, transitionSignature } from '../semantics/transition-text.ts';
import { normalise } from './check-draws.ts';
import { type ModelExecution, searchPathOf, statesOf } from './execution.ts';
import { confirmLasso } from './lasso.ts';
import { decodeProcess } from './process-json.ts';
import { shortTour, type TourEdge } from './tour.ts';
import type { SearchPath } from './trace.ts';

/** A step of the loop, between the keys of two states whose rising numbers are normalised. */
interface Edge extends TourEdge {
  readonly step: Successor;
}

/**
 * Rearranges a confirmed path, so that its `steps` end with the cycle to show, and its `otherDraws` close the loop.
 * @returns the path with its explanation; undefined if the loop is to be shown whole
 */
export function withShownCycle(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
  path: SearchPath,
) {
  const { loop: start = execution.steps.length } = path;
  if (!execution.steps.slice(start).some(({ draw }) => draw)) return undefined;
  const outcomes = outcomesOf(configuration, execution, start);
  const edges = outcomes.map(([taken]) => taken!);
  const { closed, loop, order } = rearrange(configuration, property, execution, outcomes) ?? {
    closed: execution,
    loop: start,
    order: edges,
  };
  const missing = new Set(edges.map(({ kind }) => kind));
  // The tour alone may be unfair, so the cycle continues until it is a counterexample.
  for (const [index, { kind }] of order.slice(0, -1).entries()) {
    missing.delete(kind);
    if (missing.size > 0) continue;
    const length = loop + index + 1;
    const shown = { ...closed, steps: closed.steps.slice(0, length) };
    const cycle = confirmLasso(configuration, property, shown, loop, { mustBeClosed: false });
    if (typeof cycle === 'string') continue;
    const { steps } = searchPathOf(closed);
    return {
      ...cycle,
      path: { ...path, loop, steps: steps.slice(0, length), otherDraws: steps.slice(length) },
    };
  }
  return undefined;
}

/** For each step of the loop its edge, and then those of the other outcomes of its draw that stay in the loop. */
function outcomesOf(configuration: Configuration, execution: ModelExecution, loop: number) {
  const { system, steps } = execution;
  const states = statesOf(execution).slice(loop, -1);
  const keyOf = (state: ModelState) => system.key(normalise(configuration, state));
  const keys = states.map(keyOf);
  const inLoop = new Set(keys);
  return steps.slice(loop).map((taken, index): readonly Edge[] => {
    checkDeadline();
    const [state, source] = [states[index]!, keys[index]!];
    const edgeOf = (step: Successor, target = keyOf(step.target)) => ({
      source,
      target,
      kind: kindOf(execution, state, step),
      step,
    });
    const all = taken.draw ? system.successors(state, taken.transition) : [];
    const { draw } =
      all.find(
        (step) =>
          isSameStep(step, taken) &&
          step.draw &&
          system.key(step.target) === system.key(taken.target),
      ) ?? {};
    const others = all.filter((step) => draw && step.draw === draw).map((step) => edgeOf(step));
    return [
      edgeOf(taken, keys[index + 1] ?? keys[0]),
      ...others.filter(({ target }) => inLoop.has(target)),
    ];
  });
}

/**
 * An execution whose loop takes a tour of all kinds of step, and then the original loop.
 * @returns undefined if real numbers do not allow that order, which can happen across a folded gap
 */
function rearrange(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
  outcomes: readonly (readonly Edge[])[],
) {
  const edges = outcomes.map(([taken]) => taken!);
  const { leadIn, tour } = shortTour(outcomes.flat(), edges[0]!.source);
  const first = edges.findIndex(({ source }) => source === tour[0]!.source);
  const order = [...tour, ...edges.slice(first), ...edges.slice(0, first)];
  const stem = execution.steps.slice(0, -edges.length);
  const closed = extend(configuration, { ...execution, steps: stem }, [...leadIn, ...order]);
  const loop = stem.length + leadIn.length;
  return closed && typeof confirmLasso(configuration, property, closed, loop) !== 'string'
    ? { closed, loop, order }
    : undefined;
}

/**
 * Two steps are of one kind if they run the same function, change the same fields and timers, and send the same kinds of message. Strings and
 * booleans, which tell branches apart, must be equal too. Numbers and process ids may differ.
 */
function kindOf({ system }: ModelExecution, source: ModelState, step: Successor): string {
  const { transition, target, sent = [], ranges = {} } = step;
  const lane = laneOf(transition);
  if (lane === undefined) return actionOf(transition);
  const processIn = (state: ModelState) => decodeProcess(system.jsonOf(state)[lane]);
  const [before, after] = [processIn(source), processIn(target)];
  const timers = Object.keys({ ...before.timers, ...after.timers })
    .filter((name) => Object.hasOwn(ranges, name) || before.timers[name] !== after.timers[name])
    .map((name) => `${name} ${Object.hasOwn(after.timers, name) ? 'starts' : 'stops'}`);
  const messages = sent.map(({ message }) => stringifyJson(labelsOf(jsonOfMessage(message))));
  return stringifyJson([
    actionOf(transition),
    labelsOf(changedPart(before.local, after.local)),
    timers.sort(),
    [...new Set(messages)].sort(),
  ]);
}

const changedPart = (before: Json, after: Json): Json =>
  isJsonObject(before) && isJsonObject(after)
    ? filterEntries(after, ([name, value]) => !areEqualJson(before[name], value))
    : after;

/** A value with only its strings and booleans, at the top level or in its fields. */
function labelsOf(json: Json): Json {
  const label = (value: Json) =>
    typeof value === 'string' || typeof value === 'boolean' ? value : null;
  return isJsonObject(json) && !('#id' in json)
    ? Object.fromEntries(Object.entries(json).map(([name, value]) => [name, label(value)]))
    : label(json);
}

/** Compares two steps apart from their messages' contents, whose rising numbers may differ. */
const isSameStep = (a: Successor, b: Successor): boolean =>
  transitionSignature(a.transition) === transitionSignature(b.transition) &&
  canonicalKey(a.choice) === canonicalKey(b.choice);

/** Continues an execution along some edges, with the rising numbers that it has by then; undefined if the model does not allow that. */
function extend(
  configuration: Configuration,
  stem: ModelExecution,
  edges: readonly Edge[],
): ModelExecution | undefined {
  const { system, start } = stem;
  const steps = [...stem.steps];
  for (const { step, target } of edges) {
    checkDeadline();
    const next = system
      .successors(steps.at(-1)?.target ?? start, step.transition)
      .find(
        (other) =>
          isSameStep(other, step) && system.key(normalise(configuration, other.target)) === target,
      );
    if (!next || exceededBound(configuration, next.target, system.view(next.target)))
      return undefined;
    steps.push(next);
  }
  return { system, start, steps };
}
