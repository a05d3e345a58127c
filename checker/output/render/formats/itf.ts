import { fromKeys } from '../../../language/collections.ts';
import type { Json } from '../../../language/values/canonical.ts';
import { decodeJson, isJsonObject, type JsonObject } from '../../../language/values/json.ts';
import { actionOf } from '../../../search/semantics/transition-text.ts';
import type { Trace, TraceStep } from '../../../search/trace/trace.ts';
import { type MessageLifetime, messageLifetimes } from '../../display/message-lifetimes.ts';
import { describeEnding } from '../../display/phrases.ts';
import { traceHeadline, verdictLine } from '../heading.ts';
import { prettyJson } from '../pretty-json.ts';

/**
 * Exports a trace in the Informal Trace Format (ITF), for tools that read the traces of Apalache and Quint. Apalache itself cannot read
 * it, because it declares no types. Each top-level field of the state is a variable, and `network` has the messages in flight. As in
 * Quint's traces, `mbt::actionTaken` is the action that led to a state, and `mbt::nondetPicks` has its parameters.
 */
export function traceToItf(trace: Trace): string {
  const states = statesOf(trace);
  const names = [...new Set(states.flatMap(Object.keys))];
  const pickNames = new Set(trace.steps.flatMap((step) => Object.keys(picksOf(step))));
  const { loop } = trace;
  return `${prettyJson({
    '#meta': {
      format: 'ITF',
      'format-description': 'https://apalache-mc.org/docs/adr/015adr-trace.html',
      source: traceHeadline(trace),
      status: trace.property.shows, // The kind of trace: violation, witness or pruned.
      description: [verdictLine(trace), trace.property.reason, describeEnding(trace) ?? []]
        .flat()
        .join('\n'),
    },
    vars: [...names, 'mbt::actionTaken', 'mbt::nondetPicks'],
    states: states.map((state, index) => ({
      '#meta': { index },
      ...fromKeys(names, (name) => toItfValue(state[name] ?? null)),
      ...actionVariables(trace.steps[index - 1], [...pickNames]),
    })),
    // The last state of a cycle is its first once more.
    ...(loop === undefined ? {} : { loop }),
  })}\n`;
}

/** Reconstructs every state of a trace in full, with the messages in flight. */
function statesOf(trace: Trace): readonly JsonObject[] {
  // Reversed, so that the earliest message is at the end.
  const lifetimes = [...messageLifetimes(trace)].reverse();
  let inFlight: readonly MessageLifetime[] = [];
  const inFlightAfter = (step: number): Json => {
    const next = [...inFlight];
    while (lifetimes.at(-1)?.start === step) next.push(...lifetimes.splice(-1));
    inFlight = next.filter(({ end, lostAt = end?.step ?? Infinity }) => lostAt > step);
    return inFlight.map(({ from, to, message }) => ({ from, to, message }));
  };
  let fields: JsonObject = trace.initial;
  return [{}, ...trace.steps.map(({ changed }) => changed)].map((changed, step) => {
    fields = { ...fields, ...changed };
    return trace.processes.length === 0 ? fields : { ...fields, network: inFlightAfter(step) };
  });
}

/**
 * The parameters of a step: those of its transition, its choice, the messages that it sent, and the index of the state in which the message
 * that it received first appeared.
 */
const picksOf = ({ transition, choice, sentAt, sent }: TraceStep): JsonObject => {
  const { kind: _, action: __, ...others }: JsonObject = { ...transition };
  return {
    ...others,
    ...(choice !== undefined && { choice }),
    ...(sentAt !== undefined && { sentAt }),
    ...(sent.length > 0 && { sent: sent.map(({ to, message }) => ({ to, message })) }),
  };
};

/** The action that led to a state, and its parameters as option values. @param names the parameter names of all actions */
function actionVariables(step: TraceStep | undefined, names: readonly string[]): JsonObject {
  const picks = step === undefined ? {} : picksOf(step);
  return {
    'mbt::actionTaken': step === undefined ? 'init' : actionOf(step.transition),
    'mbt::nondetPicks': fromKeys(names, (name) => {
      const pick = picks[name];
      return pick === undefined ? NONE : { tag: 'Some', value: toItfValue(pick) };
    }),
  };
}

const NONE: Json = { tag: 'None', value: { '#tup': [] } };

/** Converts a value, as decoded by `decodeJson`, to an ITF expression. The format has neither null nor fractions. */
export function toItfValue(json: Json): Json {
  if (json === null) return NONE;
  if (typeof json === 'string' || typeof json === 'boolean') return json;
  if (typeof json === 'number')
    return Number.isInteger(json)
      ? { '#bigint': String(json) }
      : { '#unserializable': String(json) };
  const decoded = decodeJson(json);
  switch (decoded.kind) {
    case 'scalar':
      if (isJsonObject(json) && '#bigint' in json) return json;
      return isJsonObject(json) && '#id' in json
        ? decoded.text
        : { '#unserializable': decoded.text };
    case 'list':
      return decoded.items.map(toItfValue);
    case 'set':
      return { '#set': decoded.items.map(toItfValue) };
    case 'map':
      return { '#map': decoded.entries.map((entry) => entry.map(toItfValue)) };
    case 'record':
      // Names that start with # are reserved: a process that is down is { down: … }.
      return Object.fromEntries(
        Object.entries(decoded.fields).map(([name, value]) => [
          name.replace('#', ''),
          toItfValue(value),
        ]),
      );
  }
}
