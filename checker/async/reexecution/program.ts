/** The input of the executor for real servers and live fakes: the tasks, their world and the settings. */

import type { TaskSettings } from '../tasks/settings.ts';

/** Servers and live fakes, by name. */
export type WorldMembers = Readonly<Record<string, object>>;

/** The code of a task. It receives the clients of the fakes. */
export type LiveTaskCode = (clients: object) => unknown;

/** An `inEveryOrder` model that is checked by running it again for each schedule. */
export interface LiveProgram {
  /** Is called for each execution. */
  readonly world: () => unknown;
  readonly tasks: ReadonlyMap<string, LiveTaskCode>;
  /** Imported objects whose calls go to the fake of the same name. */
  readonly replaces: Readonly<Record<string, object | undefined>>;
  readonly settings: TaskSettings;
}
