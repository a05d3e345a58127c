import { fieldOf } from '../../../language/model/disk.ts';
import { canonicalJson } from '../../../language/values/canonical.ts';
import type { Successor } from '../../semantics/transition-system.ts';
import type { Interruption } from '../trace.ts';
import { overrideJsons } from './overrides.ts';

/** The effects of the step that a torn write interrupts; undefined for any other step. */
export function interruptionOf({ transition, interrupted }: Successor): Interruption | undefined {
  if (!('during' in transition) || interrupted?.step === undefined) return undefined;
  const { step, sent = [], overriddenCalls } = interrupted;
  const jsonOf = (local: unknown, field: string) => canonicalJson(fieldOf(local, field) ?? null);
  return {
    role: step.role,
    writes: [...transition.written, ...transition.unwritten].map((field) => ({
      field,
      before: jsonOf(step.before, field),
      after: jsonOf(step.after, field),
    })),
    unsent: [...new Set(sent.map(({ message }) => message.kind))],
    ...(overriddenCalls && { overruled: overrideJsons(overriddenCalls) }),
  };
}
