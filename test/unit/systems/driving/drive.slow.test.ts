import { expect, test } from 'vitest';
import { type Driver, runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { observedRemoveSet } from '../../../../models/observed-remove-set.ts';
import { circuitBreakerSpec } from '../../../../specs/circuit-breaker.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { observedRemoveSetSpec } from '../../../../specs/observed-remove-set.ts';

const [first] = await runsToDrive(lockServer, lockServerSpec);
const drive = (roles: Driver['roles']) => first!.drive({ roles, compare: () => {} });
const nothing = () => {};

test('a missing handler is named, and an unknown one', async () => {
  await expect(drive({ server: {} })).rejects.toThrowErrorMatchingInlineSnapshot(
    `[UsageError: The trace contains the step "server: receives acquire from client-1", but the driver has no function for it. Add roles.server.on.acquire.]`,
  );
  await expect(
    drive({ server: { on: { acquire: nothing, relaese: nothing } } }),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[UsageError: Invalid driver: There is no message handler of role server named "relaese". Did you mean release?]`,
  );
  await expect(drive({ sever: {} })).rejects.toThrowErrorMatchingInlineSnapshot(
    `[UsageError: Invalid driver: There is no role named "sever". Did you mean server?]`,
  );
});

test('a fault that has no handler can be left out', async () => {
  const runs = await runsToDrive(lockServer, lockServerSpec, { set: { crash: 1, restart: 1 } });
  const on = { acquire: nothing, release: nothing };
  const drives = async () => {
    for (const run of runs) await run.drive({ roles: { server: { on } }, compare: nothing });
  };
  await expect(drives()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[UsageError: The trace contains the step "server: crashes", but the driver has no function for it. Add roles.server.crash, or leave the fault untested: { set: { crash: 0 } }.]`,
  );
});

test('the spec must belong to the model', async () => {
  await expect(runsToDrive(lockServer, circuitBreakerSpec)).rejects.toThrow(
    'circuit-breaker is a spec of circuit-breaker, not of lock-server.',
  );
});

test('the return value of a handler travels with the messages of the step, and with their duplicates', async () => {
  const runs = await runsToDrive(observedRemoveSet, observedRemoveSetSpec, {
    scope: 'each fault once',
    set: { crash: 0, restart: 0 },
  });
  let arrived = 0;
  for (const run of runs)
    await run.drive({
      roles: {
        replica: {
          actions: { add: nothing, remove: nothing, gossip: (self) => ({ from: self }) },
          on: {
            state({ from }, _, carried) {
              expect(carried).toEqual({ from });
              arrived++;
            },
          },
        },
      },
      compare: nothing,
    });
  expect(runs.flatMap(({ covers }) => covers)).toContain('replica: duplication');
  expect(arrived).toBeGreaterThan(1);
});

test.each([
  [{ file: 'none.json' }, 'the file none.json does not exist'],
  [
    { file: 'counterexamples/circuit-breaker/half-open-lets-all-through.json' },
    'is a trace of circuit-breaker',
  ],
  [{ file: 'none.json', pairs: true }, 'Remove pairs from the options.'],
])('a file must contain an execution of the spec: %j', async (options, said) => {
  await expect(runsToDrive(lockServer, lockServerSpec, options)).rejects.toThrow(said);
});
