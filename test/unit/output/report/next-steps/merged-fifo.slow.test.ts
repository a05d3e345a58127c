import { expect, test } from 'vitest';
import { each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';
import { checkCommand } from '../../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'renew'; job: number },
  'worker' | 'store'
>();
const worker = role({
  initial: () => 'busy',
  actions: { renew: (me) => [1, 2].map((job) => step(me, send('store', { kind: 'renew', job }))) },
});
const store = role({ initial: () => 0, on: { renew: (_, { job }) => step(job) } });
const roles = () => ({ worker: { count: 1, role: worker }, store: { count: 1, role: store } });

const reportOf = async (options: { equalMessages?: 'merged'; capacity?: number }) => {
  const subject = spec(protocol({ name: 'leases', roles }), {
    about: 'a worker renews two leases over one connection',
    network: 'fifo',
    properties: [
      invariant(
        'the job is known',
        each('store', (job) => job <= 2),
      ),
    ],
    ...options,
  });
  return (await checkCommand(subject, '--max-states', '300')).text;
};

test('a report on merged messages that pile up in a FIFO channel suggests a capacity', async () => {
  const text = await reportOf({ equalMessages: 'merged' });
  expect(text).toContain('Equal messages count as one only if they are adjacent in their channel.');
  expect(text).toContain('alternating messages still pile up. Give the spec a capacity');
});

test('the capacity helps, and is not suggested before the messages are merged', async () => {
  expect(await reportOf({ equalMessages: 'merged', capacity: 2 })).toContain('HOLDS');
  expect(await reportOf({})).not.toContain('capacity');
});
