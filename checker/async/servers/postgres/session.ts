/**
 * Tracks and resets the session state of an intercepted PostgreSQL connection, so that one execution's settings, locks or subscriptions do
 * not leak into the next.
 */

import type { SessionChanges } from '../sessions/changes.ts';
import type { PostgresRequest } from './codec.ts';
import { SHIFT } from './timeouts.ts';

/** The entries of a session's state. Each key is the statement that removes an entry, and its value is the one that sets it. */
type State = ReadonlyMap<string, string>;

interface Change {
  readonly key: string;
  /** Undefined if the entry was removed. */
  readonly value: string | undefined;
  /** The statements that may have made the change. */
  readonly causes: readonly string[];
}

const UNLOCK = 'SELECT pg_advisory_unlock_all()';
const UNLISTEN = 'UNLISTEN ';

/** The server does not list settings such as `app.tenant`, so their names must come from the code that sets them. */
const CUSTOM_SETTING = /(?:set_config\s*\(\s*'|set\s+(?:session\s+)?)(\w+\.[\w.]+)/gi;

/** The role comes first, because it may lack the right to undo the rest. */
const stateQuery = (customSettings: Iterable<string>) => `
  SELECT coalesce(json_agg(json_build_array(key, value)), '[]') FROM (
    SELECT format('SELECT set_config(%L, NULL, false)', name), format('SELECT set_config(%L, %L, false)', name, value) FROM (
      SELECT 'role', current_setting('role') WHERE current_setting('role') <> 'none'
      UNION ALL SELECT name, CASE WHEN name ~ '_timeout$' THEN (setting::int % ${SHIFT})::text ELSE setting END FROM pg_settings
        WHERE source = 'session' AND name !~ '^transaction_(isolation|read_only|deferrable)'
      UNION ALL SELECT name, current_setting(name) FROM unnest('{${[...customSettings]}}'::text[]) name WHERE current_setting(name, true) <> '') settings (name, value)
    UNION ALL SELECT format('${UNLISTEN}%I', channel), format('LISTEN %I', channel) FROM pg_listening_channels() channel
    UNION ALL SELECT format('DEALLOCATE %I', name), '' FROM pg_prepared_statements WHERE from_sql
    UNION ALL SELECT format('DROP TABLE IF EXISTS pg_temp.%I CASCADE', relname), '' FROM pg_class
      WHERE pg_my_temp_schema() <> 0 AND relnamespace = pg_my_temp_schema() AND relkind = 'r'
    UNION ALL SELECT '${UNLOCK}', '${UNLOCK}' || string_agg(format('; SELECT pg_try_advisory_lock%s(%s)',
        CASE mode WHEN 'ShareLock' THEN '_shared' END,
        CASE objsubid WHEN 1 THEN (classid::int8 << 32 | objid::int8)::text ELSE classid::int || ', ' || objid::int END), '')
      FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid() HAVING count(*) > 0) parts (key, value)`;

/**
 * The state that a connection keeps between transactions: settings, channels, advisory locks, temporary tables and statements made by
 * `PREPARE`. The async methods need a connection that is outside a transaction.
 */
export class PostgresSession {
  readonly #run: (sql: string) => Promise<string | undefined>;
  readonly #changes: SessionChanges;
  readonly #initial = new Map<string, string>();
  readonly #customSettings = new Set<string>();
  #state: State = new Map();
  #history: Change[] = [];
  #causes: string[] = [];
  /** Whether the connection is older than this execution, so that its pool has finished setting it up. */
  #isReused = false;
  /** Whether the client has sent anything since the last `reset`. */
  #isUsed = false;

  /** @param run resolves to the first value of the result */
  constructor(run: (sql: string) => Promise<string | undefined>, changes: SessionChanges) {
    this.#run = run;
    this.#changes = changes;
  }

  get holdsLocks(): boolean {
    return this.#state.has(UNLOCK);
  }

  get channels(): readonly string[] {
    const keys = [...this.#state.keys()].filter((key) => key.startsWith(UNLISTEN));
    return keys.map((key) => key.slice(UNLISTEN.length));
  }

  get addedChannels(): readonly string[] {
    return this.channels.filter((channel) => !this.#initial.has(UNLISTEN + channel));
  }

  /** A statement of this execution whose setting is still in effect. */
  get activeSetStatement(): string | undefined {
    const isInEffect = ({ key, value }: Change) =>
      key.includes('set_config') &&
      value === this.#state.get(key) &&
      value !== this.#initial.get(key);
    return this.#history
      .flatMap((change) => (isInEffect(change) ? change.causes : []))
      .find(this.#changes.isRepeated);
  }

  /** Whether it has an entry that the next `reset` will undo. */
  get isChanged(): boolean {
    const isTemporary = ({ causes }: Change) => causes.some(this.#changes.isRepeated);
    return this.#history.some(isTemporary);
  }

  /** Whether a statement may have changed the session since the last `update`. */
  get isStale(): boolean {
    return this.#causes.length > 0;
  }

  /** Takes the entries that Holds has not seen so far as initial ones. */
  async adopt(): Promise<void> {
    const state = await this.#queryState();
    for (const [key, value] of state) if (!this.#state.has(key)) this.#initial.set(key, value);
    this.#state = state;
    this.#isReused = true;
  }

  /** Learns the initial values of the custom settings that a statement is about to change. */
  async noteSettingsIn(text: string, isIdle: boolean): Promise<void> {
    const previousSize = this.#customSettings.size;
    for (const [, name = ''] of text.matchAll(CUSTOM_SETTING)) this.#customSettings.add(name);
    if (this.#isReused && isIdle && this.#customSettings.size > previousSize) await this.adopt();
  }

  noteSent({ text, sql }: PostgresRequest, mayChange: boolean): void {
    this.#isUsed = true;
    if (!mayChange) return;
    if (this.#isReused || sql.listens) this.#changes.noteRequest(text);
    this.#causes.push(text);
  }

  async update(): Promise<void> {
    const state = await this.#queryState();
    const causes = this.#causes.splice(0);
    for (const key of changedKeys(this.#state, state))
      if (key.startsWith(UNLISTEN) && !state.has(key) && !this.#initial.has(key)) this.#forget(key);
      else if (key !== UNLOCK) this.#history.push({ key, value: state.get(key), causes });
    this.#state = state;
  }

  /** Returns to the initial state, plus the changes that the code makes only once. */
  async reset(): Promise<void> {
    if (this.isStale) await this.update();
    const isPermanent = ({ causes }: Change) =>
      causes.length > 0 && !causes.some((cause) => this.#changes.mustUndo(cause));
    this.#history = this.#history.filter(isPermanent);
    const desired = new Map(this.#initial);
    for (const { key, value } of this.#history)
      if (value === undefined) desired.delete(key);
      else desired.set(key, value);
    // A trigger can take a lock during any statement.
    const keys = new Set([...changedKeys(this.#state, desired), ...(this.#isUsed ? [UNLOCK] : [])]);
    const statements = Array.from(keys, (key) => desired.get(key) ?? key);
    if (statements.length > 0) await this.#run(statements.join('; '));
    this.#state = desired;
    this.#isUsed = false;
    this.#isReused = true;
  }

  #forget(key: string): void {
    const causes = this.#history.flatMap((change) => (change.key === key ? change.causes : []));
    for (const cause of causes) this.#changes.noteUndone(cause);
    this.#history = this.#history.filter((change) => change.key !== key);
  }

  async #queryState(): Promise<State> {
    return new Map(JSON.parse((await this.#run(stateQuery(this.#customSettings))) ?? '[]'));
  }
}

const changedKeys = (a: State, b: State): readonly string[] =>
  [...new Set([...a.keys(), ...b.keys()])].filter((key) => a.get(key) !== b.get(key));
