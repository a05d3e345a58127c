/** The requests that a crashed task has left in flight. Each may take effect at any later time, even after the task has restarted. */

import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { isInSession } from '../../tasks/crash-observers.ts';
import { driverOf } from '../../tasks/driver.ts';
import { inCall, orphanText } from '../../tasks/step-text.ts';
import type { FakeRequest } from '../replay/event-log.ts';
import type { Process } from './process-steps.ts';
import {
  type ActiveProcess,
  connectionIn,
  effectOf,
  isSynchronous,
  unprocessedRequests,
} from './ready-events.ts';
import {
  failedAssertionSteps,
  type Orphan,
  orphansIn,
  type State,
  type TaskStep,
  withShared,
} from './state.ts';
import { requestText } from './step-text.ts';

/** Turns a crash into one that leaves the task's pending requests in flight. Returns no step if none of them can outlive it. */
export function crashWithOrphans(
  process: Process,
  active: ActiveProcess,
  crash: TaskStep,
): readonly TaskStep[] {
  const orphans: Orphan[] = [];
  let detached = {};
  for (const [id, request] of unprocessedRequests(active.log, active.snapshot)) {
    const late = lateFormOf(active, id, request);
    if (late === undefined) continue;
    const { fake, method, call } = request;
    if (late.detach) {
      const state = { ...active.state, ...detached };
      const effect = effectOf({ ...active, state }, id, { ...request, args: late.detach });
      if (effect === undefined) continue;
      detached = { ...detached, ...effect.changes };
    }
    orphans.push({
      task: process.name,
      incarnation: active.incarnation,
      id,
      request: { fake, method, args: late.args, call },
      holdsLocks: late.detach !== undefined,
    });
  }
  if (orphans.length === 0) return [];
  const describe = () =>
    `crashes with ${orphans.map(({ request }) => requestText(request)).join(' and ')} in flight`;
  const step = process.dropConnections(active, {
    describe,
    changes: { ...detached, ...crash.changes },
  });
  return [withShared(active.state, step, { orphans: [...orphansIn(active.state), ...orphans] })];
}

/** A fake that observes crashes has closed the task's session, so only its driver can say that a request survives. */
function lateFormOf(active: ActiveProcess, id: number, request: FakeRequest) {
  const fake = active.fakes.get(request.fake);
  if (request.waiting?.outcome || isSynchronous(active, id, request)) return undefined;
  return isInSession(fake?.instance, request.method)
    ? driverOf(fake?.instance)?.afterCrash?.(request.method, request.args)
    : { args: request.args, detach: undefined };
}

/**
 * The steps in which a request of the crashed task takes effect. Those on one connection keep their order.
 * @param holdsLocks selects the requests that other tasks may be waiting for, or the others
 */
export function orphanSteps(
  { name, fakes }: Process,
  state: State,
  holdsLocks: boolean,
): readonly TaskStep[] {
  const orphans = orphansIn(state);
  const time = () => state[HIDDEN_FIELD].time;
  return orphans.flatMap((orphan, index) => {
    const { task, incarnation, id, request } = orphan;
    if (task !== name || orphan.holdsLocks !== holdsLocks) return [];
    const caller = { name, incarnation, fakes, state, time };
    const connection = connectionIn(caller, request);
    const sharesConnection = (other: Orphan) =>
      connection !== undefined &&
      other.task === task &&
      other.incarnation === incarnation &&
      connectionIn(caller, other.request) === connection;
    if (orphans.slice(0, index).some(sharesConnection)) return [];
    const effect = effectOf(caller, id, request);
    if (effect === undefined) return [];
    const isWrite = request.fake in effect.changes;
    const describe = () => inCall(request.call, orphanText(requestText(request)));
    const step = () =>
      withShared(
        state,
        { describe, changes: effect.changes },
        { orphans: orphans.toSpliced(index, 1) },
      );
    const matters = isWrite || orphans.slice(index + 1).some(sharesConnection);
    return [...(matters ? [step()] : []), ...failedAssertionSteps(state, effect, step)];
  });
}
