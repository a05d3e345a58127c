/**
 * The latency of a synchronous network: the number of ticks that a message takes. It is stored as the settings `minLatency` and
 * `maxLatency`, and the setting `latency` is short for both.
 */

import { ModelError, SCALE_DURATIONS, UsageError } from '../errors.ts';
import {
  integer,
  type Parameter,
  type ParameterValue,
  type ParameterValues,
  parseParameter,
} from '../model/parameters.ts';
import { aNumber, either, fields } from '../validators.ts';

/** An exact number of ticks, or a range that includes both ends. */
export type Latency = number | { readonly min: number; readonly max: number };

/** Settings as a user may write them. */
export type WrittenSettings = Readonly<Record<string, ParameterValue | Latency>>;

export const LATENCY_LIMITS: readonly string[] = ['minLatency', 'maxLatency'];

const MAX_LATENCY = 100;

export const aLatency = either(
  'a number or { min, max }',
  aNumber,
  fields({ min: aNumber, max: aNumber }),
);

export const latencyParameter = (ticks: number): Parameter =>
  integer(ticks, { from: 0, to: MAX_LATENCY });

/** @throws UsageError if the latency is too long */
export function limitsOf(latency: Latency) {
  const { min, max } = typeof latency === 'number' ? { min: latency, max: latency } : latency;
  rejectTooLong('latency', max);
  return { minLatency: min, maxLatency: max };
}

function rejectTooLong(name: string, ticks: WrittenSettings[string] | undefined): void {
  if (Number(ticks) > MAX_LATENCY)
    throw new UsageError(
      `${name}=${ticks} is invalid: a message can take at most ${MAX_LATENCY} ticks. ${SCALE_DURATIONS}`,
    );
}

/** A latency is only possible if the spec uses neither name of its limits for something else. */
const takenLimit = (shadowed: readonly string[]) =>
  LATENCY_LIMITS.find((name) => shadowed.includes(name));

/**
 * @param shadowed the result of `shadowedSettings`
 * @throws ModelError if a spec that sets a latency has no names to store it under
 */
export function requireLatencyLimits(spec: string, shadowed: readonly string[]): void {
  const taken = takenLimit(shadowed);
  if (taken !== undefined)
    throw new ModelError(
      `${spec}: the latency of the network cannot be set, because a parameter, bound or rule is named ${taken}, like one of its limits. Rename it.`,
    );
}

/**
 * Replaces the setting `latency` of a protocol with its two limits. A limit that is set beside it takes precedence.
 * @throws UsageError if the value is not a latency
 */
export function expandLatency(
  spec: string,
  shadowed: readonly string[],
  settings: WrittenSettings,
): ParameterValues {
  for (const name of ['latency', ...LATENCY_LIMITS])
    if (!shadowed.includes(name)) rejectTooLong(name, settings[name]);
  // Only `latency` can be a range. Any other invalid value is rejected when its setting is applied.
  const unchanged = settings as ParameterValues;
  const { latency } = settings;
  if (latency === undefined || shadowed.includes('latency')) return unchanged;
  const { latency: _, ...others } = unchanged;
  requireLatencyLimits(spec, shadowed);
  if (typeof latency === 'object') {
    const problem = aLatency(latency, 'latency');
    if (problem !== undefined) throw new UsageError(`${spec}: ${problem}`);
    return { ...limitsOf(latency), ...others };
  }
  try {
    const ticks = Number(parseParameter('latency', latencyParameter(0), latency));
    return { ...limitsOf(ticks), ...others };
  } catch (error) {
    if (error instanceof UsageError)
      error.message += ' For a range, set minLatency and maxLatency.';
    throw error;
  }
}

/** Whether some parameters of a protocol limit the time that a message takes. */
export const hasTimedDelivery = ({ synchronous, network }: ParameterValues): boolean =>
  synchronous === true && network !== 'any';

/** The latency that some parameters of a protocol select. */
export function latencyIn(parameters: ParameterValues, shadowed: readonly string[]) {
  const { minLatency = 0, maxLatency = 0 } = takenLimit(shadowed) ? {} : parameters;
  return { minLatency: Number(minLatency), maxLatency: Number(maxLatency) };
}

type LatencyLimits = ReturnType<typeof latencyIn>;

/** `1`, or `0 to 2`. */
export const formatLatency = ({ minLatency, maxLatency }: LatencyLimits): string =>
  minLatency === maxLatency ? `${minLatency}` : `${minLatency} to ${maxLatency}`;

/**
 * @param feature the subject of the error message, such as `trace validation`
 * @throws UsageError if messages take time
 */
export function rejectLatency(spec: string, limits: LatencyLimits, feature: string): void {
  if (limits.maxLatency > 0)
    throw new UsageError(
      `${spec}: ${feature} does not support a latency, which is ${formatLatency(limits)} here. Set latency to 0 for it, which leaves the delays of messages unchecked.`,
    );
}
