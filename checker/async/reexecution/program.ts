import { FAULTS } from '../snapshot/scheduler/state.ts';

/** Re-executed tasks may share memory, so a late response matters even to a task that waits for nothing else. */
export const LIVE_FAULTS = [...FAULTS, 'delay'] as const;
export type Fault = (typeof LIVE_FAULTS)[number];

/** The fault budgets, the preemption bound, and the most steps of one task. */
export type Settings = Readonly<Record<Fault | 'interruptions' | 'answers', number>>;

/** Servers and live fakes, by name. */
export type World = Readonly<Record<string, object>>;

/** The code of a task. It receives the clients of the fakes. */
export type Code = (clients: object) => unknown;

/** An `inEveryOrder` model that is checked by running it again for each schedule. */
export interface Program {
  /** Is called for each execution. */
  readonly world: () => unknown;
  readonly tasks: ReadonlyMap<string, Code>;
  /** Imported objects whose calls go to the fake of the same name. */
  readonly replaces: Readonly<Record<string, object | undefined>>;
  readonly settings: Settings;
}
