import { invariant, onePer, reachable, type Spec, spec } from '../../checker/index.ts';
import { sharedTasks } from '../../models/field-bugs/shared-tasks.ts';

export const sharedTasksSpec: Spec = spec(sharedTasks, {
  about: 'agents that share a task list must do each task once',
  section: '11. Real-world bugs',
  properties: [
    invariant('a task is done once', ({ list }) =>
      onePer(
        list.done,
        ({ id }) => id,
        (one, other) => `${one.by} and ${other.by} have both done task ${one.id}`,
      ),
    ),
    reachable(
      'each agent does one',
      ({ list }) => new Set(list.done.map(({ by }) => by)).size === 2,
    ),
    reachable(
      'all tasks are done',
      ({ alpha, beta, list }) =>
        alpha.at === 'done' && beta.at === 'done' && list.done.length === 2,
    ),
  ],
  scopes: { 'two agents, two tasks': {} },
  variants: { 'writes-its-name': { set: { claims: false }, violates: 'a task is done once' } },
});
