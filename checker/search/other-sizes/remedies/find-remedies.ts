/** Chooses the advice for an unfinished search: changes whose trial found a violation, or finished without losing behaviour. */

import { CODES } from '../../../language/findings/codes.ts';
import { chooseSearch } from '../../check.ts';
import { areMessagesLargest } from '../../engine/state-parts.ts';
import { ANY_NETWORK, type Change, only, plansFor } from './changes.ts';
import { climb, WITH_FAULTS, WITHOUT_FAULTS } from './climb.ts';
import {
  behaviourOf,
  isFinished,
  type Trial,
  type TrialRound,
  Trials,
  type UnfinishedSearch,
} from './trials.ts';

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
  const trial = trials.all.find(keepsSizes);
  const anyNetwork = suitsAnyNetwork && !trials.hasRejected(ANY_NETWORK) ? { trial } : undefined;
  return { wereTried: runsTrials, ...bestOf(trials.all, search), anyNetwork };
}

function allowsAnyNetwork({ result }: UnfinishedSearch, trials: Trials): boolean {
  const scope = trials.configure([ANY_NETWORK]);
  if (scope === undefined) return false;
  const { name, whyUndecidable } = chooseSearch(scope);
  return name !== result.kind && !scope.properties.some((property) => whyUndecidable?.(property));
}

/**
 * Each round tries the plans until one yields a remedy, and then looks for bugs at the larger sizes that fewer faults allow.
 * The next round repeats that with larger trials.
 */
async function tryPlans(search: UnfinishedSearch, trials: Trials, suitsAnyNetwork: boolean) {
  // A pass with any network keeps every size, so it is the best remedy.
  const first = suitsAnyNetwork ? [only(ANY_NETWORK)] : [];
  const plans = [...first, ...plansFor(search.spec, search.scope)];
  const phases = [
    { starts: WITH_FAULTS, isGoal: (trial: Trial) => isRemedy(trial, search) },
    { starts: WITHOUT_FAULTS, isGoal: isFinished },
  ];
  // A variant gets no remedy, so the search for its bug comes first.
  if (search.result.variant !== undefined) phases.reverse();
  for (const round of ROUNDS) {
    const runner = {
      isValid: (changes: readonly Change[]) => !trials.isOver && !!trials.configure(changes),
      run: async (changes: readonly Change[]) =>
        trials.isOver ? undefined : trials.run(changes, round),
    };
    for (const { starts, isGoal } of phases)
      for (const plan of plans) {
        // Smaller searches go deeper, and so reveal the parts that grow slowly.
        const parts = [...trials.all, search].flatMap(({ result }) => result.parts ?? []);
        if (await climb(plan(parts), starts, { ...runner, isGoal })) break;
      }
    await tryFewerEdits(search, trials, round);
    if (trials.isOver) return;
  }
}

/** An edit is needless if the trial without it is as good, and that trial then ranks higher. */
async function tryFewerEdits(search: UnfinishedSearch, trials: Trials, round: TrialRound) {
  for (const kind of ['failure', 'pass'] as const) {
    const best = () => bestOf(trials.all, search)[kind]?.changes ?? [];
    for (const edit of editsOf(best()))
      await trials.run(
        best().filter((change) => change !== edit),
        round,
      );
  }
}

function bestOf(trials: readonly Trial[], search: UnfinishedSearch) {
  const ranked = trials.toSorted(
    (a, b) =>
      Number(keepsSizes(b)) - Number(keepsSizes(a)) ||
      editsOf(a.changes).length - editsOf(b.changes).length ||
      behaviourOf(b.result).length - behaviourOf(a.result).length ||
      b.result.states - a.result.states,
  );
  const bug = ranked.find(({ violation }) => violation?.isBug);
  return {
    failure: bug ?? ranked.find(({ violation }) => violation),
    pass: bug ? undefined : ranked.find((trial) => isRemedy(trial, search)),
  };
}

const keepsSizes = ({ changes }: Trial) => changes.every((change) => change === ANY_NETWORK);

const editsOf = (changes: readonly Change[]) => changes.filter(({ edit }) => edit);

/** Whether a trial has decided every property, and still does everything that the unfinished search did. */
function isRemedy(trial: Trial, { result: search, scope }: UnfinishedSearch): boolean {
  const { changes, result } = trial;
  if (!isFinished(trial) || search.variant !== undefined) return false;
  if (changes.some(({ isTooLow }) => isTooLow)) return false;
  if (result.properties.some(({ status, isSkipped }) => status === 'undecided' && !isSkipped))
    return false;
  if (result.findings?.some(({ code }) => CODES[code].severity === 'untested')) return false;
  // Another scope may be responsible for the witnesses that this one has not reached.
  if (!scope.isOneOfSeveral && result.properties.some(({ status }) => status === 'unreachable'))
    return false;
  const kept = behaviourOf(result);
  // Under network=any, the faults of the network are not steps.
  const exists = (name: string) =>
    result.kind === search.kind ||
    [...result.actions, ...result.properties].some((one) => one.name === name);
  return behaviourOf(search).every((name) => kept.includes(name) || !exists(name));
}
