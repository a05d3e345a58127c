/** Warns about reads of fields that do not exist, which are usually misspelt, and of private ones. Rejects reads that cannot be intended. */

import { isRecord } from 'immutable';
import { ModelError } from '../../../language/errors.ts';
import { type Finding, findingKey } from '../../../language/findings/finding.ts';
import { formatLocation } from '../../../language/findings/source-location.ts';
import { formatMisuse } from '../../../language/purity/misused-methods.ts';
import { misuseOf, type UnknownField } from '../../../language/purity/unknown-field.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { intendedName } from '../../../language/suggestions.ts';
import { fieldInKey, isPlain } from '../../../language/values/canonical-key.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { ownFieldCount } from '../../../language/values/value.ts';
import type { DiagnosticEvidence } from '../../engine/evidence.ts';
import { FieldReads, fieldNamesOf, type MissingRead } from '../../purity/field-reads.ts';
import { callFunctions } from '../../semantics/call-functions.ts';
import type { FinishedSearch, SearchObserver } from '../detector.ts';
import { misspeltWriteFinding } from './misspelt-writes.ts';

/** The maximum number of states in which the functions are called after the search. */
const MAX_STATES = 6;

type KeySearch = (substrings: readonly string[]) => boolean;

/**
 * Finds the reads of missing fields by a model and its properties. Models also run without type checking, and then a misspelt field is
 * undefined, so that `!(trem > 3)` is true in every state. The reads come from the purity tests, and from a few states for the searches that
 * skip those. They are judged at the end, when it is known which fields are optional.
 */
export function watchFields(configuration: Configuration): SearchObserver {
  const reads = new FieldReads(configuration.model);
  return {
    wrapWatchedRuns: reads.wrapFor,
    /** @throws ModelError if, in the sample, a method is misused or no object of its type can have a field */
    conclude(search) {
      const states = search.sample().states.slice(0, MAX_STATES);
      callFunctions(search.configuration, states, reads.wrapFor);
      for (const read of reads.missing) rejectImpossibleRead(configuration.spec, read);
      return evidenceFrom(reads, search);
    },
  };
}

function evidenceFrom({ missing, found }: FieldReads, search: FinishedSearch): DiagnosticEvidence {
  const findings = new Map<string, Finding>();
  const existing = new Set(found);
  for (const read of missing) {
    const { field, ownerKind: of, subject } = read;
    if ('misuse' in field || findings.has(subject)) continue;
    const intended = intendedName(field.name, fieldNamesOf(field.owner));
    // Any other field may be an optional one, whose absence is exactly what a property asserts.
    const hasFixedFields = of === 'state' || !mayHaveAnyField(field.owner) || isCopy(field.owner);
    const isSuspect = intended !== undefined || (hasFixedFields && field.kind === 'read');
    if (!isSuspect || !read.isByUser()) continue;
    if (
      of !== 'state' &&
      field.kind !== 'write' &&
      existsInSimilarValue(field, search.hasKeyContaining)
    )
      existing.add(subject);
    else findings.set(subject, unknownFieldFinding(read, subject, intended));
  }
  // In an incomplete search a later value may have the field, but it may also explain a violation.
  const isPremature = ({ property }: Finding) =>
    !search.complete &&
    search.properties.some((one) => one.name === property && one.status !== 'violated');
  const listings = missing.filter(({ isListedByLibrary }) => isListedByLibrary);
  return {
    findings: [
      ...[...findings.values()].filter((one) => !isPremature(one)),
      ...uniqueBy(listings, callerOf).map(deepEqualityFinding),
      ...uniqueBy(missing.flatMap(misuseFindings), findingKey),
    ],
    // Another scope may lack every value that has the field.
    refuted: [...existing]
      .filter((subject) => !findings.has(subject))
      .map((subject) => findingKey({ code: 'unknown-field', subject })),
  };
}

/** Whether an object is plain or made by `value`, so that its type may have optional fields. */
const mayHaveAnyField = (owner: object): boolean =>
  isPlain(owner) || (isRecord(owner) && ownFieldCount(owner) === fieldNamesOf(owner).length);

/** Whether an object is the data of an instance in async code, which names its class in the hidden field. */
const isCopy = (owner: object): boolean => {
  const className = isPlain(owner) && Reflect.get(owner, HIDDEN_FIELD);
  return typeof className === 'string' && className !== '';
};

/** Whether the search saw the field in another value that could occur instead of this one, as in a union type. */
function existsInSimilarValue({ name, owner: of }: UnknownField, hasKeyWith: KeySearch): boolean {
  if (mayHaveAnyField(of)) return hasKeyWith([fieldInKey(name)]);
  return isRecord(of) && hasKeyWith([fieldInKey(name), fieldInKey('#record')]);
}

/** @throws ModelError if a method is misused, or the object cannot have the field */
function rejectImpossibleRead(spec: string, read: MissingRead): void {
  // A purity test has rejected the read if it changes a result. Otherwise it gets a warning.
  if (read.isFromTest) return;
  const misuse = misuseOf(read.field);
  const error = misuse ? formatMisuse(misuse) : read.confusion && `reads ${read.confusion}`;
  if (error === undefined || !read.isByUser()) return;
  const location = read.locate();
  const where = location === undefined ? '' : `, at ${formatLocation(location)},`;
  throw new ModelError(`${spec}: ${callerOf(read)}${where} ${error}`);
}

const callerOf = ({ name, property }: MissingRead): string =>
  property === undefined ? `function "${name}"` : name;

function unknownFieldFinding(
  read: MissingRead,
  subject: string,
  intended: string | undefined,
): Finding {
  const { name, owner: of, kind } = read.field;
  const location = read.locate();
  if (kind === 'write') return misspeltWriteFinding(read.name, name, intended, location);
  const type = mayHaveAnyField(of) ? 'value' : isRecord(of) ? 'Record' : 'array or collection';
  // The engine's view of a state cannot be read after the call that received it.
  const advice =
    read.ownerKind !== 'state' && isCopy(of)
      ? "If it is a getter, the copy of a task's result lacks it, so read the fields or return plain data."
      : isPlain(of) || isRecord(of)
        ? `If the field is optional, initialise it with ${name}: undefined.`
        : 'To read a member, write get(…) or [index]; an entry of a Map is [key, value].';
  const messageKind: unknown =
    isPlain(of) && read.property === undefined && Reflect.get(of, 'kind');
  return {
    code: 'unknown-field',
    // Correct models read optional fields too.
    voidsPass: read.property !== undefined && intended !== undefined,
    subject,
    property: read.property,
    location,
    ...(typeof messageKind === 'string' && {
      repeats: findingKey({ code: 'unknown-message-field', subject: `${messageKind}.${name}` }),
    }),
    seen: `The ${callerOf(read)} reads ${name}, a field that no ${read.ownerKind ?? type} has.`,
    why: 'The field is always undefined, so a condition on it always has the same result.',
    remedy: intended === undefined ? `Check the name. ${advice}` : `Did you mean ${intended}?`,
  };
}

function misuseFindings(read: MissingRead): readonly Finding[] {
  const misuse = misuseOf(read.field);
  if (misuse === undefined || !read.isByUser()) return [];
  return [
    {
      code: 'misused-collection',
      subject: read.property ?? read.name,
      site: read.field.name,
      property: read.property,
      location: read.locate(),
      seen: `The ${callerOf(read)} reads ${misuse.what}.`,
      why: 'Holds found no call whose result depends on this mistake, but there may be one.',
      remedy: misuse.remedy,
    },
  ];
}

const deepEqualityFinding = (read: MissingRead): Finding => ({
  code: 'deep-equality',
  subject: read.property ?? read.name,
  property: read.property,
  location: read.locate(),
  seen: `The ${callerOf(read)} passes a ${isRecord(read.field.owner) ? 'Record' : 'collection'} of Immutable.js to a package or to Node.js, which lists its private fields.`,
  why: 'These depend on how the value was built, so a deep comparison can find equal values different.',
  remedy: 'Compare with is(a, b) from Immutable.js, or pass the contents as plain data.',
});
