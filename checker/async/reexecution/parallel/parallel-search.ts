/**
 * The rules by which a search uses its filters. It takes their results in its own order, and repeats every flagged schedule itself, so no
 * evidence is merged and no child decides a verdict.
 */

import { placeholders } from '../../../language/values/secrets.ts';
import type { ExecutionResult, SearchOptions } from '../../../search/engine/result.ts';
import { inputDigests } from '../../../search/purity/input-digests.ts';
import { hasSharedFile, watchAllFiles } from '../../runtime/real-files.ts';
import { type Choice, type Prefix, pathTo, type Schedules } from '../search/schedules.ts';
import type { CheckSession } from '../session.ts';
import { type FilterResult, type Lessons, type PlainResult, unpack } from './batches.ts';
import { type FilterChild, FilterPool } from './filter-pool.ts';

export type SearchLessons = Omit<Lessons, 'inputs' | 'variables'>;

/** What these rules need of a search. */
export interface DivisibleSearch {
  readonly schedules: Schedules;
  readonly lessons: SearchLessons;
  readonly isFinished: boolean;
  /** Runs a schedule in this process, and returns the properties that had a verdict in it. */
  explore(prefix: Prefix): Promise<readonly string[]>;
  /** Counts an execution of another process. */
  adopt(result: PlainResult, last: Prefix): void;
  /** Forgets its schedules and counts. Its evidence stays, because all of that is from its own executions. */
  startOver(): void;
}

/** After this many repetitions for new evidence, the children must have saved more than they cost. */
const MAX_REPETITIONS = 100;

const SEPARATE_MODULES =
  'Each child process had its own module variables, so state that outlives an execution may have gone unnoticed. Only a check on one core shows all its effects.';

const SHARED_STATE =
  'A file or a server that the child processes share can cause this too. To find out, run the check without --strategy parallel.';

export class ParallelSearch {
  readonly #search: DivisibleSearch;
  readonly #session: CheckSession;
  readonly #filters: SearchOptions['filters'];
  readonly #pool = new FilterPool();
  /** Why the search uses no children, or none any more. */
  #obstacle: string | undefined;
  #repetitions = 0;
  #adopted = 0;

  constructor(
    search: DivisibleSearch,
    session: CheckSession,
    { threads, filters }: SearchOptions,
    obstacle?: string,
  ) {
    this.#search = search;
    this.#session = session;
    this.#filters = threads === 1 || obstacle !== undefined ? undefined : filters;
    this.#obstacle = obstacle;
    watchAllFiles(this.#filters !== undefined);
  }

  get hasStarted(): boolean {
    return this.#pool.children.length > 0;
  }

  get threads(): ExecutionResult['threads'] {
    const expansions = this.#pool.children.map(({ executions }) => executions);
    const isShort = this.#filters !== undefined && !this.hasStarted;
    return { expansions, obstacle: this.#obstacle ?? (isShort ? 'its short duration' : undefined) };
  }

  get caveats(): readonly string[] {
    return this.hasStarted ? [SEPARATE_MODULES] : [];
  }

  /** An addition to the message about a schedule that cannot be repeated. */
  get advice(): string {
    return this.hasStarted && this.#obstacle === undefined ? `\n${SHARED_STATE}` : '';
  }

  end = (): Promise<void> => this.#session.idleUntil(this.#pool.end());

  /** Deals with the next schedule, or waits briefly for the children. */
  async advance(seconds: number): Promise<void> {
    const search = this.#search;
    const pool = this.#pool;
    if (this.#filters === undefined || this.#obstacle !== undefined)
      return void (await search.explore(search.schedules.take()));
    if (!this.hasStarted && seconds >= this.#filters.after) {
      pool.start(this.#filters);
      if (pool.isEmpty) return this.#continueAlone('the memory limit');
    }
    const variables = Object.keys(placeholders());
    const lessons = { ...search.lessons, inputs: inputDigests(), variables };
    if (!pool.prepare(search.schedules.upcoming, lessons))
      return this.#session.idleUntil(pool.waitBriefly());
    const prefix = search.schedules.take();
    const { child, result } = pool.take(prefix) ?? {};
    if (child && result?.kind === 'plain') this.#adopt(prefix, result, child);
    else await this.#repeat(prefix, result);
    if (this.#obstacle === undefined && !search.isFinished) await this.#reconsider();
  }

  async #reconsider(): Promise<void> {
    if (hasSharedFile()) await this.#distrust('a real file that all executions share');
    else if (this.hasStarted && this.#pool.isEmpty)
      await this.#continueAlone('the loss of its child processes');
  }

  #adopt(prefix: Prefix, result: PlainResult, child: FilterChild): void {
    const { schedules } = this.#search;
    const [last, ...queued] = unpack(result.choices, pathTo(prefix));
    if (prefix) Object.assign(prefix, result.marks);
    const pinBranches = this.#watchBranches(child);
    for (const [index, choice] of queued.entries())
      if (choice) schedules.adopt(choice, result.areWaits[index] === true);
    pinBranches();
    this.#search.adopt(result, last);
    this.#adopted++;
    child.executions++;
  }

  /** @param result undefined if no child has run the schedule with the present lessons */
  async #repeat(prefix: Prefix, result: FilterResult | undefined): Promise<void> {
    const pinBranches = this.#watchBranches();
    const verdicts = await this.#search.explore(prefix);
    pinBranches();
    if (result === undefined || this.#search.isFinished) return;
    if (result.kind !== 'flagged' || result.verdicts.some((name) => !verdicts.includes(name))) {
      // If that execution has filled a cache which the child had filled earlier, this one diverges too, and rejects the code.
      await this.#search.explore(prefix);
      return this.#distrust('results that differed between processes');
    }
    // Generated keys make a new field in every execution.
    if (verdicts.length === 0 && ++this.#repetitions > Math.max(MAX_REPETITIONS, this.#adopted))
      await this.#continueAlone('new fields, errors or files in most executions');
  }

  /**
   * An execution that changes a module's variable is rejected when a later one repeats its steps, but only in the same process. So the
   * returned function pins the branch that repeats most of them to this process. A wait may never be tried, so it does not suffice.
   */
  #watchBranches(child?: FilterChild): () => void {
    const { schedules } = this.#search;
    const branches = new Map<Choice, boolean>();
    schedules.onQueue = (choice, isWait) => branches.set(choice, isWait);
    return () => {
      schedules.onQueue = undefined;
      const deepest = deepestFirst([...branches.keys()]);
      for (const choice of [deepest[0], deepest.find((one) => !branches.get(one))])
        if (choice) this.#pool.pin(choice, child);
    };
  }

  async #continueAlone(obstacle: string): Promise<void> {
    this.#obstacle = obstacle;
    watchAllFiles(false);
    await this.end();
  }

  /** The children may have disturbed each other, or their caches may differ, so none of their results can count. */
  async #distrust(obstacle: string): Promise<void> {
    await this.#continueAlone(obstacle);
    if (this.hasStarted) this.#search.startOver();
  }
}

/** Sorts the branches of one execution, whose predecessors all lie on one path. */
function deepestFirst(branches: readonly Choice[]): readonly Choice[] {
  const depths = new Map<Prefix, number>();
  for (const { previous } of branches.toReversed())
    if (!depths.has(previous))
      for (const [depth, choice] of pathTo(previous).entries()) depths.set(choice, depth + 1);
  const depthOf = ({ previous }: Choice) => depths.get(previous) ?? 0;
  return branches.toSorted((a, b) => depthOf(b) - depthOf(a));
}
