/** Draws small timed protocols as tables, with a latency and faults. Nothing here uses the checker. */

import type { Question, Random } from '../old-numbers/random-model.ts';

export type Kind = 'ping' | 'pong';
export type Cause = 'work' | 'alarm' | Kind;

export interface Local {
  readonly phase: number;
  readonly mark: number;
}

export interface Effect {
  readonly next: Local;
  readonly sends: readonly { readonly to: number; readonly kind: Kind }[];
  /** The durations among which the timer's is drawn. With none, the timer is left alone. */
  readonly durations: readonly number[];
}

/** Either chance or the scheduler chooses among the effects. */
export interface Reaction {
  readonly effects: readonly Effect[];
  readonly isDrawn: boolean;
}

export type Faults = Readonly<Record<string, number>>;

export interface Protocol {
  /** For each node its first step, and its reaction to each cause in each phase. */
  readonly nodes: readonly {
    readonly first: Effect;
    readonly on: Readonly<Record<Cause, readonly Reaction[]>>;
  }[];
  readonly min: number;
  readonly max: number;
  readonly isFifo: boolean;
  readonly capacity: number;
  readonly isOneWay: boolean;
  readonly drift: number;
  readonly faults: Faults;
}

const PHASES = 3;

/** Every fault that can be combined with a latency. `drift` stands for the setting. */
export const FAULT_SETS: readonly Faults[] = [
  {},
  { loss: 1 },
  { loss: Infinity },
  { duplication: 1 },
  { crash: 1 },
  { crash: 1, restart: 1 },
  { partition: 1 },
  { pause: 1 },
  { jump: 1 },
  { late: 2 },
  { late: Infinity },
  { byzantine: 1 },
  { crash: 1, restart: 1, tornWrite: 1 },
  { crash: 1, restart: 1, diskLoss: 1 },
  { drift: 1 },
  { late: 1, partition: 1 },
  { late: 1, crash: 1 },
  { pause: 1, partition: 1 },
  { duplication: 1, loss: 1 },
];

const times = <Item>(length: number, make: (index: number) => Item): readonly Item[] =>
  Array.from({ length }, (_, index) => make(index));

export const codeOf = (locals: readonly Local[]): number =>
  locals.reduce((code, { phase }) => PHASES * code + phase, 0);

export function randomProtocol(random: Random, { drift = 0, ...faults }: Faults): Protocol {
  const count = random(5) === 0 ? 3 : 2;
  const effect = (self: number, mayDraw: boolean): Effect => ({
    next: { phase: random(PHASES), mark: faults['tornWrite'] ? random(2) : 0 },
    sends: times([0, 0, 1, 1, 1, 2][random(6)]!, () => ({
      to: random(8) === 0 ? self : (self + 1 + random(count - 1)) % count,
      kind: random(3) === 0 ? 'pong' : 'ping',
    })),
    durations: [[], [], [1], [2], [3], [1, 2], [2, 3]][random(mayDraw ? 7 : 5)]!,
  });
  const reactions = (self: number, percent: number) =>
    times(PHASES, () => ({
      effects: times(random(100) < percent ? 1 + Number(random(3) === 0) : 0, () =>
        effect(self, true),
      ),
      isDrawn: random(4) > 0,
    }));
  const max = 1 + random(random(4) === 0 ? 3 : 2);
  const isFifo = random(2) === 0;
  return {
    nodes: times(count, (self) => ({
      first: { ...effect(self, false), next: { phase: 0, mark: 0 } },
      on: {
        work: reactions(self, 10),
        alarm: reactions(self, 80),
        ping: reactions(self, 70),
        pong: reactions(self, 50),
      },
    })),
    min: random(max + 1),
    max,
    isFifo,
    capacity: isFifo ? [1, 2, Infinity][random(3)]! : Infinity,
    isOneWay: random(2) === 0,
    drift,
    faults,
  };
}

const STEPS = ['work', 'timer alarm', 'deliver', 'discard', 'tick', 'heal', 'resume', 'restart'];

export function randomQuestion(random: Random, kind: Question['kind'], nodes: number): Question {
  const table = (percent: number) => times(PHASES ** nodes, () => random(100) < percent);
  const strengths = [undefined, 'weak', 'weak', 'weak', 'weak', 'strong', 'strong'] as const;
  return {
    kind,
    trigger: table(40),
    goal: table(kind === 'eventuallyAlways' ? 80 : 55).with(0, false),
    fairness: Object.fromEntries(STEPS.map((step) => [step, strengths[random(strengths.length)]])),
    isAlmostSure: random(2) === 0,
  };
}
