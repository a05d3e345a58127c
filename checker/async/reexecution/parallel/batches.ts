/** The messages between a search and its filters: batches of schedules, and their results. */

import { getOrCreate } from '../../../language/collections.ts';
import type { InputDigests } from '../../../search/purity/input-digests.ts';
import type { ExecutionMode } from '../execution-environment.ts';
import type { ExecutionSize } from '../search/counts.ts';
import type { Choice, Prefix } from '../search/schedules.ts';
import type { ClockUse } from '../search/wait-survey.ts';

/** What a search has learnt that changes later executions. A result counts only if its execution had the present lessons. */
export interface Lessons {
  readonly isEndless: boolean;
  /** Whether the survey of waits goes on, and whether it still collects the outcomes of executions. */
  readonly holdsWaits: boolean;
  readonly needsOutcomes: boolean;
  readonly changes: ExecutionMode['changes'];
  /** The properties that have a verdict. */
  readonly decided: readonly string[];
  /** The keys of the failures that a property has expected. */
  readonly expected: readonly string[];
  readonly inputs: InputDigests;
  /** The environment variables that have been read. Their values are secrets, which a network cuts in fewer places. */
  readonly variables: readonly string[];
}

export interface ScheduleBatch {
  /** A filter forgets its evidence whenever this changes. It does so with the lessons, and if the batch is out of order. */
  readonly round: number;
  readonly lessons: Lessons;
  readonly prefixes: PackedChoices;
}

/** An execution that has shown nothing new. */
export interface PlainResult {
  readonly kind: 'plain';
  readonly size: ExecutionSize;
  readonly pruned: Readonly<Record<'preemptions' | 'network' | 'steps', number>>;
  readonly clock: ClockUse | undefined;
  /** The last choice of the execution if it has an outcome, and then the choices that it has queued. */
  readonly choices: PackedChoices;
  /** For each queued choice, whether it lets time pass. */
  readonly areWaits: readonly boolean[];
  /** What the execution has noted in the last choice of its prefix. */
  readonly marks: Partial<Choice>;
}

/** The search must repeat the other executions, and should then see the same verdicts, or an error too. */
export type FilterResult =
  | PlainResult
  | { readonly kind: 'flagged'; readonly verdicts: readonly string[] }
  | { readonly kind: 'failed' };

/** Unlike JSON, this keeps undefined fields and infinite times. */
export const encodeMessage = (message: ScheduleBatch | readonly FilterResult[]): string =>
  process.getBuiltinModule('node:v8').serialize(message).toString('base64');

export const decodeMessage = <Message>(text: string): Message =>
  process.getBuiltinModule('node:v8').deserialize(Buffer.from(text, 'base64'));

type Entry = Omit<Choice, 'previous' | 'signature'> & { previous: number; signature: number };

/** Some choices with their predecessors, as a list in which each choice and each signature occurs once. */
interface PackedChoices {
  readonly entries: readonly Entry[];
  readonly signatures: readonly string[];
  /** The index 0 stands for no choice. The known choices follow, and then the entries. */
  readonly indices: readonly number[];
}

/** @param known the choices that the receiver has already */
export function pack(choices: readonly Prefix[], known: readonly Choice[] = []): PackedChoices {
  const indices = new Map([undefined, ...known].map((choice, index) => [choice, index]));
  const signatures = new Map<string, number>();
  const entries: Entry[] = [];
  const indexOf = (last: Prefix): number => {
    const missing: Choice[] = [];
    for (let one = last; one && !indices.has(one); one = one.previous) missing.push(one);
    for (const choice of missing.reverse()) {
      const signature = getOrCreate(signatures, choice.signature, () => signatures.size);
      entries.push({ ...choice, previous: indices.get(choice.previous) ?? 0, signature });
      indices.set(choice, indices.size);
    }
    return indices.get(last) ?? 0;
  };
  return { indices: choices.map(indexOf), entries, signatures: [...signatures.keys()] };
}

export function unpack(packed: PackedChoices, known: readonly Choice[] = []): readonly Prefix[] {
  const all = [undefined, ...known];
  for (const entry of packed.entries) {
    const signature = packed.signatures[entry.signature] ?? '';
    all.push({ ...entry, previous: all[entry.previous], signature });
  }
  return packed.indices.map((index) => all[index]);
}
