import { expect, test } from 'vitest';
import {
  alwaysEventually,
  anyStep,
  eventually,
  eventuallyAlways,
  integer,
  invariant,
  observe,
  processes,
  spec,
  vocabulary,
  weak,
} from '../../../../../../checker/index.ts';
import { checkCommand } from '../../../../commands/cli/fake-io.ts';
import { searchSpec } from '../../../search-spec.ts';

const { protocol, role, send, step } = vocabulary<{ kind: 'note' | 'go' }, 'node' | 'source'>();

/** The history looks at the mark of one node, whose slot is another in each permuted state. */
function historyOf(special: number) {
  const id = processes('node', 3)[special]!;
  const node = role<boolean>({ initial: () => [step(false), step(true)] });
  const source = role<number>({ initial: () => 0, actions: { go: (n) => n < 3 && step(n + 1) } });
  const roles = () => ({
    node: { count: 3, symmetric: true, role: node },
    source: { count: 1, role: source },
  });
  return observe(protocol({ name: 'marks', roles }), {
    initial: ({ node }) => ({ marks: node, isSet: false }),
    note: { source: (_, after) => after },
    record: (history, n) =>
      history.marks.get(id) && n === 3 ? { ...history, isSet: true } : history,
  });
}

test.each([0, 1, 2])('a history that names node %i is noticed', async (special) => {
  const model = historyOf(special);
  const liveness = spec(model, {
    about: 'liveness',
    properties: [
      eventuallyAlways('p', ({ node }, { history }) => !history.isSet || node.every(Boolean), {
        fairness: weak('go'),
      }),
    ],
  });
  expect(await searchSpec(liveness, { symmetry: true })).toMatchObject({
    outcome: 'violated',
    whyUnreduced: expect.stringContaining('history record'),
  });
  const safety = spec(model, {
    about: 'safety',
    properties: [invariant('p', ({ node }, { history }) => !history.isSet || node.every(Boolean))],
  });
  await expect(searchSpec(safety, { symmetry: true })).rejects.toThrow('history record');
});

test('goal-undone shows the loss of a message, although its delivery leads to the same state', async () => {
  const node = role<boolean>({
    initial: () => false,
    on: { note: (me) => step(me), go: () => step(true) },
  });
  const source = role<number>({
    initial: () => 0,
    actions: {
      first: (n, { all }) =>
        n === 0 && all('node').map((to) => step(1, send(to, { kind: 'note' }))),
      second: (n, { all }) => n === 1 && all('node').map((to) => step(2, send(to, { kind: 'go' }))),
    },
  });
  const roles = () => ({
    node: { count: 3, symmetric: true, role: node },
    source: { count: 1, role: source },
  });
  const one = spec(protocol({ name: 'notes', roles }), {
    about: 'a note',
    faults: { loss: 'unlimited' },
    properties: [
      eventually(
        'p',
        ({ node, source }, { inFlight }) =>
          node.some(Boolean) ||
          (source.includes(1) && inFlight.some(({ message }) => message.kind === 'note')),
        { fairness: weak('first', 'second', 'deliver') },
      ),
    ],
  });
  const { code, text } = await checkCommand(one, '--details');
  expect(code).toBe(0);
  expect(text).toContain('symmetry reduced');
  expect(text).toContain('goal-undone');
});

test('--for does not mistake the fewer states under symmetry for a bound that is too low', async () => {
  const source = role<boolean>({
    initial: () => false,
    actions: {
      pick: (isBusy, { all }) =>
        !isBusy && all('node').map((to) => step(true, send(to, { kind: 'go' }))),
    },
    on: { note: () => step(false) },
  });
  const node = role<boolean>({
    initial: () => false,
    actions: { finish: (isBusy) => isBusy && step(false, send('source', { kind: 'note' })) },
    on: { go: () => step(true) },
  });
  const model = protocol({
    name: 'jobs',
    parameters: { nodes: integer(2, { from: 1, to: 4 }) },
    roles: ({ nodes }) => ({
      source: { count: 1, role: source },
      node: { count: nodes, symmetric: true, role: node },
    }),
  });
  const one = spec(model, {
    about: 'one job at a time',
    properties: [
      alwaysEventually('p', ({ source }) => source.includes(false), { fairness: weak(anyStep) }),
    ],
  });
  expect((await checkCommand(one, '--for', '1m')).text).toContain('2 → 4');
});
