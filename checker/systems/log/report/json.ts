import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { findClosestMatch } from '../closest-match.ts';
import type { MismatchGroup } from '../statistics.ts';
import type { LogMismatch } from '../trace-validator.ts';
import type { ValidatedLog } from '../validate-log.ts';
import { describeMismatch, TITLES } from './mismatch.ts';
import { isValidLog, notExercised, orderNotes } from './report.ts';
import { uncheckedParts } from './unchecked.ts';

/**
 * The result of trace validation as the object that `holds log --format json` prints. Its keys are part of the command's public interface.
 */
export function logResultToJson(log: ValidatedLog): object {
  const { configuration, result, monitor, source } = log;
  const [first] = result.mismatches;
  return {
    spec: configuration.spec,
    parameters: configuration.parameters,
    outcome: first ? 'differs' : isValidLog(log) ? 'explained' : 'violated',
    lines: result.lines,
    explained: result.matched,
    skipped: result.skipped,
    notCompared: result.notCompared,
    neverReceived: result.neverReceived,
    isUnclear: result.isAmbiguous,
    first: first && serializeMismatch(log, first),
    steps: result.stepCounts.map(({ name, steps, matched }) => ({
      name,
      steps,
      explained: matched,
    })),
    differences: result.mismatchGroups.map((group) => serializeGroup(log, group)),
    properties: configuration.properties.map(({ name, kind }) => {
      const propertyResult = monitor.results.get(name);
      const status = isWitness(kind) ? ['reached', 'not reached'] : ['violated', 'holds'];
      if (propertyResult === undefined) return { name, kind, status: status[1] };
      if ('unchecked' in propertyResult)
        return { name, kind, status: 'not judged', reason: propertyResult.unchecked };
      const { line, reason } = propertyResult;
      return { name, kind, status: status[0], place: source.locationOf(line), reason };
    }),
    judgedStates: monitor.checkedChanges,
    // After a mismatch, they may be in the lines that were not checked.
    notInThisLog: first ? undefined : notExercised(log),
    unchecked: uncheckedParts(log),
    notes: [...source.notes, ...orderNotes(log)],
  };
}

const serializeGroup = (log: ValidatedLog, { name, count, first }: MismatchGroup<LogMismatch>) => ({
  step: name,
  count,
  ...serializeMismatch(log, first),
});

function serializeMismatch({ protocol, source }: ValidatedLog, mismatch: LogMismatch): object {
  const { processIndex, line, kind, text, enabledActions } = mismatch;
  return {
    place: source.locationOf(line),
    process: String(protocol.processes[processIndex]!.id),
    what: TITLES[kind],
    fields: findClosestMatch(mismatch, kind).fields?.map(({ path, trace, model }) => ({
      field: path,
      log: trace,
      model,
    })),
    text: describeMismatch(mismatch),
    possibleActions: enabledActions,
    line: text,
  };
}
