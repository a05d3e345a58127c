import { behaviour, forEach, invariant, processes, type ProcessId, type Spec, spec, system, value } from 'holds';
import { Set } from 'immutable';

const managers = processes('manager', 3);

const commit = system({
  name: 'commit',
  define: () =>
    behaviour(
      { working: Set(managers), messages: Set<{ kind: 'prepared'; by: ProcessId }>() },
      {
        prepare: forEach(
          managers,
          ({ working, messages }, by) =>
            working.has(by) && {
              working: working.delete(by),
              messages: messages.add(value({ kind: 'prepared', by })),
            },
        ),
      },
      { symmetric: [managers] },
    ),
});

export const commitSpec: Spec = spec(commit, {
  about: 'managers prepare',
  properties: [
    invariant('a prepared manager is not working', ({ working, messages }) =>
      messages.every(({ by }) => !working.has(by)),
    ),
  ],
});

const accounts = ['ann', 'bob', 'cy'] as const;
const pairs = accounts.flatMap((from) => accounts.map((to) => ({ from, to })));

const bank = system({
  name: 'bank',
  define: () =>
    behaviour(
      { balance: { ann: 2, bob: 0, cy: 0 } },
      {
        transfer: forEach(pairs, ({ balance }, { from, to }) =>
          from !== to && balance[from] > 0 && {
            balance: { ...balance, [from]: balance[from] - 1, [to]: balance[to] + 1 },
          }),
      },
    ),
});

export const bankSpec: Spec = spec(bank, {
  about: 'transfers between accounts',
  properties: [invariant('no money is lost', ({ balance: { ann, bob, cy } }) => ann + bob + cy === 2)],
});
