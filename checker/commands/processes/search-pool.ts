/** Spreads the searches of a command over the cores of this machine. */

import { setMaxListeners } from 'node:events';
import { supports } from '../../language/model/capabilities.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import {
  type CheckResult,
  RESULT_NOT_NEEDED,
  type SearchOptions,
} from '../../search/engine/result.ts';
import type { SearchRunner } from '../../search/search-runner.ts';
import { resultOf, type SearchResponse } from './messages.ts';
import { SearchProcesses } from './search-processes.ts';

/** A search that waits longer gets a new process, in milliseconds. Starting one takes about as long, so small searches never need it. */
const LONGEST_WAIT = 500;

/** The share of the machine's memory for all child processes together. */
const SHARE = 1 / 4;
/** The minimum memory for one child process, in megabytes. */
const LEAST_MEMORY = 512;

const isNeedless = ({ signal }: SearchOptions): boolean => signal?.reason === RESULT_NOT_NEEDED;

interface Waiting {
  readonly configuration: Configuration;
  readonly options: SearchOptions;
  readonly settle: (result: Promise<CheckResult>) => void;
}

/** The program to run and the resources for it. */
interface Machine {
  /** The program of the command as one script, which each child process loads. */
  readonly script: string;
  /** The maximum number of searches at a time. */
  readonly most: number;
  /** The memory of the machine. */
  readonly megabytes: number;
  /** Receives the standard error output of the child processes. */
  readonly onOutput: (text: string) => void;
}

/** Runs the searches of a command in parallel: one in this thread and, if searches take long, others in child processes. */
export class SearchPool {
  readonly #machine: Machine;
  readonly #mostProcesses: number;
  readonly #processes: SearchProcesses;
  /** The number of searches that may run in child processes now. */
  #lanes = 0;
  readonly #waiting: Waiting[] = [];
  /** The runners that can take a search now: this thread, and idle child processes. */
  readonly #idle: SearchRunner[];
  /** Settles with the last search of this thread, which runs one at a time. */
  #last: Promise<unknown> = Promise.resolve();
  readonly #searchHere: SearchRunner;
  #hasResults = false;

  /** @param runSearch runs a search in this thread */
  constructor(machine: Machine, runSearch: SearchRunner) {
    this.#machine = machine;
    this.#processes = new SearchProcesses(machine.onOutput);
    const { most, megabytes } = machine;
    this.#mostProcesses = Math.min(most - 1, Math.floor((SHARE * megabytes) / LEAST_MEMORY));
    this.#searchHere = (configuration, options) => {
      const result = this.#last.then(() => runSearch(configuration, options));
      this.#last = result.catch(() => {});
      return result;
    };
    this.#idle = [this.#searchHere];
  }

  /**
   * Runs a search in the next idle process or thread. A command submits most searches at its start. A later one belongs to a row of its
   * report that an earlier search left open, such as the next scope of a variant. It goes before all that wait, so that the row is printed
   * soon.
   */
  readonly run: SearchRunner = (configuration, options) =>
    new Promise((settle) => {
      const at = this.#hasResults ? 0 : this.#waiting.length;
      this.#waiting.splice(at, 0, { configuration, options, settle });
      this.#assign();
      setTimeout(() => this.#addLane(), LONGEST_WAIT);
    });

  /** Drops the waiting searches, and ends the child processes. */
  close(): void {
    this.#waiting.length = 0;
    this.#processes.end();
  }

  #assign(): void {
    while (this.#waiting.length > 0 && this.#idle.length > 0) {
      const [next] = this.#waiting.splice(0, 1);
      if (next === undefined || isNeedless(next.options)) continue;
      const [search = this.#searchHere] = this.#idle.splice(0, 1);
      const result = search(next.configuration, next.options);
      next.settle(result);
      const becomeIdle = () => {
        this.#idle.push(search);
        this.#assign();
      };
      // The command first sees the result, which may make waiting searches needless. These might never return.
      const later = () => {
        this.#hasResults = true;
        setImmediate(becomeIdle);
      };
      result.then(later, later);
    }
  }

  #addLane(): void {
    if (this.#waiting.length === 0 || this.#lanes >= this.#mostProcesses) return;
    this.#lanes++;
    this.#idle.push(this.#searchThere);
    this.#assign();
  }

  /** Runs a search in a child process, and again in this thread if the process had too little memory or was killed. */
  readonly #searchThere: SearchRunner = async (configuration, options) => {
    const { signal, onProgress: _, ...others } = options;
    if (!supports(configuration, 'parallelism')) return this.#searchHere(configuration, options);
    // A child process would miss a signal that was aborted before. In this thread the search ends at once.
    if (signal?.aborted) return this.#searchHere(configuration, options);
    // The searches of many scopes may have the same signal.
    if (signal) setMaxListeners(0, signal);
    const megabytes = (SHARE * this.#machine.megabytes) / this.#mostProcesses;
    const limits = { ...others.limits, megabytes };
    const question = { ...selectionOf(configuration), options: { ...others, limits } };
    // The system kills processes when memory runs out.
    const text = await this.#processes
      .answer(this.#machine.script, question, signal)
      .catch(() => undefined);
    const answer: SearchResponse | undefined = text && JSON.parse(text);
    const result = answer && resultOf(answer);
    if (result !== undefined && result.stopped !== 'memory') return result;
    if (isNeedless(options)) throw new Error('the result is no longer needed');
    return this.#searchHere(configuration, options);
  };
}
