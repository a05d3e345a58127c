import { ModelError } from '../../../language/errors.ts';
import { ControlSocket } from '../control-socket.ts';
import type { Endpoint } from '../url.ts';
import { FrameReader } from '../wire.ts';
import { type Command, ErrorReply, encode, firstFrame, itemsOf, type Value } from './resp.ts';

const OLDEST_VERSION = '6.2';

/** A minimal Redis client with which Holds inspects, saves and restores a database, so that users need no particular library. */
export class RedisClient {
  readonly control: ControlSocket<Value>;
  readonly #endpoint: Endpoint;

  constructor(endpoint: Endpoint) {
    const reader = new FrameReader(firstFrame);
    this.#endpoint = endpoint;
    this.control = new ControlSocket(endpoint, (bytes) =>
      reader.read(bytes).map(({ value }) => value),
    );
  }

  async logIn(): Promise<void> {
    const { label, user = 'default', password, database } = this.#endpoint;
    if (password !== undefined) {
      const [reply] = await this.control.exchange(encode(['AUTH', user, password]));
      // An error may quote the arguments, so only its code is shown.
      if (reply instanceof ErrorReply)
        throw new ModelError(
          `${label}: the server rejected the login (${reply.text.split(' ')[0]}). Check the user and the password in the URL.`,
        );
    }
    await this.call(['SELECT', database]);
    this.control.establish();
  }

  async call(command: Command): Promise<Value> {
    const [reply = null] = await this.pipeline([command]);
    return reply;
  }

  /** Sends the commands at once. An error inside the reply to EXEC counts, too. */
  async pipeline(commands: readonly Command[]): Promise<readonly Value[]> {
    const bytes = Buffer.concat(commands.map(encode));
    const replies = await this.control.exchange(bytes, commands.length);
    for (const [index, reply] of replies.entries()) {
      const error = [reply, ...itemsOf(reply)].find((value) => value instanceof ErrorReply);
      if (error)
        throw new ModelError(
          `${this.#endpoint.label}: the server rejected Holds's ${commands[index]?.[0]} command: ${error.text}. Holds needs a writable Redis ${OLDEST_VERSION} or later without Cluster, and the URL of a user with all rights.`,
        );
    }
    return replies;
  }
}
