/** Describes the conditions that kept a branch from running, in a whole search or in a single call. */

import { formatLocation } from '../../language/findings/source-location.ts';
import type { BranchCondition, Probe } from '../../loading/user-code.mjs';

/**
 * Quotes the conditions at which a call turned away from an effect, each with its line.
 * @param reached the probes that the call reached
 */
export function obstaclesOf(probes: readonly Probe[], reached: number[]) {
  // In `a && b && effect`, the first operand that was skipped has the condition that failed.
  const firstSkipped = (probe: Probe): Probe => {
    const earlier = probes.find(({ id }) => id === probe.predecessor && !reached.includes(id));
    return earlier ? firstSkipped(earlier) : probe;
  };
  const skipped = probes.filter(
    ({ id, parent }) => reached.includes(parent) && !reached.includes(id),
  );
  const guarded = new Set(skipped.filter((probe) => probe.isEffect()).map(firstSkipped));
  return [...guarded].flatMap((probe) => probe.condition() ?? []).map(quote);
}

function quote(condition: BranchCondition): string {
  const { kind, text, location } = condition;
  const isTest = kind === 'true' || kind === 'false';
  const cause = isTest ? `\`${text}\` is ${kind === 'false'}` : causeOf(condition);
  return `${cause} (${formatLocation(location)})`;
}

/** Why a branch did not run. */
export function causeOf({ kind, text }: BranchCondition): string {
  const quoted = `\`${truncateGuard(text)}\``;
  switch (kind) {
    case 'true':
      return `${quoted} was never true`;
    case 'false':
      return `${quoted} was always true`;
    case 'case':
      return `no value matched ${quoted}`;
    case 'loop':
      return `${quoted} was always empty`;
    case 'callback':
      return `${quoted} never called its callback`;
    case 'rest':
      return `the statement with ${quoted} always exited early`;
  }
}

const MAX_GUARD_LENGTH = 60;

export const truncateGuard = (text: string): string =>
  text.length > MAX_GUARD_LENGTH ? `${text.slice(0, MAX_GUARD_LENGTH - 3).trimEnd()}...` : text;
