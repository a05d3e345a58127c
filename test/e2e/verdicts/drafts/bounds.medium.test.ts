// A bound that prunes the very step which violates an invariant.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  each,
  eachStep,
  invariant,
  type Spec,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { jsonOf } from '../evidence/report.ts';
import { paySpec } from './bound-hides-the-violation.ts';
import { ledgerSpec } from './bound-ledger-duplicate.ts';
import { mirrorSpec, toleratedMirrorSpec } from './bound-one-down.ts';
import { poolSpec } from './bound-pool-overflow.ts';
import { retrySpec } from './bound-retry-budget.ts';
import { windowSpec } from './bound-send-window.ts';
import { electionSpec } from './bound-two-leaders.ts';

const CODE = 'bound-hides-violation';

async function warningsOf(subject: Spec, options: Parameters<typeof check>[1] = {}) {
  const { diagnostics } = await check(subject, options);
  return diagnostics.filter(({ code }) => code === CODE);
}

test.each([
  ['charges', 2, paySpec],
  ['entries', 6, ledgerSpec],
  ['open', 7, poolSpec],
  ['attempts', 4, retrySpec],
  ['inFlight', 3, windowSpec],
  ['leaders', 2, electionSpec],
])(
  'the warning says that %s must be %i, which shows the violation',
  async (bound, size, subject) => {
    const { name } = subject.properties[0]!;
    const { code, text } = await checkCommand(subject, '--strict');
    expect(text).toContain(
      `The bound ${bound} ≤ ${size - 1} prunes a step that violates "${name}"`,
    );
    expect(text).toContain(`To see the counterexample, raise ${bound} to ${size},`);
    expect(code).toBe(1);
    expect((await check(subject, { set: { [bound]: size } })).counterexample?.property).toBe(name);
  },
);

test.each([{ engine: 'reference' }, { strategy: 'dfs' }] as const)(
  'a bound that prunes in few states is found with %j',
  async (options) => {
    expect(await warningsOf(electionSpec, options)).toHaveLength(1);
  },
);

test('a bound that states an assumption can accept the warning', async () => {
  expect(await jsonOf(mirrorSpec)).toMatchObject({
    code: 0,
    warnings: [`${CODE}: the data survives`],
  });
  expect(await jsonOf(toleratedMirrorSpec, '--strict')).toMatchObject({ code: 0, warnings: [] });
});

const { role, protocol, step, start } = vocabulary<never, 'client', 'retry'>();

/** It pays whenever its timer fires. */
const client = role({
  initial: () => step({ tries: 0, spent: 0 }, start('retry', 3)),
  timers: {
    retry: ({ tries, spent }) => step({ tries: tries + 1, spent: spent + 50 }, start('retry', 3)),
  },
});
const model = protocol({ name: 'retries', roles: () => ({ client: { count: 1, role: client } }) });
const about = 'a client gives up in time';

const paying = (scopes = {}) =>
  spec(model, {
    about,
    scopes,
    bounds: {
      tries: atMost(2, 'client', ({ tries }) => tries),
      spent: atMost(100, 'client', ({ spent }) => spent),
    },
    properties: [
      stepInvariant(
        'is cheap',
        eachStep('client', (_, { spent }) => spent < 120),
      ),
    ],
  });

test.each(['unordered', 'any'])(
  'a step may need two bounds raised, with network=%s',
  async (network) => {
    const [warning] = await warningsOf(paying(), { set: { network } });
    expect(warning?.seen).toContain('The bounds tries ≤ 2 and spent ≤ 100 prune a step');
    expect(warning?.remedy).toContain('raise tries to 3 and spent to 150,');
    const set = { network, tries: 3, spent: 150 };
    expect((await check(paying(), { set })).outcome).toBe('violated');
  },
);

test('a bound on whole states is found with network=any', async () => {
  const subject = spec(model, {
    about,
    network: 'any',
    bounds: { eager: atMostOverall(0, ({ client }) => client.count(({ tries }) => tries > 2)) },
    properties: [
      invariant(
        'gives up',
        each('client', ({ tries }) => tries <= 2),
      ),
    ],
  });
  expect(await warningsOf(subject)).toHaveLength(1);
});

test('the warning names its scope, and is dropped if another one shows the violation', async () => {
  const [warning] = await warningsOf(paying({ small: { tries: 1 }, usual: {} }));
  expect(warning?.seen).toContain("In the scope 'usual', the bounds");
  const shown = paying({ usual: {}, large: { tries: 3, spent: 150 } });
  expect((await check(shown)).outcome).toBe('violated');
  expect(await warningsOf(shown)).toEqual([]);
});

test('an invariant gets no warning if it throws beyond the bounds, or the search skips it', async () => {
  const subject = spec(model, {
    about,
    bounds: { tries: atMost(2, 'client', ({ tries }) => tries) },
    properties: [
      invariant(
        'throws',
        each('client', ({ tries }) => ['a', 'b', 'c'][tries]!.length > 0),
      ),
      invariant(
        'reads the network',
        ({ client }, { inFlight }) =>
          inFlight.size === 0 && client.every(({ tries }) => tries <= 2),
      ),
    ],
  });
  expect((await warningsOf(subject)).map(({ subject }) => subject)).toEqual(['reads the network']);
  expect(await warningsOf(subject, { set: { network: 'any' } })).toEqual([]);
});
