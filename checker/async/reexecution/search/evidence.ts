/**
 * Keeps all that the executions of a search have shown, apart from verdicts and counts. A child process reports only that this has changed,
 * so a warning that rested on anything else would be lost with `--strategy parallel`.
 */

import { InternalError } from '../../../language/errors.ts';
import { type Finding, findingKey } from '../../../language/findings/finding.ts';
import { RandomChoices } from '../../../language/sources/random-choices.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isObject } from '../../../language/validators.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { countPieces } from '../../../language/values/secret-pieces.ts';
import { placeholders } from '../../../language/values/secrets.ts';
import { inputDigests } from '../../../search/purity/input-digests.ts';
import { countFileAccesses } from '../../runtime/real-files.ts';
import type { Intentions } from '../../tasks/failures.ts';
import { TaskOutcomes } from '../../tasks/task-outcomes.ts';
import type { NetworkSession } from '../network-session.ts';
import type { CheckSession } from '../session.ts';
import { FalsyResults } from './falsy-results.ts';
import { KnownFields } from './known-fields.ts';

/** Each field is public, and is plain data, a set, a map or an object with `toJSON`, so `summaryOf` covers a new one too. */
export class ExecutionEvidence {
  readonly caveats = new Set<string>();
  /** The findings of single executions, by their keys. */
  readonly findings = new Map<string, Finding>();
  /** The tasks that exceeded the bound on their steps, each with its own warning if only a timer was to blame. */
  readonly prunedTasks = new Map<string, Finding | undefined>();
  readonly outcomes: TaskOutcomes;
  readonly fields: KnownFields;
  readonly falsyResults = new FalsyResults();
  readonly randomChoices = new RandomChoices();
  /** For the path of each result of a fake, in how many executions its methods have been observed. */
  readonly observations = new Map<string, number>();
  /** Whether a task has made a request, and whether one has started a timer that fired. */
  hasRequests = false;
  hasTimers = false;
  /** Whether any execution has come to a regular end, where `atEnd` is evaluated. */
  hasReachedEnd = false;
  /** Whether any execution on a network has had short waits. */
  hasShortWaits = false;
  /** Whether any execution without a network has drawn two random ids. */
  hasTwoIds = false;

  constructor(intentions: Intentions, fields = new KnownFields()) {
    this.outcomes = new TaskOutcomes(intentions);
    this.fields = fields;
  }

  /** Of the findings with one key, the first that voids a pass is kept, or else the first. */
  report(findings: readonly Finding[]): void {
    for (const item of findings) {
      const known = this.findings.get(findingKey(item));
      if (!known || (item.voidsPass && !known.voidsPass)) this.findings.set(findingKey(item), item);
    }
  }
}

export const intentionsOf = (
  { properties, unchecked = [], accept }: Configuration,
  { taskNames }: CheckSession,
): Intentions => ({
  tasks: taskNames,
  accept,
  isSerial: [...properties, ...unchecked].some(({ serial }) => serial),
});

/** A string that changes whenever an execution adds to the evidence, to that of the network, or to what this process has read. */
export const summaryOf = (evidence: ExecutionEvidence, network?: NetworkSession): string =>
  JSON.stringify(
    {
      search: { ...evidence },
      network: network?.evidence,
      inputs: inputDigests(),
      secrets: [placeholders(), countPieces()],
      files: countFileAccesses(),
    },
    visibly,
  );

/** JSON would write all of these as `{}`. */
function visibly(name: string, value: unknown): unknown {
  if (value instanceof Set || value instanceof Map) return [...value];
  if (!isObject(value) || Array.isArray(value) || isPlain(value)) return value;
  throw new InternalError(`the evidence ${name} may have private fields, so it needs toJSON`);
}
