/** Correct models that update a copy of their state, or whose constants have getters. */

import { produce } from 'immer';
import { z } from 'zod';
import { behaviour, each, invariant, spec, system, vocabulary } from '../../../../checker/index.ts';

const noJobs = () => ({ todo: [] as number[], done: [] as number[], added: 0 });
type Jobs = ReturnType<typeof noJobs>;

function add(state: Jobs) {
  const next = structuredClone(state);
  next.todo.push(next.added++);
  return next;
}

function finish(state: Jobs) {
  const next = structuredClone(state);
  next.done.push(next.todo.shift()!);
  return next;
}

const isComplete = ({ todo, done, added }: Jobs) => todo.length + done.length === added;

export const emptyArrays = spec(
  system({
    name: 'empty-arrays',
    define: () =>
      behaviour(noJobs(), {
        add: (state) => state.added < 2 && add(state),
        finish: (state) => state.todo.length > 0 && finish(state),
      }),
  }),
  { about: 'two empty arrays are equal', properties: [invariant('no job is lost', isComplete)] },
);

const { role, protocol, step } = vocabulary<never, 'worker'>();
const worker = role<Jobs>({
  initial: noJobs,
  actions: {
    add: (me) => me.added < 2 && step(add(me)),
    finish: (me) => me.todo.length > 0 && step(finish(me)),
  },
});

export const inARole = spec(
  protocol({ name: 'in-a-role', roles: () => ({ worker: { count: 2, role: worker } }) }),
  {
    about: 'a local state has two empty arrays',
    properties: [invariant('no job is lost', each('worker', isComplete))],
  },
);

const ROUTES = [
  [0, 1],
  [0, 2],
  [1, 2],
] as const;

export const lateTie = spec(
  system({
    name: 'late-tie',
    define: () =>
      behaviour(
        { accounts: [{ balance: 100 }, { balance: 50 }, { balance: 0 }] },
        {
          transfer: (state) =>
            ROUTES.filter(([from]) => state.accounts[from]!.balance > 0).map(([from, to]) => {
              const next = structuredClone(state);
              next.accounts[from]!.balance--;
              next.accounts[to]!.balance++;
              return next;
            }),
        },
      ),
  }),
  {
    about: 'two balances are first equal after many calls',
    properties: [
      invariant(
        'the total is 150',
        ({ accounts }) => accounts.reduce((sum, { balance }) => sum + balance, 0) === 150,
      ),
    ],
  },
);

export const ownSharing = spec(
  system({
    name: 'own-sharing',
    define: () =>
      behaviour(
        { jobs: [{ tries: 0 }, { tries: 9 }], total: 0 },
        {
          retry({ jobs, total }) {
            const own = { tries: total };
            const source = { jobs, current: jobs[0]!, own, alias: own, self: {} };
            source.self = source;
            const copy = structuredClone(source);
            copy.current.tries++;
            copy.alias.tries++;
            return total < 3 && copy.self === copy && { jobs: copy.jobs, total: copy.own.tries };
          },
        },
      ),
  }),
  {
    about: 'a function copies a cycle, and two references to one object',
    properties: [invariant('both count', ({ jobs, total }) => jobs[0]!.tries === total)],
  },
);

export const withImmer = spec(
  system({
    name: 'with-immer',
    define: () =>
      behaviour(
        { jobs: [] as { id: number }[], added: 0, taken: 0 },
        {
          add: (state) =>
            state.added < 3 &&
            produce(state, (draft) => void draft.jobs.push({ id: draft.added++ })),
          shift: (state) =>
            state.jobs.length > 0 &&
            produce(state, (draft) => {
              draft.jobs.shift();
              draft.taken++;
            }),
          splice: (state) =>
            state.jobs.length > 1 &&
            produce(state, (draft) => {
              draft.jobs.splice(0, 2);
              draft.taken += 2;
            }),
        },
      ),
  }),
  {
    about: 'immer looks for its own objects by identity',
    properties: [
      invariant('jobs are in order', ({ jobs, taken }) =>
        jobs.every(({ id }, index) => id === taken + index),
      ),
    ],
  },
);

const cart = (name: string) =>
  system({
    name,
    define: () =>
      behaviour({ items: 0 }, { add: ({ items }) => items < 2 && { items: items + 1 } }),
  });

export const withZod = spec(cart('with-zod'), {
  about: 'a package has getters that throw',
  properties: [invariant('valid', ({ items }) => z.number().max(2).safeParse(items).success)],
});

const SETTINGS = {
  limits: {
    most: 2,
    get secret(): never {
      throw new Error('No secret is configured.');
    },
  },
};

export const withAGetter = spec(cart('with-a-getter'), {
  about: 'a constant has a getter that throws',
  properties: [invariant('valid', ({ items }) => items <= SETTINGS.limits.most)],
});
