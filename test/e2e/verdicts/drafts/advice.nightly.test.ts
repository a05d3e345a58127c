// The advice for a first draft must end its search, or correct its spec, without hiding its bug.

import { describe, expect, test } from 'vitest';
import {
  choice,
  each,
  eventually,
  invariant,
  rulebook,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand, run } from '../../../unit/commands/cli/fake-io.ts';
import { jsonOf } from '../evidence/report.ts';
import { once } from './copies-never-end.ts';
import { idsAsKeys } from './ids-as-keys.ts';
import { paySpec } from './json-omits-assumptions.ts';
import { orders } from './merging-hides-a-bug.ts';

const [LIMIT, MERGED] = ['--max-states=5000', '--set=equalMessages=merged'];
const MERGING = 'Equal messages in flight count as one.';

const { role, protocol, step, send } = vocabulary<{ kind: 'put' | 'ok' }, 'client' | 'server'>();
const rules = rulebook({ isNew: (stored: number) => stored === 0 });
const client = role({
  initial: () => ({ done: false }),
  actions: { resend: (me) => !me.done && step(me, send('server', { kind: 'put' })) },
  on: { ok: () => step({ done: true }) },
});
const server = role({
  initial: () => ({ stored: 0 }),
  on: {
    put: ({ stored }, { from }) =>
      step({ stored: rules.isNew(stored) ? stored + 1 : stored }, send(from, { kind: 'ok' })),
  },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });
const resending = spec(protocol({ name: 'resending', rules, roles }), {
  about: 'a request is resent until it is answered',
  properties: [
    invariant(
      'is stored once',
      each('server', ({ stored }) => stored <= 1),
    ),
    eventually(
      'is done',
      each('client', ({ done }) => done),
      { fairness: weak('resend', 'deliver') },
    ),
  ],
});

describe('copies of a message that keep growing', () => {
  test.each([
    ['network=any', once],
    ['equalMessages=merged', resending],
  ])('get the one command --set %s (case %#)', async (setting, subject) => {
    const { code, out, text } = await checkCommand(subject, LIMIT);
    expect(out.match(/^ +npm run check .*/gm)?.map((line) => line.split('--set ')[1])).toEqual([
      setting,
    ]);
    expect(text).toContain('the search will never end');
    expect(text).not.toMatch(/longer|--for|symmetric|Fewer processes/);
    expect(code).toBe(3);
  });

  test.each([once, resending])('hold once they are merged (case %#)', async (subject) => {
    const { code, text } = await checkCommand(subject, MERGED);
    expect(text).toContain(MERGING);
    expect(code).toBe(0);
  });

  test('still show a retry that is not idempotent, in a trace that replays', async () => {
    const { code, files } = await checkCommand(resending, MERGED, '--set=isNew=true');
    expect(code).toBe(1);
    const file = [...files.keys()].find((path) => path.endsWith('.json'))!;
    expect(JSON.parse(files.get(file)!).parameters.equalMessages).toBe('merged');
    expect((await run(['replay', file], [resending], { files })).code).toBe(0);
  });

  test('come with what merging hides, and with the setting that brings it back', async () => {
    expect((await checkCommand(resending, LIMIT)).text).toMatch(/can hide a bug .* duplication=1/);
    expect((await checkCommand(orders)).code).toBe(1);
    expect((await checkCommand(orders, MERGED)).code).toBe(0);
    expect((await checkCommand(orders, MERGED, '--set=duplication=1')).code).toBe(1);
  });
});

describe('the setting equalMessages', () => {
  test("overrides the spec's own choice", async () => {
    const { text, code } = await checkCommand(
      paySpec,
      '--set=equalMessages=kept',
      '--max-states=200',
    );
    expect(text).not.toContain(MERGING);
    expect(code).toBe(3);
  });

  test('can differ between scopes, and is then no assumption of the whole check', async () => {
    const single = role({
      initial: () => step({}, send('server', { kind: 'put' }), send('server', { kind: 'put' })),
      on: { ok: () => false },
    });
    const model = protocol({
      name: 'twice',
      rules,
      roles: () => ({ ...roles(), client: { count: 1, role: single } }),
    });
    const scopes = { merged: { equalMessages: 'merged' }, kept: {} } as const;
    const report = await jsonOf(
      spec(model, { about: 'a request is sent twice', scopes, properties: [] }),
    );
    expect(report).toMatchObject({ assumptions: [], scopes: [{ states: 3 }, { states: 6 }] });
  });

  test('leaves its name to a parameter of the model', async () => {
    const parameters = { equalMessages: choice('merged', 'kept') };
    const subject = spec(protocol({ name: 'resending', rules, parameters, roles }), {
      about: 'a parameter has the name of a setting',
      properties: [
        eventually(
          'is done',
          each('client', ({ done }) => done),
          { fairness: weak('resend', 'deliver') },
        ),
      ],
    });
    const { text, code } = await checkCommand(subject, LIMIT);
    expect(text).not.toMatch(/count as one|--set equalMessages/);
    expect(code).toBe(3);
  });
});

test('the JSON report has the assumptions of the text report', async () => {
  const { assumptions } = await jsonOf(paySpec);
  expect(assumptions).toEqual([
    MERGING,
    'Only client processes can crash.',
    'The spec leaves out the action expire.',
  ]);
  expect((await checkCommand(paySpec)).text).toContain(`assumes ${assumptions.join(' ')}`);
});

describe('an object whose keys are process ids', () => {
  test('is told to become a Map of Immutable.js', async () => {
    expect((await checkCommand(idsAsKeys(true))).text).toContain('(use an Immutable.js Map)');
  });

  test('is not told to declare a symmetry', async () => {
    const { code, text } = await checkCommand(
      idsAsKeys(false),
      '--set=replicas=9',
      '--max-states=2000',
    );
    expect(text).toContain('Fewer processes');
    expect(text).not.toContain('symmetric: true');
    expect(code).toBe(3);
  });
});

test('a handler that only a variant needs is not just told to go', async () => {
  const guard = role({
    initial: () => ({ stored: 1 }),
    on: { put: ({ stored }) => rules.isNew(stored) && step({ stored: 0 }) },
  });
  const model = protocol({
    name: 'guarded',
    rules,
    roles: () => ({ ...roles(), server: { count: 1, role: guard } }),
  });
  const violates = 'keeps its value';
  const subject = (accept = {}) =>
    spec(model, {
      about: 'a late request is ignored',
      equalMessages: 'merged',
      accept,
      properties: [
        invariant(
          violates,
          each('server', ({ stored }) => stored === 1),
        ),
      ],
      variants: { overwrites: { set: { isNew: true }, violates } },
    });
  expect((await checkCommand(subject())).text).toContain(
    'If it acts or throws only after a bug, as in a variant, accept this warning.',
  );
  const { warnings, variants } = await jsonOf(
    subject({ 'handler-without-effect: server put': 'it guards' }),
  );
  expect(warnings).not.toContain('handler-without-effect: server put');
  expect(variants).toMatchObject([{ status: 'caught' }]);
});
