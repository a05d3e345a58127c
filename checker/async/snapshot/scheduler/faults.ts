/** The transitions that inject faults into async tasks with snapshotted fakes: crashes, restarts, duplicates, lost requests and pauses. */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import type { TaskFault } from '../../tasks/settings.ts';
import { inCall } from '../../tasks/step-text.ts';
import { snapshotOf } from '../../tasks/values/snapshot.ts';
import type { CallOutcome, FakeRequest } from '../replay/event-log.ts';
import { nextEventTime } from './clock.ts';
import { crashWithOrphans, orphanSteps } from './orphans.ts';
import { pauseSteps } from './pauses.ts';
import type { Process } from './process-steps.ts';
import {
  type ActiveProcess,
  connectionIn,
  driverFor,
  effectOf,
  type ReadyEvent,
  unprocessedRequests,
} from './ready-events.ts';
import {
  failedAssertionSteps,
  type State,
  type TaskStep,
  timedOutIn,
  withShared,
  withTimedOut,
} from './state.ts';
import { requestText, responseText } from './step-text.ts';
import { crashedTask, type TaskState } from './task-state.ts';
import type { Waits } from './waits.ts';

interface Context {
  readonly processes: readonly Process[];
  readonly waits: Waits;
}

type Steps = (process: Process, state: State, context: Context) => readonly TaskStep[];

const STEPS: Readonly<Record<TaskFault, Steps>> = {
  crash: crashSteps,
  restart: (process, state, { processes }) =>
    process.taskIn(state).at === 'down' ? startSteps('restarts', process, state, processes) : [],
  duplication(process, state, { processes }) {
    const isIdle = (one: Process | undefined) => one?.taskIn(state).at === 'idle';
    const isNext =
      isIdle(process) && !isIdle(processes.find(({ name }) => name === process.previous));
    return isNext ? startSteps('begins', process, state, processes) : [];
  },
  loss(process, state) {
    const active = process.activeIn(state);
    return active?.ready.flatMap((ready) => lossSteps(process, active, ready)) ?? [];
  },
  pause: (process, state, { waits }) => pauseSteps(waits, process, state),
};

/** The steps in which a fault happens to a process within its budget, or an earlier fault has its delayed effect. */
export function faultSteps(
  fault: TaskFault,
  budget: number,
  process: Process,
  state: State,
  context: Context,
): readonly TaskStep[] {
  const { [fault]: count = 0 } = state[HIDDEN_FIELD];
  const steps = count < budget ? STEPS[fault](process, state, context) : [];
  return [
    ...steps.map((step) => withShared(state, step, { [fault]: count + 1 })),
    ...(fault === 'loss' ? lateEffectSteps(process, state) : []),
    ...(fault === 'crash' ? orphanSteps(process, state, false) : []),
  ];
}

/** A process can crash at any time, even while a request or its response is in flight. */
function crashSteps(process: Process, state: State): readonly TaskStep[] {
  const active = process.activeIn(state);
  if (active === undefined) return [];
  const down = { [process.name]: crashedTask(active.log, active.snapshot) };
  const afterEffects = active.ready.flatMap(({ effect, describe, reads }) =>
    effect === undefined
      ? []
      : [{ describe: () => `${describe()}, then crashes`, reads, changes: { ...effect, ...down } }],
  );
  const crash = { describe: () => 'crashes', changes: down };
  return [
    ...[crash, ...afterEffects].map((step) => process.dropConnections(active, step)),
    ...crashWithOrphans(process, active, crash),
  ];
}

/**
 * A restart or a duplicate never sees the same time as the first attempt. It begins a millisecond later, which expires hardly anything.
 * If the code reads the clock and nothing else is going on, it may also begin a second later, so that times in seconds differ too.
 */
function startSteps(
  verb: string,
  process: Process,
  state: State,
  processes: readonly Process[],
): readonly TaskStep[] {
  const startAfter = (text: string, milliseconds: number) => {
    const time = state[HIDDEN_FIELD].time + milliseconds;
    return withShared(
      state,
      { describe: () => text, changes: process.start(state, time) },
      { time },
    );
  };
  // The state has the status of each task in the field of its name.
  const usesClock = [process.name, process.original].some(
    (name) => (state[name] as TaskState)[HIDDEN_FIELD]?.usesClock,
  );
  return usesClock && nextEventTime(processes, state) === Infinity
    ? [startAfter(verb, 1), startAfter(`${verb} a second later`, 1000)]
    : [startAfter(verb, 1)];
}

const NO_RESPONSE: CallOutcome = {
  threw: snapshotOf(new Error('no answer'), 'the error of a lost request'),
  isFault: true,
};

/** A request throws, and its caller cannot know whether it has taken effect, never will, or is still in flight. */
function lossSteps(
  process: Process,
  active: ActiveProcess,
  ready: ReadyEvent,
): readonly TaskStep[] {
  const { state, log, snapshot } = active;
  const [id] = ready.event;
  const request = snapshot.requests.get(Number(id));
  if (request === undefined || !ready.event[1]) return [];
  const deliverError = (text: string, changes: Partial<ReadyEvent> = {}) =>
    process.deliverWithDraws(
      active,
      { ...ready, event: [id, NO_RESPONSE], describe: () => ready.describe() + text, ...changes },
      log.preemptions,
    );
  const lostResponse = deliverError(', but the response is lost');
  if (ready.effect === undefined) return lostResponse;
  const noEffect = { effect: {}, reads: undefined };
  const timedOut = deliverError(' times out on its way', noEffect);
  const entry = { task: process.name, incarnation: active.incarnation, id: Number(id), request };
  const hasDied = process.after(active, [id, NO_RESPONSE]).snapshot.uncaught !== undefined;
  return [
    ...deliverError(' is lost', noEffect),
    ...lostResponse,
    ...(hasDied ? [] : timedOut).map((step) =>
      withTimedOut(state, step, [...timedOutIn(state), entry]),
    ),
    ...resendSteps(active, request),
  ];
}

/**
 * A connection breaks after its oldest requests have taken effect, and the client sends them again without telling the task. They simply
 * stay pending.
 */
function resendSteps(active: ActiveProcess, oldest: FakeRequest): readonly TaskStep[] {
  if (!driverFor(active, oldest)?.resends) return [];
  const connection = connectionIn(active, oldest);
  const steps: TaskStep[] = [];
  const texts: string[] = [];
  let changes = {};
  for (const [id, request] of unprocessedRequests(active.log, active.snapshot)) {
    if (connectionIn(active, request) !== connection) continue;
    const effect = effectOf({ ...active, state: { ...active.state, ...changes } }, id, request);
    if (effect === undefined) continue;
    const { outcome, isRead } = effect;
    changes = { ...changes, ...effect.changes };
    texts.push(inCall(request.call, requestText(request) + responseText(outcome, isRead)));
    const text = `${texts.join(' and ')}, but the connection breaks and the client resends ${texts.length > 1 ? 'them' : 'it'}`;
    if (!isRead) steps.push({ describe: () => text, changes });
  }
  return steps;
}

/** A request that has timed out takes effect after all. Nobody receives its response. */
function lateEffectSteps({ name, fakes }: Process, state: State): readonly TaskStep[] {
  const { time } = state[HIDDEN_FIELD];
  const timedOut = timedOutIn(state);
  return timedOut.flatMap(({ task, incarnation, id, request }, index) => {
    const effect =
      task === name && effectOf({ name, incarnation, fakes, state, time: () => time }, id, request);
    if (!effect) return [];
    const describe = () => `${requestText(request)}, which had timed out, takes effect`;
    const step = () =>
      withTimedOut(state, { describe, changes: effect.changes }, timedOut.toSpliced(index, 1));
    return [...(effect.isRead ? [] : [step()]), ...failedAssertionSteps(state, effect, step)];
  });
}
