import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { closestTo } from '../../log/closest.ts';
import type { Compared } from '../../log/compare.ts';
import type { Difference } from '../../log/explain.ts';
import type { Finding } from '../../log/score.ts';
import { comparison, TITLES } from './difference.ts';
import { isRun, missing } from './report.ts';

/** The result of trace validation as the object that `holds log --format json` prints, with all differences. */
export function logJson(compared: Compared): object {
  const { configuration, explanation, judged, source } = compared;
  const { lines, explained, skipped, left, lost, isUnclear, tallies, findings } = explanation;
  const [first] = explanation.differences;
  return {
    spec: configuration.spec,
    parameters: configuration.parameters,
    outcome: first ? 'differs' : isRun(compared) ? 'explained' : 'violated',
    lines,
    explained,
    skipped,
    notCompared: left,
    neverReceived: lost,
    isUnclear,
    first: first && differenceForm(compared, first),
    steps: tallies,
    differences: findings.map((one) => findingForm(compared, one)),
    properties: configuration.properties.map(({ name, kind }) => {
      const found = judged.findings.get(name);
      const status = isWitness(kind) ? ['reached', 'not reached'] : ['violated', 'holds'];
      if (found === undefined) return { name, kind, status: status[1] };
      return 'line' in found
        ? { name, kind, status: status[0], place: source.placeOf(found.line), reason: found.reason }
        : { name, kind, status: 'not judged', reason: found.unchecked };
    }),
    judgedStates: judged.judged,
    // After a difference, they may be in the lines that were not checked.
    notInThisLog: first ? undefined : missing(compared),
    notes: source.notes,
  };
}

const findingForm = (compared: Compared, { name, count, first }: Finding<Difference>) => ({
  step: name,
  count,
  ...differenceForm(compared, first),
});

function differenceForm({ protocol, source }: Compared, difference: Difference): object {
  const { at, line, part, text, possible } = difference;
  return {
    place: source.placeOf(line),
    process: String(protocol.processes[at]!.id),
    what: TITLES[part],
    fields: closestTo(difference, part).places?.map(({ path: place, trace, model }) => ({
      field: place,
      log: trace,
      model,
    })),
    text: comparison(difference),
    possibleActions: possible,
    line: text,
  };
}
