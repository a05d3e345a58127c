/** Fakes with sessions and transactions, for the tests of calls that are in flight at a fault. */

import { check } from '../../../checker/commands/library/check.ts';
import { caller, inEveryOrder, invariant, onCrash, spec } from '../../../checker/index.ts';

export const RESTART = { crash: 1, restart: 1 };

export class Log {
  records: string[] = [];

  async count() {
    return this.records.length;
  }
  async append(record: string) {
    this.records.push(record);
  }
  async appendOnce(record: string) {
    if (!this.records.includes(record)) this.records.push(record);
  }
  async transaction(work: (writes: string[]) => Promise<unknown>) {
    const writes: string[] = [];
    await work(writes);
    for (const record of writes) await this.append(record);
  }
}

/** A lock that belongs to a session, and a log that is written in the same session. */
export class Session extends Log {
  owner = '';

  async tryLock() {
    this.owner ||= caller();
    return this.owner === caller();
  }
  [onCrash](task: string) {
    if (this.owner === task) this.owner = '';
  }
}

export type Calls<Fake> = Omit<Fake, 'records' | 'owner' | typeof onCrash>;
export type World = {
  log: Calls<Log>;
  session: Calls<Session>;
  db: { log: Calls<Log>; session: Calls<Session> };
};
export type Code = (world: World) => Promise<unknown>;
export type Records = { readonly records: readonly string[] };
export type View = { log: Records; session: Records; db: { log: Records; session: Records } };

export const createWorld = () => ({
  log: new Log(),
  session: new Session(),
  db: { log: new Log(), session: new Session() },
});

export const atMostOnce = ({ log, session, db }: View) =>
  [log, session, db.log, db.session].flatMap(({ records }) => records).length <= 1;

export const appendIfEmpty = async (log: Calls<Log>) =>
  (await log.count()) === 0 && log.append('x');

/** The steps of the counterexample, or the outcome if there is none. */
export const resultWith =
  (form: string) =>
  async (tasks: { a: Code; b?: Code }, set: object, holds = atMostOnce) => {
    const { a, b = async () => {} } = tasks;
    const definition = { name: form, tasks: { a, b } };
    const about = 'calls in flight';
    const { outcome, counterexample } = await check(
      form === 'live'
        ? spec(inEveryOrder({ ...definition, world: createWorld }), {
            about,
            properties: [invariant('once', holds)],
          })
        : spec(inEveryOrder({ ...definition, world: createWorld() }), {
            about,
            properties: [invariant('once', holds)],
          }),
      { set: { ...set } },
    );
    return counterexample?.text.replaceAll(/\s+/g, ' ') ?? outcome;
  };
