/** Warns of writes that `tornWrite` cannot separate although a real crash may: those to parts of one field, and those of `recover`. */

import { isImmutable, isIndexed, Seq } from 'immutable';
import { ignoringErrors } from '../../../language/errors.ts';
import { type Finding, findingKey } from '../../../language/findings/finding.ts';
import {
  type FieldOrder,
  fieldOf,
  type PartialWrite,
  partialWrites,
} from '../../../language/model/disk.ts';
import { Step, toAlternatives } from '../../../language/model/effects.ts';
import type { Role } from '../../../language/model/role.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isAmong } from '../../../language/spec/faults.ts';
import { canonicalKey, isPlain } from '../../../language/values/canonical-key.ts';
import { joinNames } from '../../../language/values/format.ts';
import { unwrapFunction } from '../../../language/values/wrappers.ts';
import type { DiagnosticEvidence } from '../../engine/evidence.ts';
import { functionLocation } from '../../reflection/function-location.ts';
import type { SearchObserver } from '../detector.ts';

/** Observes the steps of the roles that may crash; undefined if no write can be torn. */
export function watchWrites({ model, environment }: Configuration): SearchObserver | undefined {
  const { budget, crashing, writeOrder } = environment;
  if (budget.tornWrite === 0 || budget.crash === 0) return undefined;
  const separatedRoles = new Set<string>();
  /** The first step of each role that changes several parts of a field, and its first recovery that changes several fields. */
  const nested = new Map<string, Write>();
  const recoveries = new Map<string, Write>();

  function recordSteps(
    role: string,
    fn: object,
    isRecovery: boolean,
    before: unknown,
    outcome: unknown,
  ) {
    const order = writeOrder[role] ?? [];
    const changes = changesOf(model.roles[role]!, order, before, outcome);
    // A recover with alternatives may itself describe what a crash leaves on disk.
    const isOffered = ({ written }: PartialWrite) =>
      changes.some(({ fields }) => fields.join() === written.join());
    const untorn = isRecovery && changes.find(({ writes }) => !writes.every(isOffered));
    if (untorn) recoveries.set(role, { fn, fields: untorn.fields });
    if (!isRecovery && changes.some(({ writes }) => writes.length > 1)) separatedRoles.add(role);
    if (nested.has(role)) return;
    const atomic = order.filter((group) => Array.isArray(group)).flat();
    const compound = changes.flatMap(({ after, fields }) =>
      fields.filter(
        (field) =>
          !atomic.includes(field) &&
          changesSeveralParts(fieldOf(before, field), fieldOf(after, field)),
      ),
    );
    if (compound.length > 0) nested.set(role, { fn, fields: compound });
  }

  return {
    listenTo({ name, role, fn }) {
      if (name === `${role} initial` || !isAmong(role, crashing)) return undefined;
      // An action may be called recover too.
      const recover = name === `${role} recover` && model.roles[role]?.recover;
      const isRecovery = !!recover && unwrapFunction(recover) === unwrapFunction(fn);
      return (args, outcome) => {
        if ((isRecovery ? recoveries : separatedRoles).has(role)) return;
        // The engine rejects an invalid state with a better message.
        ignoringErrors(() => recordSteps(role, fn, isRecovery, args[0], outcome));
      };
    },
    conclude: (): DiagnosticEvidence => ({
      findings: [
        ...Array.from(nested, fieldNeverTorn),
        ...Array.from(recoveries, recoverNeverTorn),
      ],
      refuted: Array.from(separatedRoles, (subject) =>
        findingKey({ code: 'field-never-torn', subject }),
      ),
    }),
  };
}

/** A function of a role, and durable fields that it has changed in one step. */
interface Write {
  readonly fn: object;
  readonly fields: readonly string[];
}

/** For each alternative of a step, the durable fields that it changes, and the subsets of them that a crash could leave written. */
const changesOf = (role: Role<unknown>, order: FieldOrder, before: unknown, outcome: unknown) =>
  toAlternatives(outcome)
    .filter((step) => step instanceof Step)
    .map(({ next: after }) => {
      // With messages, the partial writes include the complete one.
      const writes = partialWrites(role, { before, after, sends: true }, order);
      const fields = writes.find(({ unwritten }) => unwritten.length === 0)?.written ?? [];
      return { after, writes, fields };
    });

/** Whether two or more entries differ, at any depth. A list that shrinks counts as one change, because its entries may only have moved. */
function changesSeveralParts(before: unknown, after: unknown): boolean {
  const [old, next] = [before, after].map(entriesOf);
  if (!old || !next) return false;
  if ((Array.isArray(after) || isIndexed(after)) && next.size < old.size) return false;
  const changed = [...new Set([...old.keys(), ...next.keys()])].filter(
    (key) => canonicalKey(old.get(key)) !== canonicalKey(next.get(key)),
  );
  return (
    changed.length > 1 || changed.some((key) => changesSeveralParts(old.get(key), next.get(key)))
  );
}

const entriesOf = (value: unknown): ReadonlyMap<string, unknown> | undefined =>
  isImmutable(value) || isPlain(value) || Array.isArray(value)
    ? new Map(Array.from(Seq(Object(value)).entries(), ([key, part]) => [canonicalKey(key), part]))
    : undefined;

const fieldNeverTorn = ([
  role,
  {
    fn,
    fields: [field],
  },
]: [string, Write]): Finding => ({
  code: 'field-never-torn',
  subject: role,
  location: functionLocation(fn),
  seen: `No torn write of role ${role} separated two writes, although a step changes several parts of the durable field ${field}.`,
  why: 'A single field is never torn, so a crash between the writes of these parts is untested.',
  remedy: `Give each separately written part its own durable field. If they are written atomically, say so with an inner array: writeOrder: { ${role}: [['${field}']] }.`,
});

const recoverNeverTorn = ([role, { fn, fields }]: [string, Write]): Finding => ({
  code: 'recover-never-torn',
  subject: role,
  location: functionLocation(fn),
  seen: `The recover of role ${role} changes the durable fields ${joinNames(fields)}, but is never torn.`,
  why: 'A crash between these writes is untested, and so is their order in writeOrder.',
  remedy:
    'Let recover set a volatile flag, move the writes into an action that the flag enables, and allow two crashes. See "A crash during recovery" in docs/how-to/recipes-for-protocols.md.',
});
