import { runsToDrive } from 'holds/vitest';
import { expect, test } from 'vitest';
import type { ProcessId } from 'holds';
import { lockServer } from '../models/lock-server.ts';
import { lockServerSpec } from '../specs/lock-server.ts';
import { Mutex } from '../src/mutex.ts';

function driver() {
  const mutex = new Mutex();
  const entered: ProcessId[] = [];
  return {
    roles: {
      server: {
        on: {
          acquire: ({ from }: { from: ProcessId }) =>
            void mutex.acquire().then(() => entered.push(from)),
          release: () => mutex.release(),
        },
      },
    },
    compare: (_: unknown, sent: readonly { to: ProcessId }[]) =>
      expect(entered.splice(0)).toEqual(sent.map(({ to }) => to)),
  };
}

for (const run of await runsToDrive(lockServer, lockServerSpec))
  test(run.name, () => run.drive(driver()));

test('the network duplicates a grant', async () => {
  const file = 'counterexamples/lock-server/duplication.json';
  const [run] = await runsToDrive(lockServer, lockServerSpec, { file });
  expect(await run?.follow(driver())).toBe(undefined);
});
