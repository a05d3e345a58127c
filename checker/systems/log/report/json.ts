import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { findClosestMatch } from '../closest-match.ts';
import type { DifferenceGroup } from '../statistics.ts';
import type { LogDifference } from '../trace-validator.ts';
import type { ValidatedLog } from '../validate-log.ts';
import { describeDifference, TITLES } from './difference.ts';
import { isValidLog, notExercised } from './report.ts';

/**
 * The result of trace validation as the object that `holds log --format json` prints. Its keys are part of the command's public interface.
 */
export function logResultToJson(log: ValidatedLog): object {
  const { configuration, result, monitor, source } = log;
  const [first] = result.differences;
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
    first: first && serializeDifference(log, first),
    steps: result.tallies.map(({ name, steps, matched }) => ({ name, steps, explained: matched })),
    differences: result.differenceGroups.map((group) => serializeGroup(log, group)),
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
    notes: source.notes,
  };
}

const serializeGroup = (
  log: ValidatedLog,
  { name, count, first }: DifferenceGroup<LogDifference>,
) => ({ step: name, count, ...serializeDifference(log, first) });

function serializeDifference(
  { protocol, source }: ValidatedLog,
  difference: LogDifference,
): object {
  const { processIndex, line, part, text, enabledActions } = difference;
  return {
    place: source.locationOf(line),
    process: String(protocol.processes[processIndex]!.id),
    what: TITLES[part],
    fields: findClosestMatch(difference, part).fields?.map(({ path, trace, model }) => ({
      field: path,
      log: trace,
      model,
    })),
    text: describeDifference(difference),
    possibleActions: enabledActions,
    line: text,
  };
}
