/**
 * With no preemption left, a point may still offer a shared turn, a request during a stall, or a step for which an earlier one has paid. A stored schedule need not
 * mention such a point. So its steps have names of their own, and the usual one is taken unless the schedule names another.
 */

import type { Ledger } from './ledger.ts';
import type { Step } from './step.ts';

export function withOptionalChoice(steps: readonly Step[], ledger: Ledger): readonly Step[] {
  const [usual, ...others] = steps;
  if (usual === undefined || others.length === 0) return steps;
  const isOptional = ({ cost }: Step) =>
    cost === 'turn' ||
    cost === 'early' ||
    cost === 'moment' ||
    cost === 'row' ||
    (ledger.has('harsh') && (cost === 'variation' || cost === 'reorder'));
  const named = others.map((step) => (isOptional(step) ? suffixed(step, 'optional') : step));
  if (!others.every(isOptional)) return [usual, ...named];
  return [{ ...suffixed(usual, 'usual'), isDefault: true }, ...named];
}

const suffixed = (step: Step, suffix: string): Step => ({
  ...step,
  tag: step.tag ? `${step.tag}:${suffix}` : suffix,
});
