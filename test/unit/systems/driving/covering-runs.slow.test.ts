import { expect, test } from 'vitest';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import { descriptionOf } from '../../../../checker/search/semantics/transition-text.ts';
import {
  type CoverOptions,
  generateTestCases,
} from '../../../../checker/systems/driving/test-cases.ts';
import { transactionCommit } from '../../../../models/transaction-commit.ts';
import { circuitBreakerSpec } from '../../../../specs/circuit-breaker.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { transactionCommitSpec } from '../../../../specs/transaction-commit.ts';

const covers = async (spec = lockServerSpec, options?: CoverOptions) =>
  (await generateTestCases(spec, options)).map((run) => run.goalNames);

test('a few executions cover the whole model', async () => {
  expect(await covers()).toMatchInlineSnapshot(`
    [
      [
        "all have been inside",
        "client: ask",
        "client: ask, sends acquire",
        "client: idle → waiting by ask",
        "server: receive acquire",
        "server: receive acquire, sends granted",
        "server: size 0 → 1 by receive acquire",
        "client: receive granted",
        "client: receive granted, sends nothing",
        "client: waiting → inside by receive granted",
        "client: leave",
        "client: leave, sends release",
        "client: inside → done by leave",
        "server: receive release",
        "server: receive release, sends nothing",
        "server: size 1 → 0 by receive release",
      ],
      [
        "server: size 3 → 2 by receive release",
        "server: receive acquire, sends nothing",
        "server: size 1 → 2 by receive acquire",
        "server: size 2 → 3 by receive acquire",
        "server: receive release, sends granted",
      ],
      [
        "server: size 2 → 1 by receive release",
      ],
    ]
  `);
});

test('the executions are deterministic', async () => {
  const texts = async () =>
    (await generateTestCases(circuitBreakerSpec)).map(({ execution: run }) =>
      run.steps.map(({ transition }) => descriptionOf(transition)),
    );
  expect(await texts()).toEqual(await texts());
});

test('each change of a chosen part of the state is covered', async () => {
  const cover = { server: (queue: { readonly size: number }) => queue.size };
  const all = (await covers(lockServerSpec, { cover })).flat();
  expect(all.filter((goal) => /\d →/.test(goal))).toMatchInlineSnapshot(`
    [
      "server: size 0 → 1 by receive acquire",
      "server: 0 → 1 by receive acquire",
      "server: size 1 → 0 by receive release",
      "server: 1 → 0 by receive release",
      "server: 3 → 2 by receive release",
      "server: size 1 → 2 by receive acquire",
      "server: 1 → 2 by receive acquire",
      "server: size 2 → 3 by receive acquire",
      "server: 2 → 3 by receive acquire",
      "server: size 3 → 2 by receive release",
      "server: 2 → 1 by receive release",
      "server: size 2 → 1 by receive release",
    ]
  `);
});

test('pairs of consecutive changes of a process are covered', async () => {
  const options = { scope: 'the service crashes and restarts', pairs: true, set: { clients: 1 } };
  const all = (await covers(circuitBreakerSpec, options)).flat();
  expect(all.filter((goal) => /^breaker.*, then/.test(goal))).toMatchInlineSnapshot(`
    [
      "breaker: at halfOpen → closed by receive reply, then at closed → open by timer client",
      "breaker: calls.size 0 → 1 by receive call, then calls.size 1 → 0 by timer client",
      "breaker: calls.size 1 → 0 by timer client, then calls.size 0 → 1 by receive call",
      "breaker: at closed → open by timer client, then at open → halfOpen by timer rest",
      "breaker: at open → halfOpen by timer rest, then at halfOpen → closed by receive reply",
      "breaker: calls.size 0 → 1 by receive call, then calls.size 1 → 0 by receive reply",
      "breaker: calls.size 1 → 0 by receive reply, then calls.size 0 → 1 by receive call",
      "breaker: at open → halfOpen by timer rest, then at halfOpen → open by timer client",
      "breaker: at halfOpen → open by timer client, then at open → halfOpen by timer rest",
    ]
  `);
});

test('a state-machine model has no roles to drive', async () => {
  await expect(
    runsToDrive(transactionCommit, transactionCommitSpec),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ModelError: transaction-commit: a state-machine model has no processes for an implementation to replace. Write the model with protocol, and model a component that receives no messages, such as a cache, as a role with only actions.]`,
  );
});
