import { expect, test } from 'vitest';
import {
  because,
  behaviour,
  integer,
  invariant,
  reachable,
  type Spec,
  type SubjectOf,
  spec,
  system,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { run } from './fake-io.ts';
import { ticketSpec } from './tickets.ts';

const checked = (line: string, one = ticketSpec) => run(`check ${line}`.split(' '), [one]);

test('a spec is searched in all its scopes but the deep one', async () => {
  const { code, out } = await checked('tickets --details', {
    ...ticketSpec,
    accept: { 'variant-not-caught': 'no scope has both two buyers and a crash' },
  });
  expect(code).toBe(0);
  expect(out).toContain('HOLDS  tickets');
  expect(out).toMatch(/one buyer and a crash +\d+ states/);
  expect(out).toMatch(/two buyers +\d+ states/);
  expect(out).not.toMatch(/deep +\d+ states/);
  expect(out).toContain('\n  deep (deep, not searched)\n');
  expect(out).toContain('Skipped: 1 deep scope (--all).');
  // Each witness is reached in one of them.
  expect(out).toMatch(/reached in 1 step +an office has crashed \(in .one buyer and a crash.\)/);
  expect(out).toContain('discard: a message is dropped because its receiver is down');
  expect(out).toContain('1 of 2 rules returned more than one value');
  expect(out).toContain('[constant-rule: isPolite]');
  // It is an assumption, not an action that was never taken.
  expect(out.match(/.*wave.*/g)).toEqual([expect.stringContaining('leaves out the action wave')]);
});

test('--scope searches one scope, where a missing witness is no failure', async () => {
  const { code, out } = await checked('tickets --scope deep --format json');
  const { scope, parameters } = JSON.parse(out);
  expect({ code, scope }).toEqual({ code: 0, scope: 'deep' });
  expect(parameters).toMatchObject({ buyers: 3, crash: 1 });
  expect((await checked('tickets --scope depp')).err).toContain(
    'There is no scope of tickets named "depp". Did you mean deep?',
  );
});

const stairs = system({
  name: 'stairs',
  parameters: { top: integer(2, { from: 1, to: 9 }) },
  define: ({ top }) =>
    behaviour({ step: 0 }, { up: ({ step }) => step < top && { step: step + 1 } }),
});

test('the witnesses of other scopes do not make the verdict of one scope worse', async () => {
  const stairsSpec = spec(stairs, {
    about: 'stairs',
    properties: [reachable('the fifth step', ({ step }) => step === 5)],
    scopes: { low: { top: 2 }, high: { top: 7 } },
  });
  const { code, out } = await checked('stairs --scope low', stairsSpec);
  expect(code).toBe(0);
  expect(out).toContain('HOLDS  stairs  no witness reached in this scope');
  expect(out).toContain(
    `"the fifth step" is not reached in scope 'low'. Other scopes or settings may reach it.`,
  );
});

test('a reason of the author comes together with the state', async () => {
  const isLow = invariant<SubjectOf<typeof stairs>>(
    'stays low',
    ({ step }) => step < 2 || because('somebody may fall'),
  );
  const { out } = await checked('stairs', spec(stairs, { about: 'stairs', properties: [isLow] }));
  expect(out).toContain('somebody may fall');
  expect(out).toContain(
    'fails after 2 steps (a shortest counterexample).\n    somebody may fall\n  In the last state: step 2.',
  );
});

test('a variant replaces a rule, and is searched until it is violated', async () => {
  const { code, out } = await checked('tickets --variant sells-twice');
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  tickets, variant sells-twice  as expected');
  expect(out).toContain('  scope       two buyers');
});

test('a variant that no scope catches is a failure: 1', async () => {
  // A crash comes with one buyer only, who never asks twice.
  const { code, out } = await checked('tickets --variant forgets-the-sale');
  expect(code).toBe(1);
  expect(out).toContain('variant forgets-the-sale  NOT as expected');
});

test('--max-states counts the states of all scopes', async () => {
  const { states } = JSON.parse((await checked('tickets --format json')).out);
  const { code, out } = await checked(`tickets --format json --max-states ${states - 1}`);
  expect(code).toBe(3);
  expect(JSON.parse(out)).toMatchObject({ complete: false, states: states - 1 });
});

test('--mutate finds a rule without effect, and a missing scope', async () => {
  const { code, out } = await checked('tickets --mutate');
  expect(code).toBe(1);
  expect(out).toMatch(/✓ isFree +true +"one buyer has the ticket", 6 steps, two buyers/);
  expect(out).toMatch(/✓ isFree +false +"somebody has it" is unreachable/);
  expect(out).toMatch(/✗ isPolite +true +not tested: the rule always returns this value anyway/);
  expect(out).toMatch(/✗ office.sold +forgotten by a crash +nothing breaks/);
  expect(out).toContain(
    '3 of 5 mutations break a property; 1 survives without an explanation; 1 is not tested',
  );
});

test('--mutate accepts reasons from the spec, and --shard', async () => {
  const explained: Spec = {
    ...ticketSpec,
    spare: { isPolite: 'manners', 'office.sold': 'one buyer asks once' },
  };
  const { code, out } = await checked('tickets --mutate', explained);
  expect(code).toBe(0);
  expect(out).toContain('nothing breaks: one buyer asks once');
  const parts = [1, 2].map((part) => checked(`tickets --mutate --shard ${part}/2`, explained));
  const counted = (await Promise.all(parts)).map((one) => /of (\d) mutations/.exec(one.out)?.[1]);
  expect(counted).toEqual(['3', '2']);
});

test('--mutate reports searches that reach the time limit as undecided', async () => {
  const outOfTime = async (...asked: Parameters<typeof checkConfiguration>) => ({
    ...(await checkConfiguration(...asked)),
    ...({ outcome: 'inconclusive', complete: false, stopped: 'time', properties: [] } as const),
  });
  const mutate = (searches: typeof checkConfiguration) =>
    run('check tickets --mutate --max-seconds 9'.split(' '), [ticketSpec], { check: searches });
  const first = await mutate(outOfTime);
  expect(first).toMatchObject({ code: 3, out: '' });
  expect(first.err).toContain('No rule of tickets was tested');
  expect(first.err).toContain('the time limit of 9 seconds (--max-seconds)');
  const { code, out } = await mutate((one, options) =>
    (one.mutation === undefined ? checkConfiguration : outOfTime)(one, options),
  );
  expect(code).toBe(1);
  expect(out).toMatch(
    /\? isFree +true +undecided within --max-seconds: nothing breaks in \d+ states/,
  );
  expect(out).toContain('0 of 5 mutations break a property; 1 is not tested; 4 are');
});

test('a violation ends the search, and with --keep-going every scope is searched, and each property decided', async () => {
  const two = spec(stairs, {
    about: 'stairs',
    properties: [
      invariant('stays low', ({ step }) => step < 3),
      invariant('stays on the ground', ({ step }) => step < 1),
      reachable('the fifth step', ({ step }) => step === 5),
    ],
    scopes: { low: { top: 2 }, high: { top: 7 } },
  });
  const first = await checked('stairs --details', two);
  expect(first.out).toContain('violated after 1 step  stays on the ground');
  expect(first.out).toContain('To check the other properties too, add --keep-going');
  expect(first.files.size).toBe(3);
  const { code, out, files } = await checked('stairs --keep-going --details', two);
  expect(code).toBe(1);
  expect(out.match(/(violated after|reached in) \d steps? {2}.*/g)).toEqual([
    'violated after 3 steps  stays low',
    'violated after 1 step   stays on the ground',
    "reached in 5 steps      the fifth step (in 'high')",
  ]);
  expect(out.match(/(?<=^Violated: ).*/gm)).toEqual(['stays low', 'stays on the ground']);
  expect([...files.keys()].filter((path) => path.endsWith('.svg'))).toEqual([
    'counterexamples/stairs/stays-low.svg',
    'counterexamples/stairs/stays-on-the-ground.svg',
  ]);
});
