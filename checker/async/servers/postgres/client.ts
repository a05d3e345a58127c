/** A minimal PostgreSQL client for Holds's own connection, so that users need not install a particular library. */

import { ModelError } from '../../../language/errors.ts';
import { ControlSocket } from '../control-socket.ts';
import type { Endpoint } from '../url.ts';
import { FrameReader } from '../wire.ts';
import { Authenticator, SUPPORTED_METHODS } from './authentication.ts';
import {
  bytesOf,
  findServerError,
  firstMessage,
  firstValue,
  message,
  type PostgresMessage,
  queryMessage,
  startupMessage,
} from './messages.ts';

/** The name under which Holds's own connections appear in `pg_stat_activity`. */
export const APPLICATION_NAME = 'holds';

/** These override the settings of the role or the database. Without `row_security`, a policy is an error instead of hiding rows. */
const SETTINGS = {
  application_name: APPLICATION_NAME,
  client_encoding: 'UTF8',
  client_min_messages: 'error',
  default_transaction_isolation: 'read committed',
  statement_timeout: '0',
  lock_timeout: '10s',
  idle_session_timeout: '0',
  idle_in_transaction_session_timeout: '0',
  extra_float_digits: '1',
  row_security: 'off',
  synchronous_commit: 'off',
  jit: 'off',
};

/** A statement of Holds has failed. */
export class StatementError extends ModelError {
  /** The server's message. */
  override readonly reason: string;

  constructor({ label }: Endpoint, reason: string) {
    super(
      `${label}: Holds could not read or restore the data: ${reason}. Make sure that nothing else uses the database, and that the role owns its tables.`,
    );
    this.reason = reason;
  }
}

/** PgBouncer gives this code to all of its own errors, and rejects the settings with which Holds connects. */
const PROTOCOL_VIOLATION = '08P01';

function loginError(label: string, reply: readonly PostgresMessage[]): ModelError {
  const { code, text } = findServerError(reply) ?? {};
  const remedy =
    code === PROTOCOL_VIOLATION
      ? 'Holds cannot work through a connection pooler such as PgBouncer, so connect directly to PostgreSQL, both in world and in your client.'
      : 'Check the user, the password and the database in the URL, and that the server accepts connections without TLS.';
  return new ModelError(`${label}: the server rejected the connection: ${text}. ${remedy}`);
}

/** Groups messages into replies. A reply ends where the server waits for the client, or gives up during the login. */
function replyDecoder(): (bytes: Buffer) => readonly (readonly PostgresMessage[])[] {
  const reader = new FrameReader(firstMessage);
  const reply: PostgresMessage[] = [];
  let isFirst = true;
  let isLoggedIn = false;
  const isLast = ({ type, body }: PostgresMessage) =>
    type === 'Z' ||
    (type === 'E' && !isLoggedIn) ||
    (type === 'R' && ![0, 12].includes(body.readInt32BE(0)));
  return (bytes) => {
    if (isFirst && !'RE'.includes(bytes.toString('latin1', 0, 1)))
      throw new Error('not PostgreSQL');
    isFirst = false;
    return reader.read(bytes).flatMap((message) => {
      reply.push(message);
      isLoggedIn ||= message.type === 'Z';
      return isLast(message) ? [reply.splice(0)] : [];
    });
  };
}

/** It runs only simple queries. */
export class PostgresClient {
  readonly control: ControlSocket<readonly PostgresMessage[]>;
  /** The server's major version, once `requireSuitableServer` has asked for it. */
  version = 0;
  readonly #endpoint: Endpoint;

  constructor(endpoint: Endpoint) {
    this.#endpoint = endpoint;
    this.control = new ControlSocket(endpoint, replyDecoder());
  }

  async logIn(): Promise<void> {
    const { label, database, parameters } = this.#endpoint;
    const { PGUSER, PGPASSWORD, USER } = process.env;
    const user = this.#endpoint.user ?? PGUSER ?? USER ?? 'postgres';
    const password = this.#endpoint.password ?? PGPASSWORD;
    const authenticator = new Authenticator(user, password ?? '');
    // Prisma names the schema in the URL.
    const schema = parameters.get('schema');
    const options = parameters.get('options') ?? '';
    const searchPath = schema ? { search_path: `"${schema}"` } : {};
    let request = startupMessage({ user, database, options, ...searchPath, ...SETTINGS });
    for (;;) {
      const reply = (await this.control.exchange(request)).flat();
      const last = reply.at(-1);
      if (last?.type === 'Z') return this.control.establish();
      if (last?.type !== 'R') throw loginError(label, reply);
      if (password === undefined || !SUPPORTED_METHODS.includes(last.body.readInt32BE(0)))
        throw new ModelError(
          `${label}: the server asks for credentials that Holds does not have. Use password authentication, and put the password in the URL or in PGPASSWORD.`,
        );
      request = authenticator.respond(last.body).bytes;
    }
  }

  /** Sends the queries at once, each as a transaction of its own. Resolves to the first value of the last one's first row. */
  async run(...queries: readonly string[]): Promise<string | undefined> {
    const replies = await this.control.exchange(bytesOf(queries.map(queryMessage)), queries.length);
    const error = findServerError(replies.flat());
    if (error === undefined) return firstValue(replies.at(-1) ?? []);
    throw new StatementError(this.#endpoint, error.text);
  }

  /**
   * Lets the server parse a statement without running it. That fails for several statements, a temporary table, or one that a task has locked.
   * @param query runs while the statement still has the locks on its tables
   */
  async describe(statement: string, query = '') {
    const request = bytesOf([
      queryMessage("BEGIN; SET LOCAL lock_timeout = '10ms'"),
      message('P', `\0${statement}\0\0\0`),
      message('D', 'S\0'),
      message('S'),
      queryMessage(query),
      queryMessage('ROLLBACK'),
    ]);
    const [, description = [], result = []] = await this.control.exchange(request, 4);
    return { description, result: firstValue(result) };
  }

  /** Runs a query that returns one JSON value, whose type the caller vouches for. */
  async json<Value>(...queries: readonly string[]): Promise<Value> {
    return JSON.parse((await this.run(...queries)) ?? 'null');
  }

  /** Runs a query and returns its rows. */
  rows<Row>(query: string): Promise<readonly Row[]> {
    return this.json(`SELECT coalesce(json_agg(holds_row), '[]') FROM (${query}) holds_row`);
  }
}
