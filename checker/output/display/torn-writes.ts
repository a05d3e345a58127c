/** Explains the torn writes of a trace: what each one left undone, and which `writeOrder` to check next. */

import type { FieldOrder, PartialWrite } from '../../language/model/disk.ts';
import type { WriteOrder } from '../../language/spec/faults.ts';
import { describeChanges } from '../../language/values/describe-changes.ts';
import { joinNames } from '../../language/values/format.ts';
import { attemptedStep } from '../../search/semantics/transition.ts';
import { describeOverride } from '../../search/trace/causes/overrides.ts';
import { isNeedless, type Trace, type TraceStep } from '../../search/trace/trace.ts';

/** The changes that a torn write has stored, or those that it has not: `term 1 → 2`. */
export const describeWrites = (
  { transition, interrupted }: TraceStep,
  part: keyof PartialWrite,
): readonly string[] =>
  (interrupted?.writes ?? [])
    .filter(({ field }) => 'during' in transition && transition[part].includes(field))
    .flatMap(({ field, before, after }) => {
      const changes = describeChanges(before, after, field);
      return changes.length > 0 ? changes : field;
    });

/** The lines that highlight what a torn write has left undone. Other steps have none. */
export function describeInterruption(step: TraceStep): readonly string[] {
  const { unsent = [], overruled = [] } = step.interrupted ?? {};
  const parts = { 'not written': describeWrites(step, 'unwritten'), 'not sent': unsent };
  return [
    ...overruled.map((override) => describeOverride(override, attemptedStep(step.transition))),
    ...Object.entries(parts).flatMap(([name, items]) =>
      items.length > 0 ? `${name}: ${items.join(', ')}` : [],
    ),
  ];
}

/**
 * Names the torn writes of a counterexample that left fields unwritten, and the orders that exclude the last one. An earlier one may be
 * a fault that the design is meant to recover from.
 */
export function tornWriteAdvice(trace: Trace): readonly string[] {
  const { property, steps, writeOrder = {} } = trace;
  const all = steps.flatMap(({ transition, interrupted }, index) =>
    'during' in transition &&
    interrupted &&
    transition.unwritten.length > 0 &&
    !isNeedless(trace, index + 1)
      ? { ...transition, role: interrupted.role, number: index + 1 }
      : [],
  );
  const last = all.at(-1);
  if (last === undefined || property.shows !== 'violation' || property.reason === '') return [];
  const describe = ({ number, process, written, unwritten }: typeof last) =>
    `Torn write in step ${number}: ${process} wrote ${listAll(written)}, but not ${listAll(unwritten)}.`;
  const { reordered, atomic } = ordersExcluding(last, writeOrder[last.role]);
  return [
    ...all.slice(0, -1).map(describe),
    `${describe(last)} To exclude this, check next:`,
    `  ${formatWriteOrder({ ...writeOrder, [last.role]: reordered })} or, atomically, ${formatOrder(atomic)}`,
  ];
}

/** Moves the unwritten fields in front of the last write, or into it, and keeps the rest of the order. */
function ordersExcluding({ written, unwritten }: PartialWrite, order: FieldOrder = []) {
  const groups = [
    ...order,
    ...[...unwritten, ...written].filter((field) => !order.flat().includes(field)),
  ];
  const hasAnyOf = (fields: readonly string[]) => (group: FieldOrder[number]) =>
    [group].flat().some((field) => fields.includes(field));
  const moved = groups.filter(hasAnyOf(unwritten));
  const others = groups.filter((group) => !moved.includes(group));
  const last = others.findLastIndex(hasAnyOf(written));
  const overtaken = others.slice(last, last + 1).flat();
  return {
    reordered: others.toSpliced(last, 0, ...moved),
    atomic: others.with(last, [...moved.flat(), ...overtaken]),
  };
}

/** A write order as a spec declares it. */
export function formatWriteOrder(writeOrder: WriteOrder): string {
  const roles = Object.entries(writeOrder).map(
    ([role, order = []]) =>
      `${/^[a-z_]\w*$/i.test(role) ? role : `'${role}'`}: ${formatOrder(order)}`,
  );
  return roles.length === 0 ? 'no writeOrder' : `writeOrder: { ${roles.join(', ')} }`;
}

const formatOrder = (order: FieldOrder | string): string =>
  typeof order === 'string' ? `'${order}'` : `[${order.map(formatOrder).join(', ')}]`;

const listAll = (names: readonly string[]): string => joinNames(names, 'conjunction', Infinity);
