/**
 * The fixed portfolio of searches that `--strategy guided` runs in successive rounds: breadth-first searches, random walks, walks that
 * follow causal chains, and heuristic searches that expand the rarest states first. The hunts of a plain check use the last two.
 * After changing the rounds of `--strategy guided`, raise `PORTFOLIO_REVISION` in `output/report/revisions.ts`.
 */

import { sumOf } from '../../language/collections.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import { hasEventLoop } from '../../language/model/mutable/pure-role.ts';
import { randomNumbers } from '../../language/values/random-numbers.ts';
import type { SearchEffort, SearchOptions } from '../engine/result.ts';
import type { Episode, Heuristic, PartialRound, StrategyName } from '../engine/strategies.ts';

/** One of the independent searches that make up a guided search. */
interface RoundPlan {
  readonly strategy: StrategyName;
  /** Absent for a breadth-first search. */
  readonly round?: PartialRound;
  /** The number of states after which it ends. Random walks end after this many steps. */
  readonly states: number;
  /** The length at which it cuts executions, unless the user has set one. */
  readonly depth?: number;
}

/**
 * Looks for replicas that disagree in a new way, mostly in executions that deliver their messages promptly. In a heuristic, `features` are
 * the abstractions of a state whose rarity counts (`fields` compares a field across processes), the `per…` fields are costs, and `dive` is
 * the number of greedy steps from each chosen state.
 */
const DISAGREEMENTS: Heuristic = {
  features: ['processes', 'fields'],
  perInput: 4,
  perFault: 8,
  perMessage: 3,
  dive: 6,
};

/** Looks for processes that act on an outdated view of the others, by delaying one random process in each dive (`isolates`). */
const STALE_KNOWLEDGE: Heuristic = { ...DISAGREEMENTS, perFault: 6, dive: 15, isolates: true };

/** Looks for processes that have forgotten something in a crash. */
const RESTARTS: Heuristic = { ...DISAGREEMENTS, perInput: 3, perMessage: 2, favoursCrashes: true };

/** Works through the combinations of two local states, however long their messages are delayed. */
const COMBINATIONS: Heuristic = {
  features: ['processes', 'pairs'],
  perInput: 1,
  perFault: 4,
  perMessage: 0,
  dive: 3,
};

/**
 * An episode is a search with one heuristic, and different heuristics find different bugs. An episode that first meets a rare feature in a
 * dead end is slow to try it again, so repeating a heuristic helps, too. `npm run bench -- --only deep` measures the effect of a change.
 */
const EPISODES: readonly Episode[] = [
  { heuristic: STALE_KNOWLEDGE, states: 180_000 },
  { heuristic: DISAGREEMENTS, states: 200_000 },
  { heuristic: COMBINATIONS, states: 240_000 },
  { heuristic: RESTARTS, states: 200_000 },
  { heuristic: STALE_KNOWLEDGE, states: 180_000 },
  { heuristic: DISAGREEMENTS, states: 200_000 },
];

const RANDOM_STEPS = 3_000;

/**
 * Users' variants declare a seed and a state limit with which the other rounds find their bug. So these rounds neither count towards that
 * limit nor change the seeds of the others.
 */
const CHAINS = { strategy: 'random', states: 4_000_000 } as const;

/** In the first cycle, a model whose chains are short soon moves on to the episodes. */
const FIRST_CHAINS = { effort: 800_000, trialEffort: 16_000 };
const CHAIN_EFFORT = 200_000;

/** Successive cycles enlarge their episodes by these factors, in turn. */
const GROWTH_FACTORS = [1, 2, 3, 6] as const;

/** The first round finishes small models and finds shortest counterexamples of shallow bugs. */
const FIRST_ROUND: RoundPlan = { strategy: 'bfs', states: 1_000 };

/** Cycles 2, 4, 8 and so on end with a breadth-first search of this many states per cycle, so that every finite model is finished. */
const EXHAUSTIVE_STATES = 1_000_000;

/**
 * With an event loop, each step replays all earlier steps of its process. A long execution would take quadratic time, and a full episode minutes,
 * so that the other heuristics would never get their turn.
 */
const EVENT_LOOP = { depth: 40, scale: 1 / 64 };

const sizesFor = (model?: ModelInstance) =>
  model && hasEventLoop(model) ? EVENT_LOOP : { scale: 1 };

function* roundPlans(model: ModelInstance | undefined): Generator<RoundPlan, never, void> {
  const { scale, ...limit } = sizesFor(model);
  yield FIRST_ROUND;
  for (let cycle = 1; ; cycle++) {
    const growth = GROWTH_FACTORS[(cycle - 1) % GROWTH_FACTORS.length]!;
    const steps = Math.ceil(RANDOM_STEPS * growth * scale);
    yield { strategy: 'random', round: { kind: 'walks' }, states: steps, ...limit };
    const trial = cycle === 1 ? { trialEffort: FIRST_CHAINS.trialEffort * scale } : {};
    const effort = cycle === 1 ? FIRST_CHAINS.effort : CHAIN_EFFORT * growth;
    yield { ...CHAINS, round: { kind: 'chains', ...trial, maxEffort: effort * scale }, ...limit };
    for (const round of rarestFirst(growth, scale)) yield { ...round, ...limit };
    if (cycle > 1 && Number.isInteger(Math.log2(cycle)))
      yield { strategy: 'bfs', states: EXHAUSTIVE_STATES * cycle * scale };
  }
}

/** Divides enlarged episodes among rounds, so that every round needs about the same memory. */
function* rarestFirst(
  growth: number,
  scale: number,
  all = EPISODES,
): Generator<RoundPlan & { readonly round: PartialRound }, void, void> {
  const remaining = all.map(({ heuristic, states }) => ({
    heuristic,
    states: Math.ceil(states * growth * scale),
  }));
  while (remaining.length > 0) {
    const episodes = remaining.splice(0, Math.ceil(all.length / growth));
    const states = sumOf(episodes, (episode) => episode.states);
    yield { strategy: 'guided', round: { kind: 'episodes', episodes }, states };
  }
}

export function roundAt(index: number, model?: ModelInstance): RoundPlan {
  const rounds = roundPlans(model);
  for (let skipped = 0; skipped < index; skipped++) rounds.next();
  return rounds.next().value;
}

/** The options with which the engine runs one round of a guided search. */
export function optionsOfRound(
  options: SearchOptions,
  round: number,
  model?: ModelInstance,
): SearchOptions {
  const rounds = roundPlans(model);
  const earlier = Array.from({ length: round }, () => rounds.next().value);
  const seed = seedOf(options.seed, earlier.filter((plan) => plan.round?.kind !== 'chains').length);
  return optionsOfPlan({ ...options, seed }, rounds.next().value);
}

/** The effort of the rounds in the first hunts. The last entry applies to all later hunts too, which bounds their memory. */
const HUNT_EFFORTS = [
  { chains: 4_000, episodes: 3_000 },
  { chains: 48_000, episodes: 24_000 },
  { chains: 400_000, episodes: 250_000 },
];

/** A search that more than doubles with each depth stays shallow and is unlikely to finish, so its hunts come this many times as early. */
const EXPLOSION_FACTOR = 6;

/** A search whose frontier is below this share of its states will probably finish, and gets deep by itself. */
const SLOW_GROWTH = 1 / 8;
/** The share of such a search's effort that its hunts may add. Their effort takes about three times as long, because their tables start empty. */
const HUNT_SHARE = 1 / 16;

/** The unit of effort in which hunts are scheduled. Only tests change it, so that tiny models get a hunt. */
export const huntSchedule = { interval: 60_000 };

const effortsOf = (hunt: number) => HUNT_EFFORTS[Math.min(hunt, HUNT_EFFORTS.length - 1)]!;

/** Hunts begin after some seconds, and the gaps between them grow, so that both short and very long searches pay little. */
export function isHuntDue(hunt: number, { effort = 0, states, frontier }: SearchEffort): boolean {
  const factor = frontier > states / 2 ? EXPLOSION_FACTOR : 1;
  if (factor * effort < huntSchedule.interval * (hunt + 2) ** 2) return false;
  const hunts = Array.from({ length: hunt + 1 }, (_, index) => effortsOf(index));
  const cost = sumOf(hunts, ({ chains, episodes }) => chains + episodes);
  return frontier > SLOW_GROWTH * states || cost <= HUNT_SHARE * effort;
}

/** The options of the rounds for which a breadth-first search pauses. Each hunt begins its episodes with another heuristic. */
export function roundsOfHunt(
  options: SearchOptions,
  hunt: number,
  model: ModelInstance,
): readonly SearchOptions[] {
  const { scale, ...limit } = sizesFor(model);
  const efforts = effortsOf(hunt);
  const rotated = EPISODES.map((_, index) => EPISODES[(hunt + index) % EPISODES.length]!);
  const seed = seedOf(options.seed, hunt);
  const plans: readonly RoundPlan[] = [
    { ...CHAINS, round: { kind: 'chains', maxEffort: efforts.chains } },
    ...Array.from(rarestFirst(1, scale, rotated), (plan) => ({
      ...plan,
      round: { ...plan.round, maxEffort: efforts.episodes },
    })),
  ];
  return plans.map((plan) => optionsOfPlan({ ...options, seed }, { ...plan, ...limit }));
}

function optionsOfPlan(
  options: SearchOptions,
  { states, depth, strategy, round }: RoundPlan,
): SearchOptions {
  const { limits } = options;
  return {
    ...options,
    strategy,
    round,
    limits: {
      ...(depth && { depth }),
      ...limits,
      states: Math.min(states, limits.states ?? Infinity),
    },
  };
}

function seedOf(seed: number, round: number): number {
  const random = randomNumbers(seed);
  for (let skipped = 0; skipped < round; skipped++) random(1);
  return random(2 ** 32);
}
