import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  environment,
  eventually,
  type Fairness,
  inEveryOrder,
  spec,
  strong,
  system,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { checkCommand } from '../../../commands/cli/fake-io.ts';
import { unfairTimer } from '../cases/unfair-timer.ts';

test.each([
  [false, "'tick' (without which no timer becomes due)"],
  [true, "'deliver' (abort from standby to participant)"],
])('with anyStep assumed (%s), the step without fairness is %s', async (isAssumed, step) => {
  const { text } = await checkCommand(unfairTimer, `--set=assumesAnyStep=${isAssumed}`);
  expect(text).toContain(`not weakly fair: ${step}.`);
  expect(text).toContain('api-liveness-and-fairness.md#missing-fairness');
  expect(text).not.toContain('weak(anyStep)');
});

test('a step that is repeatedly disabled lacks strong fairness', async () => {
  const crossing = system({
    name: 'crossing',
    define: () =>
      behaviour(
        { green: false, crossed: false },
        {
          toggle: ({ green }) => ({ green: !green }),
          cross: ({ green }) => green && { crossed: true },
        },
      ),
  });
  const checkWith = (...fairness: Fairness[]) =>
    checkCommand(
      spec(crossing, {
        about: 'a light',
        properties: [eventually('crosses', ({ crossed }) => crossed, { fairness })],
      }),
    );
  const { text } = await checkWith(weak('toggle', 'cross'));
  expect(text.match(/not \w+ fair: .*?\./g)).toEqual(["not strongly fair: 'cross'."]);
  expect((await checkWith(weak('toggle'), strong('cross'))).code).toBe(0);
});

test('the only fault that is listed is a restart, by a name that no action has', async () => {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  const node = role<boolean>({ initial: () => false, actions: { restart: () => step(true) } });
  const model = protocol({ name: 'job', roles: () => ({ node: { count: 1, role: node } }) });
  const checkWith = (...fairness: Fairness[]) =>
    checkCommand(
      spec(model, {
        about: 'a job',
        faults: { crash: 1, restart: 1 },
        properties: [
          eventually(
            'ends',
            each('node', (isDone) => isDone),
            { fairness },
          ),
        ],
      }),
    );
  expect((await checkWith()).text).toContain("fair: 'restart' (node).");
  const { text } = await checkWith(weak('restart'));
  expect(text).toContain("fair: environment('restart') (node).");
  expect(text).not.toContain('would not help');
  expect((await checkWith(weak('restart', environment('restart')))).code).toBe(0);
});

test('the steps of async code are named by their tasks, without the faults', async () => {
  class Store {
    isSaved = false;
    async save() {
      this.isSaved = true;
    }
  }
  const model = inEveryOrder({
    name: 'saving',
    world: { store: new Store() },
    tasks: { ann: ({ store }) => store.save() },
  });
  const saving = spec(model, {
    about: 'one write',
    properties: [eventually('saved', ({ store }) => store.isSaved)],
  });
  expect((await checkCommand(saving, '--set=crash=1')).text).toContain("fair: 'ann' (ann).");
});
