import { expect, test } from 'vitest';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import type { ProcessId } from '../../../../checker/index.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';

/** Lets two in at once. */
class Mutex {
  readonly #callers: (() => void)[] = [];

  acquire(): Promise<void> {
    return new Promise((enter) => {
      this.#callers.push(enter);
      if (this.#callers.length <= 2) enter();
    });
  }

  release(): void {
    this.#callers.shift();
    this.#callers[0]?.();
  }
}

test('a divergence shows the steps that lead to it', async () => {
  const runs = await runsToDrive(lockServer, lockServerSpec);
  const messages: string[] = [];
  for (const run of runs) {
    const mutex = new Mutex();
    const entered: ProcessId[] = [];
    const driving = run.drive({
      roles: {
        server: {
          on: {
            acquire: ({ from }) => void mutex.acquire().then(() => entered.push(from)),
            release: () => mutex.release(),
          },
        },
      },
      compare: (_, sent) => expect(entered.splice(0)).toEqual(sent.map(({ to }) => to)),
    });
    await driving.catch((error: Error) => messages.push(error.message));
  }
  expect(messages[0]).toMatchInlineSnapshot(`
    "The implementation differs from lock-server after step 6:

       1  client-1  ask: idle → waiting
       2  server    receives acquire from client-1: + [client-1]
       3  client-1  receives granted from server: waiting → inside
       4  client-1  leave: inside → done; sends release to server (has not arrived)
       5  client-2  ask: idle → waiting
       6  server    receives acquire from client-2: + [client-2]

    expected [ client-2 ] to deeply equal []"
  `);
});
