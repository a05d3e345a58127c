import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  eventually,
  integer,
  invariant,
  type ProcessId,
  type Spec,
  spec,
  strong,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { checkCommand } from '../../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'job' | 'done' }, 'boss' | 'worker'>();

const boss = role({
  initial: () => Set<ProcessId>(),
  actions: {
    remind: (finished, { all }) =>
      all('worker').flatMap((id) =>
        finished.has(id) ? [] : step(finished, send(id, { kind: 'job' })),
      ),
  },
  on: { done: (finished, { from }) => step(finished.add(from)) },
});

const worker = role<boolean>({
  initial: () => false,
  on: { job: (_, { from }) => step(true, send(from, { kind: 'done' })) },
});

const jobs = protocol({
  name: 'jobs',
  parameters: { workers: integer(2, { from: 1, to: 9 }) },
  roles: ({ workers }) => ({
    boss: { count: 1, role: boss },
    worker: { count: workers, role: worker },
  }),
});

/** A check that is too large for its ordinary scope. */
function checkFour(scopes: Spec['scopes'], ...options: readonly string[]) {
  const subject = spec(jobs, {
    about: 'a boss reminds its workers until all are done',
    equalMessages: 'merged',
    properties: [
      invariant('only finished jobs are recorded', ({ boss, worker }) =>
        boss.every((finished) => finished.every((id) => worker.get(id) === true)),
      ),
      eventually('some job is done', ({ worker }) => worker.includes(true), {
        fairness: [weak('remind'), strong('receive job')],
      }),
    ],
    scopes,
  });
  return checkCommand(subject, '--set=workers=4', '--max-states=500', ...options);
}

const lossy = { loss: 1, duplication: 1 };
const proof = { network: 'any', workers: 5 } as const;

test('an unfinished check prints the command of the scope for any network, at its own size', async () => {
  expect((await checkFour({ lossy, proof })).text).toContain(
    `Checking only 'proof' may prove "only finished jobs are recorded" with far fewer states. npm run check jobs -- --scope proof --set workers=4 `,
  );
  expect((await checkFour({ lossy, proof }, '--scope=proof')).text).toContain(
    '✓ only finished jobs are recorded',
  );
});

test('if that scope has finished, it reports the result instead', async () => {
  const { text } = await checkFour({ proof, lossy });
  expect(text).toContain("In scope 'proof' (workers = 4), 1 safety property holds");
  expect(text).not.toContain('Checking only');
});

test('it does not name a scope whose network --set has replaced', async () => {
  const { text } = await checkFour({ lossy, proof }, '--set=network=unordered');
  expect(text).toContain('Fewer processes have fewer states');
  expect(text).not.toContain('Checking only');
});
