/**
 * Makes the timeouts of a PostgreSQL session follow virtual time. Holds adds twelve days (`SHIFT`) to each, so that none fires in real
 * time, while the server still tracks the value through transactions and savepoints. Holds then ends a wait itself when the original value
 * has passed.
 */

import type { Expiry } from '../contract.ts';
import type { WireResponse } from '../wire.ts';
import { cellsOf, parseMessages } from './messages.ts';

export const SHIFT = 2 ** 30;
const NAMES = [
  'lock_timeout',
  'statement_timeout',
  'idle_in_transaction_session_timeout',
  'idle_session_timeout',
] as const;
const UNITS: Readonly<Record<string, number>> = { s: 1e3, min: 6e4, h: 3.6e6, d: 8.64e7 };

/** After such a statement, the session may have other timeouts. */
const MAY_SET = /_timeout|\b(set_config|reset|discard)\b/;
/** Such a statement reads or sets a timeout itself, so Holds does not know which one applies. */
const MENTIONS_TIMEOUT = /\b(lock|statement)_timeout\b/;
/** Such a statement needs the real timeouts: it takes real time, or catches their error. */
const NEEDS_REAL = /\b(pg_sleep\w*|lock_not_available|55p03)\b/;

/** After such a request, an error undoes only what follows it. */
const AT_SAVEPOINT = /^(savepoint|rollback( \w+)? to) [^;]*$/;
/** After such a request, an error may return to another point than before. */
const MOVES_SAVEPOINT = /(^|; )(savepoint|release|commit|end|rollback|abort)\b/;

/** The timeout that will end a wait. */
export interface Timeout {
  /** Undefined if Holds cannot determine the timeout, or cannot imitate it. */
  readonly name: 'lock_timeout' | 'statement_timeout' | undefined;
  readonly wait: number;
  readonly due: number;
}

let statementCount = 0;

export class SessionTimeouts {
  /** Orders the statements by when they were sent, which unlike the order of a pool's connections is repeatable. */
  sendOrder = 0;
  /** The timeout of the statement that is waiting, if any. */
  activeTimeout: Timeout | undefined;
  readonly #run: (sql: string) => Promise<WireResponse | undefined>;
  /** In milliseconds, where 0 means none. */
  #values: Partial<Record<(typeof NAMES)[number], number>> = {};
  /** A session that has no timeouts and never mentions them is queried only once. */
  #mustQuery = true;
  #mayChange = false;
  #isShifted = false;
  #source = '';
  #sentAt = 0;
  #lock: string | undefined;
  /** The `idle_in_transaction_session_timeout` that an error would restore, and the longest one in this transaction. */
  #afterError = Infinity;
  #longest = Infinity;
  #isAtSavepoint = false;

  /** @param run sends a query that is invisible to the client */
  constructor(run: (sql: string) => Promise<WireResponse | undefined>) {
    this.#run = run;
  }

  /** When a real server would end the session if it stayed idle. @param status that of `PostgresCodec` */
  idleExpiry(since: number, status: string): Expiry {
    const name = status === 'I' ? 'idle_session_timeout' : 'idle_in_transaction_session_timeout';
    const wait = status === 'E' ? this.#afterError : this.#values[name] || Infinity;
    return { name, due: since + wait };
  }

  /**
   * A failed transaction cannot be queried, and has the settings of its last savepoint or of its start. Call this after `noteSent`. If it is
   * unclear which of those points is the last, the longest timeout counts, so that no session ends too early.
   */
  trackRollbacks(signature: string, status: string): void {
    const current = this.#values.idle_in_transaction_session_timeout || Infinity;
    if (status === 'I' || (status === 'T' && this.#isAtSavepoint)) this.#afterError = current;
    this.#longest = status === 'I' ? current : Math.max(this.#longest, current);
    this.#isAtSavepoint = AT_SAVEPOINT.test(signature);
    if (this.#isAtSavepoint || !MOVES_SAVEPOINT.test(signature)) return;
    if (MAY_SET.test(this.#source)) this.#longest = Infinity;
    this.#afterError = this.#longest;
  }

  /** Whether the last statement may time out. */
  get isLimited(): boolean {
    const { lock_timeout, statement_timeout } = this.#values;
    return Boolean(lock_timeout || statement_timeout) || MENTIONS_TIMEOUT.test(this.#source);
  }

  noteSent(source: string, time: number): void {
    this.sendOrder = ++statementCount;
    this.#mayChange ||= MAY_SET.test(source);
    this.#source = source;
    this.#sentAt = time;
    this.#lock = this.activeTimeout = undefined;
  }

  /** Prepares the session for a statement. */
  async prepare(source: string, isInTransaction: boolean): Promise<void> {
    if (!this.#mustQuery && !this.#mayChange) return;
    const isReal = MENTIONS_TIMEOUT.test(source) || NEEDS_REAL.test(source);
    await this.#shiftBy(isReal ? 0 : SHIFT, isInTransaction);
  }

  /** Gives the session its own timeouts back, outside a transaction. */
  async restore(): Promise<void> {
    if (this.#isShifted) await this.#shiftBy(0, false);
    this.#isShifted = false;
  }

  /** Notes that the statement waits. `lock_timeout` counts from the beginning of the wait for each lock. */
  noteWait(lock: string | undefined, time: number): void {
    if (this.activeTimeout !== undefined && lock === this.#lock) return;
    this.#lock = lock;
    const timeout = (name: NonNullable<Timeout['name']>, start: number): Timeout => {
      const wait = this.#values[name] || Infinity;
      return { name, wait, due: start + wait };
    };
    const lockTimeout = timeout('lock_timeout', lock === undefined ? Infinity : time);
    const statementTimeout = timeout('statement_timeout', this.#sentAt);
    const first = lockTimeout.due < statementTimeout.due ? lockTimeout : statementTimeout;
    if (MENTIONS_TIMEOUT.test(this.#source))
      this.activeTimeout = { name: undefined, wait: 1, due: time + 1 };
    else this.activeTimeout = NEEDS_REAL.test(this.#source) ? { ...first, name: undefined } : first;
  }

  /** Unlike SELECT, SHOW and SET do not make a transaction take its snapshot. */
  async #shiftBy(shift: number, isInTransaction: boolean): Promise<void> {
    const response = await this.#run(NAMES.map((name) => `SHOW ${name}`).join(';'));
    const rows = parseMessages(response?.bytes).filter(({ type }) => type === 'D');
    const changes = NAMES.flatMap((name, index) => {
      const text = String(rows[index] ? cellsOf(rows[index].body)[0] : 0);
      const current = Number.parseInt(text, 10) * (UNITS[text.replace(/\d+/, '')] ?? 1);
      const value = current % SHIFT;
      this.#values[name] = value;
      if (value === 0 || current === value + shift) return [];
      return `SET ${isInTransaction ? 'LOCAL' : ''} ${name} = ${value + shift}`;
    });
    this.#mustQuery = Object.values(this.#values).some(Boolean);
    this.#isShifted ||= changes.length > 0;
    if (changes.length > 0) await this.#run(changes.join(';'));
  }
}
