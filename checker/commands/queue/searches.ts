/**
 * The part of `holds worker` that runs a job: it fetches the program from Redis and searches in a child process, within a share of the
 * memory.
 */

import type { Redis } from 'ioredis';
import { RESULT_NOT_NEEDED, type SearchProgress } from '../../search/engine/result.ts';
import type { SearchRequest, SearchResponse } from '../processes/messages.ts';
import { ranOutOfMemory, type SearchProcesses } from '../processes/search-processes.ts';
import { keyOfProgram, keyOfRun, type SearchJob } from './job.ts';
import { Shares } from './shares.ts';

/** The time between checks whether a command still waits, in milliseconds. */
const INTERVAL = 2000;

/** Runs the searches of one worker, several at a time. */
export class Searches {
  readonly #redis: Redis;
  readonly #version: string;
  readonly #atOnce: number;
  readonly #megabytes: number;
  readonly #shares: Shares;
  readonly #processes: SearchProcesses;
  /** The script of the last program, and its digest. */
  #last: { readonly program: string; readonly script: string } | undefined;

  /**
   * @param concurrency the maximum number of searches at a time
   * @param megabytes the memory of all searches together
   */
  constructor(
    redis: Redis,
    version: string,
    atOnce: number,
    megabytes: number,
    processes: SearchProcesses,
  ) {
    this.#redis = redis;
    this.#version = version;
    this.#atOnce = atOnce;
    this.#megabytes = megabytes;
    this.#processes = processes;
    this.#shares = new Shares(atOnce);
  }

  /**
   * Runs a search with its share of the memory, and again with all memory if that was too little.
   * @param onProgress is called once a second
   * @returns a `SearchResponse` as JSON; empty if the command that submitted the search has ended
   * @throws Error if the process of the search was killed
   */
  async answerTo(job: SearchJob, onProgress: (progress: SearchProgress) => void): Promise<string> {
    const { version, question } = job;
    if (version !== this.#version) return refusal(version, this.#version);
    const { megabytes = Infinity } = question.options.limits;
    const most = Math.min(megabytes, this.#megabytes);
    const share = Math.floor(this.#megabytes / this.#atOnce);
    const search = (shares: number, memory: number) =>
      this.#shares.during(shares, () =>
        this.#search(job, withMemory(question, memory), onProgress),
      );
    const answer = await search(1, Math.min(most, share));
    return most > share && ranOutOfMemory(answer) ? search(this.#atOnce, most) : answer;
  }

  async #search(
    { run, program }: SearchJob,
    question: SearchRequest,
    onProgress: (progress: SearchProgress) => void,
  ): Promise<string> {
    const script = (await this.#isWaiting(run)) ? await this.#scriptOf(program) : null;
    if (script === null) return '';
    const abandoned = new AbortController();
    const look = async () => (await this.#isWaiting(run)) || abandoned.abort(RESULT_NOT_NEEDED);
    // The worker reports errors of the server.
    const timer = setInterval(() => look().catch(() => {}), INTERVAL);
    try {
      return await this.#processes.answer(script, question, abandoned.signal, onProgress);
    } catch (error) {
      if (await this.#isWaiting(run)) throw error;
      return '';
    } finally {
      clearInterval(timer);
    }
  }

  /** The script of a program; null if it is not in Redis any more. */
  async #scriptOf(program: string): Promise<string | null> {
    if (this.#last?.program === program) return this.#last.script;
    const script = await this.#redis.get(keyOfProgram(program));
    if (script !== null) this.#last = { program, script };
    return script;
  }

  /** Whether the command with this id still waits for its searches. */
  async #isWaiting(run: string): Promise<boolean> {
    return (await this.#redis.exists(keyOfRun(run))) === 1;
  }
}

const withMemory = (question: SearchRequest, megabytes: number): SearchRequest => {
  const { options } = question;
  return { ...question, options: { ...options, limits: { ...options.limits, megabytes } } };
};

const refusal = (asked: string, own: string): string =>
  JSON.stringify({
    failure: 'UsageError',
    message: `A worker runs Holds ${own}, but the search was submitted with ${asked}. Install the same version on both machines.`,
  } satisfies SearchResponse);
