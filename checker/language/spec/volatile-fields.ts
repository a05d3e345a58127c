/**
 * `writeOrder` and a variant's `forgets` name durable fields. If an edit has made one of them volatile, the search comes first, because a
 * counterexample says more than an error. After a pass the name is an error, because losing that field in every crash may hide a bug.
 */

import { ModelError } from '../errors.ts';
import { formatLocation } from '../findings/source-location.ts';
import type { LostFields } from '../model/instance.ts';
import { declaredDurableFields } from '../model/transform.ts';
import type { Configuration } from './configuration.ts';
import type { WriteOrder } from './faults.ts';

/** Call this after a pass. @throws ModelError if `writeOrder` or `forgets` names a field that the model does not declare as durable */
export function rejectVolatileFields(configuration: Configuration): void {
  rejectIn('forgets', configuration.forgets ?? {}, configuration);
  rejectIn('writeOrder', configuration.environment.writeOrder, configuration);
}

function rejectIn(
  setting: 'forgets' | 'writeOrder',
  byRole: LostFields | WriteOrder,
  { spec, variant, setsWriteOrder, model, declaration }: Configuration,
): void {
  for (const { role, roleName } of model.processes) {
    const field = byRole[roleName]
      ?.flat()
      .find((name) => !declaredDurableFields(model, role, roleName).includes(name));
    if (field === undefined) continue;
    const owner = setting === 'forgets' || setsWriteOrder ? `the variant ${variant}` : 'the spec';
    const location = declaration?.location;
    throw new ModelError(
      `${spec}: ${roleName}.${field} is not durable, but ${owner} names it in ${setting}. The search found no violation, but a field that every crash erases can hide one. Add ${field} to the role's durable fields, or remove it from ${setting}.${location ? `\n  at ${formatLocation(location)}` : ''}`,
    );
  }
}
