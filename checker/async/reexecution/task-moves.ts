/** Lists the scheduling decisions (moves) that concern the life cycle of re-executed tasks. */

import type { Move } from './move.ts';
import type { Scene } from './scene.ts';
import type { Task } from './task.ts';

/** The moves in which tasks and requests begin, and in which tasks crash, restart or are delivered again. */
export const taskMoves = (scene: Scene): readonly Move[] =>
  scene.tasks.flatMap((task) => [
    ...starts(scene, task),
    ...task.idleCalls.map((call): Move => {
      const take = () => task.begin(call);
      return { actor: { task, call }, kind: 'progress', shape: 'begins', take };
    }),
    ...crashes(scene, task),
  ]);

function starts(scene: Scene, task: Task): readonly Move[] {
  const actor = { task, call: '' };
  /** A second attempt never sees the same time as the first. */
  const again = (next: () => Task, text: string) => () => {
    scene.stage.time++;
    const started = next();
    scene.switchTo({ task: started, call: '' });
    started.begin('', text);
  };
  if (task.isDown) {
    if (task.failures.get('')?.kind === 'uncaught') return [];
    // An execution does not end while a crashed task can restart.
    const take = again(() => scene.restart(task), 'restarts');
    return [{ actor, kind: 'progress', budget: 'restart', variant: 'restart', shape: '', take }];
  }
  if (task.hasBegun) return [];
  const { original } = task.definition;
  if (task.name === original)
    return [{ actor, kind: 'progress', shape: 'begins', take: () => task.begin('') }];
  if (!scene.tasks.some(({ name, hasBegun }) => name === original && hasBegun)) return [];
  const take = again(() => task, 'is delivered');
  return [{ actor, kind: 'fault', budget: 'duplication', shape: 'begins', take }];
}

function crashes(scene: Scene, task: Task): readonly Move[] {
  if (!scene.hasBudget('crash') || task.isDown) return [];
  const { stage, servers, fakes, current } = scene;
  if (!task.isActive && ![...fakes.calls].some((call) => call.task === task)) return [];
  // Otherwise a crash now equals one right after the task's last request, which is a move of that request.
  const matters =
    !stage.hasServers ||
    fakes.observesCrashes ||
    (task.isServer && current?.task === task) ||
    servers.connections.some(({ user, holdsLocks }) => user === task && holdsLocks);
  if (!matters) return [];
  const take = () => {
    stage.log.add(task.name, () => 'crashes');
    return scene.crash(task);
  };
  const actor = { task, call: '' };
  return [{ actor, kind: 'fault', budget: 'crash', variant: 'crash', shape: '', take }];
}
