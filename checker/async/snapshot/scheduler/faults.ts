/**
 * The transitions that inject faults into async tasks with snapshotted fakes: crashes, restarts, duplicates, lost requests and pauses.
 * `words` is the description of a step. A task's `progress` is its event log and scheduling state. `at` is a task's status.
 */

import { HIDDEN_FIELD } from '../../../language/values/shape.ts';
import type { TaskFault } from '../../tasks/settings.ts';
import { snapshotOf } from '../../tasks/values/snapshot.ts';
import type { CallOutcome } from '../replay/event-log.ts';
import { nextEventTime } from './clock.ts';
import { pauseSteps } from './pauses.ts';
import type { Process } from './process-steps.ts';
import { effectOf, type LiveProcess, type ReadyEvent } from './ready-events.ts';
import { type State, type TaskStep, withShared } from './state.ts';
import { requestText } from './step-text.ts';
import { crashedTask, type TaskState } from './task-state.ts';

type Steps = (actor: Process, state: State, all: readonly Process[]) => readonly TaskStep[];

const STEPS: Readonly<Record<TaskFault, Steps>> = {
  crash: crashSteps,
  restart: (actor, state, all) =>
    actor.taskIn(state).at === 'down' ? startSteps('restarts', actor, state, all) : [],
  duplication: (actor, state, all) =>
    actor.taskIn(state).at === 'idle' ? startSteps('begins', actor, state, all) : [],
  loss(actor, state) {
    const live = actor.liveIn(state);
    return live?.ready.flatMap((ready) => lossSteps(actor, live, ready)) ?? [];
  },
  pause: pauseSteps,
};

/** The steps in which a fault happens to a process within its budget, or an earlier fault has its delayed effect. */
export function faultSteps(
  fault: TaskFault,
  budget: number,
  actor: Process,
  state: State,
  all: readonly Process[],
): readonly TaskStep[] {
  const { [fault]: count = 0 } = state[HIDDEN_FIELD];
  const steps = count < budget ? STEPS[fault](actor, state, all) : [];
  return [
    ...steps.map((step) => withShared(state, step, { [fault]: count + 1 })),
    ...(fault === 'loss' ? lateEffectSteps(actor, state) : []),
  ];
}

/** A process can crash at any time, even between the effect of a request and its response. */
function crashSteps(actor: Process, state: State): readonly TaskStep[] {
  const live = actor.liveIn(state);
  if (live === undefined) return [];
  const down = { [actor.name]: crashedTask(live.progress, live.snapshot) };
  const afterEffects = live.ready.flatMap(({ effect, words, reads }) =>
    effect === undefined
      ? []
      : [{ words: () => `${words()}, then crashes`, reads, changes: { ...effect, ...down } }],
  );
  return [{ words: () => 'crashes', changes: down }, ...afterEffects].map((step) =>
    actor.disconnect(live, step),
  );
}

/**
 * A restart or a duplicate never sees the same time as the first attempt. It begins a millisecond later, which expires hardly anything.
 * If the code reads the clock and nothing else is going on, it may also begin a second later, so that times in seconds differ too.
 */
function startSteps(
  verb: string,
  actor: Process,
  state: State,
  all: readonly Process[],
): readonly TaskStep[] {
  const later = (text: string, milliseconds: number) => {
    const time = state[HIDDEN_FIELD].time + milliseconds;
    return withShared(state, { words: () => text, changes: actor.start(state, time) }, { time });
  };
  // The state has the status of each task in the field of its name.
  const usesClock = [actor.name, actor.original].some(
    (name) => (state[name] as TaskState)[HIDDEN_FIELD]?.usesClock,
  );
  return usesClock && nextEventTime(all, state) === Infinity
    ? [later(verb, 1), later(`${verb} a second later`, 1000)]
    : [later(verb, 1)];
}

const NO_RESPONSE: CallOutcome = {
  threw: snapshotOf(new Error('no answer'), 'the error of a lost request'),
  isFault: true,
};

/** A request throws, and its caller cannot know whether it has taken effect, never will, or is still on its way. */
function lossSteps(actor: Process, live: LiveProcess, ready: ReadyEvent): readonly TaskStep[] {
  const { state, progress, snapshot } = live;
  const [id] = ready.event;
  const request = snapshot.requests.get(Number(id));
  if (request === undefined || !ready.event[1]) return [];
  const deliverError = (text: string, changes: Partial<ReadyEvent> = {}) =>
    actor.deliver(
      live,
      { ...ready, event: [id, NO_RESPONSE], words: () => ready.words() + text, ...changes },
      progress.preemptions,
    );
  const lostResponse = deliverError(', but the response is lost');
  if (ready.effect === undefined) return [lostResponse];
  const unsent = { effect: {}, reads: undefined };
  const timedOut = deliverError(' times out on its way', unsent);
  const timedOutRequests = [
    ...(state[HIDDEN_FIELD].strays ?? []),
    { task: actor.name, life: live.incarnation, id: Number(id), request },
  ];
  const hasDied = actor.after(live, [id, NO_RESPONSE]).snapshot.died !== undefined;
  return [
    deliverError(' is lost', unsent),
    lostResponse,
    ...(hasDied ? [] : [withShared(state, timedOut, { strays: timedOutRequests })]),
  ];
}

/**
 * A request that has timed out (one of `strays`; `life` is its task's incarnation) takes effect after all. Nobody receives its response.
 */
function lateEffectSteps({ name, fakes }: Process, state: State): readonly TaskStep[] {
  const { strays: timedOutRequests = [], time } = state[HIDDEN_FIELD];
  return timedOutRequests.flatMap(({ task, life, id, request }, index) => {
    const effect =
      task === name &&
      effectOf({ name, incarnation: life, fakes, state, time: () => time }, id, request);
    if (!effect || effect.isRead) return [];
    const words = () => `${requestText(request)}, which had timed out, takes effect`;
    const step = { words, changes: effect.changes };
    return [withShared(state, step, { strays: timedOutRequests.toSpliced(index, 1) })];
  });
}
