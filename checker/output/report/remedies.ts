/** Writes the paragraphs of a report about remedies. Each line after the first of a paragraph is code or a command to paste. */

import { settingName } from '../../language/former-names.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { isGrowing } from '../../search/engine/state-parts.ts';
import type { Remedies } from '../../search/other-sizes/remedies/find-remedies.ts';
import { isFinished, type Trial } from '../../search/other-sizes/remedies/trials.ts';
import { checkCommand } from './check-command.ts';
import { sizeText } from './outcome.ts';
import { livelockAdvice } from './verdict.ts';

const NO_REMEDY =
  'Short trials found no remedy that reveals a bug, or that lets the search decide every property with all its witnesses and actions. Even a finite model can have too many interleavings.';

/** @param isOnlySpec whether the command checks no other spec, which might reject the same settings */
export function describeRemedies(
  spec: Spec,
  search: CheckResult,
  { wereTried, failure, pass, anyNetwork }: Remedies,
  isOnlySpec: boolean,
): readonly string[] {
  const counter = search.parts?.find((part) => isGrowing(part) && part.accessor === '');
  const hasBug = failure?.violation?.isBug === true;
  const isLivenessOpen =
    search.properties.some(({ kind }) => isLiveness(kind)) &&
    !hasBug &&
    pass?.result.outcome !== 'holds';
  const hasFinishedAny = anyNetwork?.trial !== undefined && isFinished(anyNetwork.trial);
  return [
    ...(counter && isLivenessOpen ? [livelockAdvice(`${counter.name} grows forever`)] : []),
    ...(failure ? [describeFailure(spec, failure)] : []),
    ...(pass ? [describePass(spec, pass, isOnlySpec ? checkCommand : scopeCode)] : []),
    ...(wereTried && !failure && !pass ? [NO_REMEDY] : []),
    ...(anyNetwork && !hasBug && !(hasFinishedAny && pass)
      ? [describeAnyNetwork(spec, search, anyNetwork.trial)]
      : []),
  ];
}

function describeFailure(spec: Spec, trial: Trial): string {
  const { changes, violation } = trial;
  const settings = changes.map(({ name, value }) => `${settingName(spec, name)}=${value}`);
  const finding = `A trial with ${settings.join(', ')} violated "${violation?.property}".`;
  const meaning = violation?.isBug
    ? 'Its trace also replays without these changes, so this is a bug.'
    : 'Its trace does not replay without these changes, so the smaller model may simply be another design.';
  const how = changes.some(({ edit }) => edit) ? 'edit the spec temporarily' : 'run';
  const text = `${finding} ${meaning} To see the counterexample, ${how}:`;
  return [text, ...linesToPaste(spec, trial, checkCommand)].join('\n');
}

function describePass(spec: Spec, trial: Trial, format: SettingsFormat): string {
  const { changes, result } = trial;
  const instructions = [...new Set(changes.map(({ text }) => text))].join(' ');
  const text = `Remedy: ${instructions} A trial finished with ${sizeText(result)}.`;
  return [text, ...linesToPaste(spec, trial, format)].join('\n');
}

function describeAnyNetwork(spec: Spec, search: CheckResult, trial: Trial | undefined): string {
  const tried =
    trial === undefined
      ? 'It was not tried.'
      : `A short trial with it ${isFinished(trial) ? 'finished' : 'was stopped'} after ${sizeText(trial.result)}.`;
  const command = checkCommand(spec, { ...search, set: { ...search.set, network: 'any' } });
  return `Messages in flight are the largest parts of the state. If the protocol is meant to tolerate unlimited loss, duplication and reordering, network=any may take far fewer states. ${tried}\n${command}`;
}

type SettingsFormat = (spec: Spec, selection: Selection) => string;

function linesToPaste(spec: Spec, { changes, result }: Trial, format: SettingsFormat) {
  const edits = changes.flatMap(({ edit }) => edit ?? []);
  const bounds = edits.filter(({ isBound }) => isBound).map(({ code }) => `  ${code}`);
  const hasSettings = edits.length < changes.length;
  return [
    ...(bounds.length > 0 ? ['bounds: {', ...bounds, '},'] : []),
    ...edits.filter(({ isBound }) => !isBound).map(({ code }) => code),
    ...(hasSettings ? [format(spec, result)] : []),
  ];
}

const scopeCode: SettingsFormat = ({ scopes }, { scope = 'small', set }) =>
  `scopes: ${JSON.stringify({ ...scopes, [scope]: { ...scopes[scope], ...set } })},`;
