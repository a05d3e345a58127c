/**
 * The files of a spec that holds only if each task has its own copy of a module.
 * @param holds the quoted path from which it imports Holds
 */
export const freshCounter = (holds: string) => ({
  'counter.mjs': 'let count = 0;\nexport const next = () => ++count;',
  'fresh.mjs': `import { atEnd, freshModules, inEveryOrder, spec } from ${holds};
const task = ({ store }) => store.add(freshModules(new URL('./counter.mjs', import.meta.url)).next());
const world = () => ({ store: { sum: 0, async add(value) { this.sum += value; } } });
export const fresh = spec(inEveryOrder({ name: 'fresh', world, tasks: { ann: task, bob: task } }), {
  about: 'two copies of a counter',
  properties: [atEnd('each counts to one', ({ store }) => store.sum === 2)],
});`,
});
