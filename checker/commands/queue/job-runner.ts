/** The part of `holds worker` that runs a job: it fetches the program from Redis and searches in a child process. */

import type { Redis } from 'ioredis';
import { RESULT_NOT_NEEDED, type SearchProgress } from '../../search/engine/result.ts';
import type { Allocator, Grant } from '../processes/allocator.ts';
import type { SearchRequest, SearchResponse } from '../processes/messages.ts';
import type { SearchProcesses } from '../processes/search-processes.ts';
import { commandKey, programKey, type SearchJob } from './job.ts';

/** The time between checks whether a command still waits, in milliseconds. */
const POLL_INTERVAL = 2000;

/** Runs the searches of one worker, several at a time. */
export class JobRunner {
  readonly #redis: Redis;
  readonly #version: string;
  readonly #allocator: Allocator;
  readonly #processes: SearchProcesses;
  /** The script of the last program, and its id. */
  #cached: { readonly program: string; readonly script: string } | undefined;

  constructor(redis: Redis, version: string, allocator: Allocator, processes: SearchProcesses) {
    this.#redis = redis;
    this.#version = version;
    this.#allocator = allocator;
    this.#processes = processes;
  }

  /**
   * Runs a search, and repeats it on the main core if other searches needed its memory.
   * @param lost aborts if the worker has lost the job's lock
   * @param onProgress is called once a second
   * @returns a `SearchResponse` as JSON; empty if the command that submitted the search has ended
   * @throws Error if the process of the search was killed
   */
  async run(
    job: SearchJob,
    lost: AbortSignal,
    onProgress: (progress: SearchProgress) => void,
  ): Promise<string> {
    const { version, question: request } = job;
    if (version !== this.#version) return versionMismatch(version, this.#version);
    const { megabytes = Infinity } = request.options.limits;
    const allocator = this.#allocator;
    const limited = withMemory(request, Math.min(megabytes, allocator.megabytes));
    const search = (grant: Grant) =>
      this.#search(job, limited, grant, lost, onProgress).finally(() => grant.release());
    const spare = allocator.isMainFree ? undefined : allocator.trySpare();
    try {
      if (spare) return await search(spare);
    } catch (error) {
      if (!spare?.revoked.aborted) throw error;
    }
    return search(await allocator.main());
  }

  async #search(
    { run: commandId, program }: SearchJob,
    request: SearchRequest,
    grant: Grant,
    lost: AbortSignal,
    onProgress: (progress: SearchProgress) => void,
  ): Promise<string> {
    const script = (await this.#isWaiting(commandId)) ? await this.#fetchScript(program) : null;
    if (script === null) return '';
    const controller = new AbortController();
    const poll = async () =>
      (await this.#isWaiting(commandId)) || controller.abort(RESULT_NOT_NEEDED);
    // The worker reports errors of the server.
    const timer = setInterval(() => poll().catch(() => {}), POLL_INTERVAL);
    try {
      return await this.#processes.run(script, request, grant, {
        signal: AbortSignal.any([controller.signal, lost]),
        onProgress,
      });
    } catch (error) {
      if (await this.#isWaiting(commandId)) throw error;
      return '';
    } finally {
      clearInterval(timer);
    }
  }

  /** The script of a program; null if it is not in Redis any more. */
  async #fetchScript(program: string): Promise<string | null> {
    if (this.#cached?.program === program) return this.#cached.script;
    const script = await this.#redis.get(programKey(program));
    if (script !== null) this.#cached = { program, script };
    return script;
  }

  /** Whether the command with this id still waits for its searches. */
  async #isWaiting(commandId: string): Promise<boolean> {
    return (await this.#redis.exists(commandKey(commandId))) === 1;
  }
}

const withMemory = (request: SearchRequest, megabytes: number): SearchRequest => {
  const { options } = request;
  return { ...request, options: { ...options, limits: { ...options.limits, megabytes } } };
};

const versionMismatch = (submitted: string, local: string): string =>
  JSON.stringify({
    failure: 'UsageError',
    message: `A worker runs Holds ${local}, but the search was submitted with ${submitted}. Install the same version on both machines.`,
  } satisfies SearchResponse);
