// Runs a client in a process of its own, until it is killed.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { buildSync } from 'esbuild';
import type { EndpointOptions } from './endpoint.ts';
import { now, type TimedEvent } from './history.ts';
import type { SocketOperation } from './script.ts';

/** Bundled once, because a TypeScript loader in each process would take most of the test's time. */
const PROGRAM = buildSync({
  entryPoints: ['test/oracles/sockets/client-program.ts'],
  bundle: true,
  platform: 'node',
  write: false,
}).outputFiles[0]!.text;

export class ClientProcess {
  readonly #child: ChildProcess;
  readonly #output: Promise<string>;

  constructor(options: EndpointOptions) {
    this.#child = spawn(process.execPath, ['--eval', PROGRAM, JSON.stringify(options)], {
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
    this.#output = text(this.#child.stdout!);
  }

  /** @returns the number of connections so far */
  async perform(operation: SocketOperation): Promise<number> {
    this.#child.send(operation);
    const [connectionCount] = await once(this.#child, 'message');
    return connectionCount;
  }

  /** @returns the client's events. The last is its crash, at a time before any other process could have seen it. */
  async kill(): Promise<readonly TimedEvent[]> {
    const signalled = now();
    this.#child.kill('SIGKILL');
    const [output] = await Promise.all([this.#output, once(this.#child, 'exit')]);
    const lines = output.split('\n').slice(0, -1);
    const events = lines.map((line): TimedEvent => JSON.parse(line));
    const time = Math.max(signalled, ...events.map(({ time }) => time));
    return [...events, { event: { type: 'crash' }, time }];
  }
}
