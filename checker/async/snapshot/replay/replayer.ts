/** Memoises the replays of a task, and repeats a sample of them to detect hidden or shared mutable state. */

import { ModelError } from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import type { SourceLocation } from '../../../language/findings/source-location.ts';
import { callerLocation } from '../../../language/findings/stack.ts';
import { RandomChoices } from '../../../language/sources/random-choices.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { checkDeadline } from '../../../search/limits/deadline.ts';
import { RecentCache } from '../../modules/recent-cache.ts';
import { rejectOutsidePromises, withWaitLocation } from '../../runtime/outside-promises.ts';
import { UnlocatedOperation } from '../../runtime/runtime.ts';
import type { TaskRun } from '../../tasks/duplicates.ts';
import { DrawnIds } from '../../tasks/random-ids.ts';
import { formatExactly } from '../../tasks/values/format-value.ts';
import { quietRoundsWith } from '../../tasks/waits.ts';
import { ChangedResults } from './changed-results.ts';
import type { EventLog, ProcessSnapshot } from './event-log.ts';
import {
  type Connect,
  ContinuedReplay,
  type ProcessProgram,
  replayProcess,
  type TaskCode,
} from './process-replay.ts';

/** The first logs of a process are all replayed twice, and later one in `SAMPLED`. */
const VERIFIED_LOGS = 1 << 10;
const SAMPLED = 16;

/** In the second replay of the first logs, if they are short, other processes run between the events. */
const INTERLEAVED_LOGS = 64;
const SHORT_LOG = 16;

/** The replayers of all processes of one model. */
export class ReplayGroup {
  readonly replayers: Replayer[] = [];
  readonly choices = new RandomChoices();
  readonly ids = new DrawnIds();
  readonly changedResults = new ChangedResults();
  readonly tasks: ProcessProgram['tasks'];
  readonly quietRounds: number;

  constructor(tasks: ProcessProgram['tasks'], maxSteps: number) {
    this.tasks = tasks;
    this.quietRounds = quietRoundsWith(maxSteps);
  }

  findings(): readonly Finding[] {
    return [...this.choices.findings(), ...this.changedResults.findings()];
  }
}

/** The code of a process as a pure function from its event log to its snapshot. */
export class Replayer {
  readonly #program: ProcessProgram;
  readonly #group: ReplayGroup;
  readonly #snapshots = new RecentCache<ProcessSnapshot>();
  #pass: ContinuedReplay | undefined;
  #count = 0;
  #longest: EventLog = { events: [] };
  #isServer = false;
  #hasResult = false;

  constructor(run: TaskRun<TaskCode>, connect: Connect, group: ReplayGroup) {
    const { tasks, quietRounds, choices, ids } = group;
    this.#program = {
      ...run,
      connect,
      tasks,
      quietRounds,
      onChoice: choices.record,
      onId: ids.note,
    };
    this.#group = group;
    group.replayers.push(this);
  }

  /** The random ids of all processes. */
  get ids(): DrawnIds {
    return this.#group.ids;
  }

  /** Until `endPass`, each log must extend the one before. Replaying each from its beginning would take quadratic time. */
  beginPass(): void {
    this.#pass = new ContinuedReplay(this.#program);
  }

  endPass(): void {
    this.#pass?.discard();
    this.#pass = undefined;
  }

  replay(log: EventLog): ProcessSnapshot {
    if (this.#pass) return this.#pass.replay(log);
    const { events, life: incarnation = 0, began: startTime = 0, extreme } = log;
    const draw = extreme ? `${extreme.events} ${extreme.index} ${extreme.end}` : '';
    const key = `${incarnation} ${startTime} ${draw} ${log.reversesIds} ${canonicalKey(events)}`;
    return this.#snapshots.get(key) ?? this.#snapshots.set(key, this.#compute(log));
  }

  /** Where the code has started a timer. Capturing a stack is slow, so this takes another replay. */
  locateTimer(log: EventLog, timer: number): SourceLocation | undefined {
    let locate: ReturnType<typeof callerLocation> | undefined;
    const onTimer = (id: number) => {
      if (id === timer) locate = callerLocation();
    };
    replayProcess({ ...this.#program, onTimer }, log);
    return locate?.();
  }

  /** Whether the code does the same after each event of a log if no round of an interval is skipped. */
  isSameWithAllRounds(log: EventLog): boolean {
    const skipping = new ContinuedReplay(this.#program);
    const whole = new ContinuedReplay({ ...this.#program, runsAllRounds: true });
    const after = (run: ContinuedReplay, length: number) => {
      const snapshot = run.replay({ ...log, events: log.events.slice(0, length) });
      const dues = Array.from(snapshot.timers, ([id, { due }]) => `${id} at ${due}`).sort();
      const withoutTimers = describeProcess({ ...snapshot, timers: new Map() });
      return String([withoutTimers, dues, snapshot.draws, snapshot.hasReadClock]);
    };
    try {
      return log.events.every((_, index) => after(skipping, index + 1) === after(whole, index + 1));
    } finally {
      skipping.discard();
      whole.discard();
    }
  }

  #compute(log: EventLog): ProcessSnapshot {
    // One step may need hundreds of replays, if it bisects the course of a task.
    checkDeadline();
    const replay = () => replayProcess(this.#program, log);
    let snapshot: ProcessSnapshot;
    try {
      snapshot = replay();
    } catch (error) {
      throw error instanceof UnlocatedOperation ? withWaitLocation(error, replay) : error;
    }
    if (this.#count++ < VERIFIED_LOGS || this.#count % SAMPLED === 0) this.#verify(log, snapshot);
    if (isStuck(snapshot)) rejectOutsidePromises(this.#program.name, replay);
    this.#rejectMixedResults(snapshot);
    this.#group.changedResults.examine(this.#program, log, snapshot);
    const { length } = log.events;
    if (length > this.#longest.events.length && length <= SHORT_LOG) this.#longest = log;
    return snapshot;
  }

  /** @throws ModelError if the code behaves differently in another replay of the same log */
  #verify(log: EventLog, snapshot: ProcessSnapshot): void {
    const { name } = this.#program;
    const first = describeProcess(snapshot);
    const isInterleaved = this.#count <= INTERLEAVED_LOGS && log.events.length <= SHORT_LOG;
    const others = isInterleaved ? this.#group.replayers.filter((item) => item !== this) : [];
    const runOther = (event: number) => {
      const other = others[(this.#count + event) % others.length]!;
      replayProcess(other.#program, other.#longest);
    };
    const second = describeProcess(
      replayProcess(this.#program, log, others.length ? runOther : undefined),
    );
    if (first === second) return;
    const third = others.length === 0 ? second : describeProcess(replayProcess(this.#program, log));
    throw new ModelError(
      third === first
        ? `${name} behaved differently when another task ran in between, so the tasks share mutable state, such as a module-level variable. Each task is a separate process.\n  alone: ${first}\n  then: ${second}\nIf they are requests to one server, make them one task, as in server: (world) => ({ ann: () => …, bob: () => … }). If they are separate processes, load the modules with freshModules.`
        : `${name} behaved differently when it was replayed with the same responses, so it has hidden mutable state, such as a module-level variable.\n  first: ${first}\n  then: ${third}\nCreate that state inside the task, as in server: (world) => { const cache = new Cache(); return { ann: () => … }; }, or load the modules with freshModules.\nA usual cause is a package for ids, such as nanoid or uuid, which keeps random bytes or a counter between calls. Use crypto.randomUUID() instead, load the module that imports it with freshModules, or make the fakes live with world: () => ({ … }).`,
    );
  }

  /** A task that is a server in only some executions returns a result with a function, which Holds must not call as a request. */
  #rejectMixedResults({ serverFields, ended }: ProcessSnapshot): void {
    this.#isServer ||= serverFields !== undefined;
    this.#hasResult ||= 'returned' in (ended.get('') ?? {});
    if (this.#isServer && this.#hasResult)
      throw new ModelError(
        `${this.#program.name} returns an object with functions in some executions, and a plain result in others. Holds would call those functions as the requests of a server. Return only data, and call functions such as release() inside the task.`,
      );
  }
}

/** Whether a call is unfinished although no event can reach the process any more. */
const isStuck = ({
  requests,
  timers,
  calls,
  started,
  ended,
  serverFields,
  uncaught,
}: ProcessSnapshot) =>
  requests.size + timers.size + calls.length === 0 &&
  uncaught === undefined &&
  (serverFields === undefined ? [''] : started).some((call) => !ended.has(call));

/** Describes all that can be observed of a process, including a server's fields and an uncaught error. */
function describeProcess({
  requests,
  timers,
  ended,
  serverFields = {},
  uncaught,
}: ProcessSnapshot): string {
  const phrases = [
    ...Array.from(
      requests.values(),
      ({ fake, method, args }) => `calls ${fake}.${method}${formatExactly(args)}`,
    ),
    ...Array.from(timers.values(), ({ wait }) => `waits ${wait} ms`),
    ...Array.from(ended, ([call, outcome]) => `${call} ends with ${formatExactly(outcome)}`.trim()),
    ...Object.entries(serverFields).map(([name, item]) => `${name} is ${formatExactly(item)}`),
    ...(uncaught === undefined ? [] : [`fails with uncaught ${formatExactly(uncaught)}`]),
  ];
  return phrases.length === 0 ? 'nothing' : phrases.join(', ');
}
