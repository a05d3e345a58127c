/**
 * Claude Code, with several agents on one list of tasks: two agents did the same task
 * (https://github.com/anthropics/claude-code/issues/22239).
 *
 * An agent read the list, and wrote its name beside a task without an owner. Another one did so between the two steps.
 *
 * The fix: an agent claims a task only if it still has no owner, and takes another one otherwise.
 *
 * This is code as a program has it, not a model. Left out: tasks that wait for others, and agents that fail.
 */
import { inEveryOrder } from '../../checker/index.ts';

/** Stands in for the list of tasks. */
class Tasks {
  tasks = [
    { id: 1, owner: '' },
    { id: 2, owner: '' },
  ];
  done: { id: number; by: string }[] = [];

  async list() {
    return this.tasks;
  }
  async setOwner(id: number, owner: string) {
    this.tasks = this.tasks.map((task) => (task.id === id ? { id, owner } : task));
  }
  /** Sets the owner if there is none. Returns whether it did. */
  async claim(id: number, owner: string) {
    if (this.tasks.some((task) => task.id === id && task.owner !== '')) return false;
    await this.setOwner(id, owner);
    return true;
  }
  async finish(id: number, by: string) {
    this.done.push({ id, by });
  }
}

type List = Pick<Tasks, 'list' | 'setOwner' | 'claim' | 'finish'>;

/** An agent does tasks until none is left. */
async function work(list: List, me: string, claims: boolean) {
  for (;;) {
    const task = (await list.list()).find(({ owner }) => owner === '');
    if (task === undefined) return;
    if (claims && !(await list.claim(task.id, me))) continue;
    if (!claims) await list.setOwner(task.id, me);
    await list.finish(task.id, me);
  }
}

export const sharedTasks = inEveryOrder({
  name: 'field-bugs/shared-tasks',
  parameters: { claims: true },
  world: { list: new Tasks() },
  tasks: {
    alpha: ({ list }, { claims }) => work(list, 'alpha', claims),
    beta: ({ list }, { claims }) => work(list, 'beta', claims),
  },
});
