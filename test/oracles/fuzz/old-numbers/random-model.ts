/** Random protocols as plain data, with draws, old terms, timers and a crash, and questions about them. Nothing here uses the checker. */

/** A rule reads three registers: the node's term, an older term that it has saved, and the term of the message. */
export type Register = 0 | 1 | 2;

export interface Effect {
  readonly phase: number;
  /** The node's term becomes the maximum of itself and this. */
  readonly raise: { readonly from: Register; readonly plus: number };
  readonly save: Register;
  /** Sends a token with a term to another node: the token that has arrived, or on a timeout the node's own. */
  readonly send: { readonly to: number; readonly term: Register } | undefined;
  /** Starts the timer, with a duration that is drawn from 1 to this. 0 leaves it alone. */
  readonly maxTicks: number;
}

export interface Rule {
  /** Compares `left + plus` with `right`. */
  readonly guard:
    | {
        readonly left: Register;
        readonly plus: number;
        readonly test: '<' | '>=' | '===';
        readonly right: Register;
      }
    | undefined;
  readonly effects: readonly Effect[];
  /** Whether chance picks the effect, rather than the scheduler. */
  readonly isDrawn: boolean;
}

export type Cause = 'work' | 'timer alarm' | 'deliver';

export interface Model {
  /** For each node, cause and phase, the rules. The first whose guard holds applies. */
  readonly nodes: readonly Readonly<Record<Cause, readonly (readonly Rule[])[]>>[];
  readonly synchronous: boolean;
  readonly faults: { readonly crash: number; readonly restart: number };
  readonly spread: number;
}

export const KINDS = ['eventually', 'leadsTo', 'alwaysEventually', 'eventuallyAlways'] as const;

export interface Question {
  readonly kind: (typeof KINDS)[number];
  /** Truth tables by the phases of all nodes: see `codeOf`. */
  readonly trigger: readonly boolean[];
  readonly goal: readonly boolean[];
  readonly fairness: Readonly<Record<string, 'weak' | 'strong' | undefined>>;
  readonly isAlmostSure: boolean;
}

const PHASES = 2;
const NODES = 2;

export const codeOf = (phases: readonly number[]): number =>
  phases.reduce((code, phase) => PHASES * code + phase, 0);

/** Returns an integer from 0 up to, and excluding, the limit. */
export type Random = (limit: number) => number;

const times = <Item>(length: number, make: (index: number) => Item): readonly Item[] =>
  Array.from({ length }, (_, index) => make(index));

const pick = <const Items extends readonly unknown[]>(
  random: Random,
  ...items: Items
): Items[number] => items[random(items.length)];

export function randomModel(random: Random): Model {
  const synchronous = random(3) > 0;
  return {
    nodes: times(NODES, (node) => randomNode(random, node, synchronous)),
    synchronous,
    faults: { crash: 1, restart: pick(random, 0, 0, 0, 1) },
    spread: pick(random, 2, 3, 3),
  };
}

function randomNode(random: Random, node: number, synchronous: boolean): Model['nodes'][number] {
  const save = pick(random, 0, 0, 1, 1, undefined);
  const rises = node === 0 || random(3) === 0;
  const effect = (cause: Cause, phase: number): Effect => {
    // A tick empties a synchronous network, so no token is in flight twice.
    const maySend = cause === 'deliver' || (cause === 'timer alarm' && synchronous);
    return {
      phase,
      raise: { from: pick(random, 0, 2, 2), plus: rises ? pick(random, 0, 0, 1, 1, 1, 2) : 0 },
      save: save ?? pick(random, 0, 1, 2),
      send:
        maySend && random(2) === 0
          ? { to: (node + 1) % NODES, term: pick(random, 0, 0, 1, 2) }
          : undefined,
      maxTicks: cause === 'timer alarm' ? pick(random, 1, 1, 2) : pick(random, 0, 0, 0, 0, 2),
    };
  };
  const rule = (cause: Cause, isGuarded: boolean): Rule => ({
    guard: isGuarded
      ? {
          left: pick(random, 0, 1, 1, 2),
          plus: pick(random, 0, 0, 1, 2, 3, 4),
          test: pick(random, '<', '<', '>=', '==='),
          right: pick(random, 0, 2),
        }
      : undefined,
    effects: pick(random, [0], [1], [0, 1], [1, 0]).map((phase) => effect(cause, phase)),
    isDrawn: random(4) > 0,
  });
  const handler = (cause: Cause) =>
    times(PHASES, () => [rule(cause, random(3) === 0), rule(cause, false)]);
  return {
    work: times(PHASES, () => times(pick(random, 0, 0, 0, 1), () => rule('work', random(2) === 0))),
    'timer alarm': handler('timer alarm'),
    deliver: handler('deliver'),
  };
}

export function randomQuestion(random: Random, kind: Question['kind']): Question {
  const strength = () => pick(random, undefined, 'weak', 'weak', 'weak', 'weak', 'strong');
  return {
    kind,
    trigger: times(PHASES ** NODES, () => random(2) === 0),
    // Either node can change whether their phases differ, even after the other has crashed.
    goal:
      random(2) === 0
        ? [false, true, true, false]
        : times(PHASES ** NODES, (code) => (code > 0 || kind !== 'eventually') && random(3) > 0),
    fairness: { work: strength(), deliver: strength(), 'timer alarm': 'weak', tick: 'weak' },
    isAlmostSure: random(3) > 0,
  };
}
