/**
 * The command's side of `check --queue`: submits searches to Redis, waits for the workers' responses, and resubmits searches that were
 * lost.
 */

import { createHash, randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Queue, QueueEvents } from 'bullmq';
import type { Configuration } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import type {
  CheckResult,
  SearchOptions,
  SearchProgress,
  Stop,
} from '../../search/engine/result.ts';
import type { SearchRunner } from '../../search/search-runner.ts';
import { ownVersion } from '../outside/version.ts';
import { resultOf, type SearchResponse } from '../processes/messages.ts';
import { type Connection, connect } from './connection.ts';
import { keyOfProgram, keyOfRun, MAX_WORKERS, QUEUE, SEARCH, type SearchJob } from './job.ts';

/** The time between renewals of the command's keys in Redis, in milliseconds. */
const INTERVAL = 5000;

/** How often a search on disk is submitted again after `MAX_ATTEMPTS` workers have died in it. */
const MOST_ROUNDS = 20;

/** The lifetimes of keys in Redis after the last renewal, in seconds. A command whose `run` key has expired counts as ended. */
const EXPIRY = { run: 30, program: 3600, response: 600 };

/**
 * The maximum number of events in Redis. Each response is in one, and they never expire; a command that has missed one fetches the response
 * itself.
 */
const EVENTS = 500;

/** The numbers of submitted and finished searches, and whether a worker has started any. */
export interface Counts {
  readonly submitted: number;
  readonly finished: number;
  readonly isBegun: boolean;
}

/** A search that has no response yet. */
interface Open {
  readonly job: SearchJob;
  readonly settle: (answer: SearchResponse | Stop) => void;
  readonly onProgress: SearchOptions['onProgress'];
}

/** The searches of one command in a queue. */
export class Submission {
  readonly #run: string;
  readonly #version = ownVersion();
  readonly #script: string;
  readonly #program: string;
  readonly #server: Connection;
  readonly #queue: Queue<SearchJob, string>;
  readonly #events: QueueEvents;
  readonly #onChange: (counts: Counts) => void;
  readonly #open = new Map<string, Open>();
  readonly #closed = new AbortController();
  #submitted = 0;
  /** How often a search on disk was submitted again. */
  #rounds = 0;
  #isBegun = false;
  /** The searches that workers have started and not finished. */
  readonly #running = new Set<string>();
  /** The response to all searches after the server has failed. */
  #refusal: SearchResponse | undefined;

  /**
   * Connects to the queue on a Redis server.
   * @param script the program of this command, which the workers run
   * @param warn receives a line if the server may lose searches
   * @param identity equal for a command and its repetition after a kill, which then gets the responses of the first; random by default
   * @throws UsageError in one line if there is no such queue
   */
  static async to(
    url: string,
    script: string,
    onChange: (counts: Counts) => void,
    warn: (line: string) => void,
    identity?: string,
  ): Promise<Submission> {
    const submission = new Submission(await connect(url, warn), script, onChange, identity);
    await submission.#events.waitUntilReady();
    await submission.#renew();
    void submission.#stayAlive();
    return submission;
  }

  private constructor(
    server: Connection,
    script: string,
    onChange: (counts: Counts) => void,
    identity: string | undefined,
  ) {
    this.#server = server;
    this.#script = script;
    this.#program = digestOf(script);
    this.#run = identity === undefined ? randomUUID() : digestOf(identity + script);
    this.#onChange = onChange;
    const { bullmq, options } = server;
    this.#queue = new bullmq.Queue(QUEUE, { ...options, streams: { events: { maxLen: EVENTS } } });
    this.#events = new bullmq.QueueEvents(QUEUE, options);
    // A connection that is lost for good is noticed by `#stayAlive`.
    this.#queue.on('error', () => {});
    this.#events.on('error', () => {});
    const begin = ({ jobId }: { readonly jobId: string }) => {
      if (!this.#open.has(jobId)) return;
      this.#isBegun = true;
      this.#running.add(jobId);
    };
    this.#events.on('active', begin);
    // A search may have been started for an earlier command that was killed.
    this.#events.on('progress', begin);
    this.#events.on('completed', ({ jobId, returnvalue }) => this.#finish(jobId, returnvalue));
    this.#events.on('failed', ({ jobId }) => this.#finish(jobId, undefined));
    this.#events.on('progress', ({ jobId, data }) => {
      // Only workers of this version send it. Many searches at once would each show their own.
      if (this.#submitted === 1) this.#open.get(jobId)?.onProgress?.(data as SearchProgress);
    });
  }

  /** Submits a search, and returns its result, which is inconclusive if the search was interrupted or abandoned. */
  readonly run: SearchRunner = async (configuration, { signal, onProgress, ...options }) => {
    const id = this.#idOf(++this.#submitted);
    const job: SearchJob = {
      version: this.#version,
      run: this.#run,
      program: this.#program,
      question: { ...selectionOf(configuration), options },
    };
    const answer = await new Promise<SearchResponse | Stop>((settle) => {
      this.#open.set(id, { job, settle, onProgress });
      // All searches of a command may have the same signal.
      if (signal) setMaxListeners(0, signal);
      // The search stays open until `close` takes it out of the queue.
      signal?.addEventListener('abort', () => settle('interrupted'));
      // Submitting fails only if the connection is lost, which `#stayAlive` reports.
      if (signal?.aborted) settle('interrupted');
      else if (this.#refusal) settle(this.#refusal);
      else this.#submit(id, job).catch(() => {});
    });
    return typeof answer === 'string'
      ? unfinished(configuration, options.strategy, answer)
      : resultOf(answer);
  };

  /** The number of searches that workers run now. */
  get running(): number {
    return this.#running.size;
  }

  /** Removes the waiting searches, and makes workers end the others. */
  async close(): Promise<void> {
    this.#closed.abort();
    const { redis } = this.#server;
    if (redis.status === 'ready' && this.#refusal === undefined) {
      await redis.del(keyOfRun(this.#run));
      const ids = Array.from({ length: this.#submitted }, (_, index) => this.#idOf(index + 1));
      // A running search cannot be removed. The worker ends it because the command's key is gone.
      await Promise.all(ids.map((id) => this.#queue.remove(id)));
    }
    await this.#events.close();
    await this.#queue.close();
    redis.disconnect();
  }

  #idOf(number: number): string {
    return `${this.#run}-${number}`;
  }

  async #submit(id: string, job: SearchJob): Promise<void> {
    await this.#queue.add(SEARCH, job, {
      jobId: id,
      attempts: MAX_WORKERS,
      removeOnComplete: { age: EXPIRY.response },
      removeOnFail: { age: EXPIRY.response },
    });
  }

  /** @param json the `SearchResponse`; undefined if `MAX_ATTEMPTS` workers died in the search, empty if the worker dropped it */
  #finish(id: string, text: string | undefined): void {
    const job = this.#open.get(id)?.job;
    if (job === undefined) return;
    // A search on disk makes progress in spite of that: each worker continues from the last checkpoint.
    const isGivenUp =
      text === undefined &&
      (job.question.options.disk === undefined || ++this.#rounds > MOST_ROUNDS);
    if (text || isGivenUp) this.#settle(id, text ? JSON.parse(text) : 'workers ended');
    else
      this.#queue
        .remove(id)
        .then(() => this.#submit(id, job))
        // Submitting fails only if the connection is lost, which `#stayAlive` reports.
        .catch(() => {});
  }

  #settle(id: string, answer: SearchResponse | Stop): void {
    const one = this.#open.get(id);
    this.#open.delete(id);
    this.#running.delete(id);
    this.#changed();
    one?.settle(answer);
  }

  #changed(): void {
    const finished = this.#submitted - this.#open.size;
    this.#onChange({ submitted: this.#submitted, finished, isBegun: this.#isBegun });
  }

  async #stayAlive(): Promise<void> {
    const { signal } = this.#closed;
    try {
      while (!signal.aborted) {
        await setTimeout(INTERVAL, undefined, { signal });
        await this.#renew();
        this.#changed();
      }
    } catch (error) {
      if (signal.aborted) return;
      this.#refusal = { failure: 'UsageError', message: this.#server.refusal(error) };
      for (const id of this.#open.keys()) this.#settle(id, this.#refusal);
    }
  }

  /** Renews the keys of this command, and submits again the searches that a restarted server has lost. */
  async #renew(): Promise<void> {
    const { redis } = this.#server;
    await redis.set(keyOfRun(this.#run), '', 'EX', EXPIRY.run);
    const program = keyOfProgram(this.#program);
    if ((await redis.expire(program, EXPIRY.program)) === 0)
      await redis.set(program, this.#script, 'EX', EXPIRY.program);
    for (const [id, { job }] of this.#open) {
      const known = await this.#queue.getJob(id);
      if (known === undefined) await this.#submit(id, job);
      else if (known.finishedOn !== undefined) this.#finish(id, known.returnvalue ?? undefined);
    }
  }
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** The result of a search that ended without a response. */
function unfinished(
  configuration: Configuration,
  strategy: CheckResult['strategy'],
  stopped: Stop,
): CheckResult {
  const { parameters, properties } = configuration;
  return {
    ...selectionOf(configuration),
    parameters,
    strategy,
    stopped,
    outcome: 'inconclusive',
    complete: false,
    symmetry: false,
    workers: 1,
    states: 0,
    transitions: 0,
    depth: 0,
    seconds: 0,
    bytesPerState: 0,
    actions: [],
    limits: [],
    properties: properties.map(({ name, kind }) => ({ name, kind, status: 'undecided' })),
  };
}
