/**
 * Records all that decides the state of code with live fakes: the order in which calls take effect, responses arrive, timers fire and
 * anything else happens, and the time wherever the code has used it. Two schedules with the same history have run the same code in the
 * same order, so they agree even in memory that Holds cannot see. They differ only in how their steps divide the events, and in their cost.
 */

/** The fields of a `NamedStep` that say whether it is an event. */
type StepParts = Partial<
  Readonly<Record<'key' | 'request' | 'response' | 'wait' | 'extreme', unknown>>
>;

/** All that decides which executions can follow a point of an execution. */
export interface BranchPoint {
  /** A digest of the history, and of the scheduler's own state. */
  readonly state: string;
  /** The task or request that is running. */
  readonly current: string | undefined;
  /** How much is left of each budget whose use the history does not show. */
  readonly left: readonly number[];
}

export class History {
  #text = '';
  #time = 0;
  #isInStep = false;

  /** @param id the position of the call among the pending ones, or the id of the timer */
  add(event: 'effect' | 'response' | 'timer', id: number): void {
    this.#text += `\n${event} ${id}`;
  }

  /** Call it whenever the clock is used. A reading by a property must not look like one in the event before it. */
  noteTime(time: number): void {
    if (time !== this.#time) this.#text += `\n${this.#isInStep ? 'at' : 'seen at'} ${time}`;
    this.#time = time;
  }

  /** Calls and responses add their own events, and a wait shows only in what it leads to. Any other step is an event by its name. */
  beginStep({ key, request, response, wait, extreme }: StepParts): void {
    if (extreme || !(request || response || wait)) this.#text += `\nstep ${key}`;
    this.#isInStep = true;
  }

  endStep(): void {
    this.#isInStep = false;
  }

  /** A search keeps many points, so each has only a digest. @param rest the state that the events do not determine */
  digestWith(rest: unknown): string {
    const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
    return hash.update(JSON.stringify(rest) + this.#text).digest('base64');
  }
}
