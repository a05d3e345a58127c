/** Chooses the advice for an unfinished search: changes whose trial found a violation, or finished without losing behaviour. */

import { CODES } from '../../../language/findings/codes.ts';
import { faultSettingsOf } from '../../../language/spec/faults.ts';
import { chooseSearch } from '../../check.ts';
import { areMessagesLargest } from '../../engine/state-parts.ts';
import { ANY_NETWORK, type Change, only, plansFor } from './changes.ts';
import { climb } from './climb.ts';
import { behaviourOf, isFinished, type Trial, Trials, type UnfinishedSearch } from './trials.ts';

/** The first round is short, so that every plan gets its turn even if there is little time. */
const ROUNDS = [
  { states: 10_000, share: 1 / 6 },
  { states: 100_000, share: 1 / 6 },
  { states: 1_000_000, share: 1 / 2 },
];

/** The findings of the trials. Each trial is the one of its kind that is closest to the spec. */
export interface Remedies {
  readonly wereTried: boolean;
  /** A trial that found a violation; a bug, if any is one. */
  readonly failure: Trial | undefined;
  /** A trial that finished. There is none if it would hide a known bug: that of `failure`, or of a variant. */
  readonly pass: Trial | undefined;
  /** Present if messages are the largest parts of the state, and nothing shows that the spec rules out `network=any`. */
  readonly anyNetwork: { readonly trial: Trial | undefined } | undefined;
}

/** @param runsTrials whether there is time for trials. Without it, only the search itself is evidence */
export async function findRemedies(
  search: UnfinishedSearch,
  runsTrials: boolean,
  signal: AbortSignal,
): Promise<Remedies> {
  const trials = new Trials(search, signal);
  const suitsAnyNetwork =
    areMessagesLargest(search.result.parts) && allowsAnyNetwork(search, trials);
  if (runsTrials) await tryPlans(search, trials, suitsAnyNetwork);
  const trial = trials.all.find(({ changes }) => changes.includes(ANY_NETWORK));
  const anyNetwork = suitsAnyNetwork && !trials.hasRejected(ANY_NETWORK) ? { trial } : undefined;
  return { wereTried: runsTrials, ...bestOf(trials.all, search), anyNetwork };
}

function allowsAnyNetwork({ result }: UnfinishedSearch, trials: Trials): boolean {
  const scope = trials.configure([ANY_NETWORK]);
  if (scope === undefined) return false;
  const { name, whyUndecidable } = chooseSearch(scope);
  return name !== result.kind && !scope.properties.some((property) => whyUndecidable?.(property));
}

/** Each round tries the plans until one yields a pass, and the next repeats that with larger trials. */
async function tryPlans(search: UnfinishedSearch, trials: Trials, suitsAnyNetwork: boolean) {
  // A pass with any network keeps every size, so it is the best remedy.
  const first = suitsAnyNetwork ? [only(ANY_NETWORK)] : [];
  const plans = [...first, ...plansFor(search.spec, search.scope)];
  for (const round of ROUNDS) {
    const runner = {
      isValid: (changes: readonly Change[]) => !trials.isOver && !!trials.configure(changes),
      run: async (changes: readonly Change[]) =>
        trials.isOver ? undefined : trials.run(changes, round),
    };
    for (const plan of plans) {
      // Smaller searches go deeper, and so reveal the parts that grow slowly.
      const parts = [...trials.all, search].flatMap(({ result }) => result.parts ?? []);
      const ended = await climb(plan(parts), runner);
      if (ended.some((trial) => isRemedy(trial, search))) break;
    }
    // An edit is needless if the trial without it is as good, and that trial then ranks higher.
    for (const kind of ['failure', 'pass'] as const) {
      const best = () => bestOf(trials.all, search)[kind]?.changes ?? [];
      for (const edit of editsOf(best()))
        await trials.run(
          best().filter((change) => change !== edit),
          round,
        );
    }
    if (trials.isOver) return;
  }
}

function bestOf(trials: readonly Trial[], search: UnfinishedSearch) {
  const isUndecided = ({ result }: Trial) => Number(result.outcome === 'inconclusive');
  const keepsSizes = ({ changes }: Trial) => Number(changes.includes(ANY_NETWORK));
  const ranked = trials.toSorted(
    (a, b) =>
      isUndecided(a) - isUndecided(b) ||
      keepsSizes(b) - keepsSizes(a) ||
      editsOf(a.changes).length - editsOf(b.changes).length ||
      b.result.states - a.result.states,
  );
  const bug = ranked.find(({ violation }) => violation?.isBug);
  return {
    failure: bug ?? ranked.find(({ violation }) => violation),
    pass: bug ? undefined : ranked.find((trial) => isRemedy(trial, search)),
  };
}

const editsOf = (changes: readonly Change[]) => changes.filter(({ edit }) => edit);

/** Whether a trial has finished, and still does everything that the unfinished search did. */
function isRemedy(trial: Trial, { result: search, scope }: UnfinishedSearch): boolean {
  const { changes, result } = trial;
  if (!isFinished(trial) || search.variant !== undefined) return false;
  // A single writer or value has no conflicts, even if it takes every action.
  const faults: readonly string[] = faultSettingsOf(scope);
  if (changes.some(({ name, value }) => Number(value) < 2 && !faults.includes(name))) return false;
  if (result.findings?.some(({ code }) => CODES[code].severity === 'untested')) return false;
  // Another scope may be responsible for the witnesses that this one has not reached.
  if (!scope.isOneOfSeveral && result.properties.some(({ status }) => status === 'unreachable'))
    return false;
  const kept = behaviourOf(result);
  // A change to network=any loses nothing, although its faults are not steps.
  return result.kind !== search.kind || behaviourOf(search).every((name) => kept.includes(name));
}
