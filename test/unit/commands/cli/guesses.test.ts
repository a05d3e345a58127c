import { expect, test, vi } from 'vitest';
import { optionsConsumedByNpm } from '../../../../checker/commands/cli/npm-options.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { run } from './fake-io.ts';
import { roomSpec } from './small-specs.ts';

const specs = [
  roomSpec,
  { ...lockServerSpec, section: 'Locks' },
  { ...roomSpec, name: 'fencing', section: 'Locks', scopes: { 'one, alone': {}, two: {} } },
  { ...roomSpec, name: 'two-phase-commit', section: '3. Transactions' },
];
const check = (line: string, outside = {}) => run(['check', ...line.split(' ')], specs, outside);

test.each([
  ['two-phase', 'Did you mean two-phase-commit?'],
  ['room --max-dept 10', 'Did you mean --max-depth?'],
  ['room --guests 3', "Unknown option '--guests'."],
  ['room --show nothing', 'There is no witness of room named "nothing".'],
  ['fencing --scope x', 'Choose from:\n  one, alone\n  two\n'],
  ['lock-server --set qqqqq=5', ' partition,'],
  ['room rom', 'Did you mean room?'],
  ['room fencing --for 1m', '--for works with a single spec, but 2 were named.'],
])('check %s is answered before any search', async (line, advice) => {
  const search = vi.fn();
  expect(await check(line, { check: search })).toMatchObject({
    code: 2,
    err: expect.stringContaining(advice),
  });
  expect(search).not.toHaveBeenCalled();
});

test('several names check each of these specs', async () => {
  const { code, out } = await check('two-phase-commit room');
  expect([code, out.match(/(?<=HOLDS {2})[\w-]+/g)]).toEqual([0, ['two-phase-commit', 'room']]);
});

test('--show takes a part of a name', async () => {
  const { files } = await check('room --show everybody');
  expect([...files.keys()].join()).toContain('everybody-has-been-inside.svg');
});

test('the file of a model leads to that of its spec', async () => {
  const files = new Map([
    ['models/room.ts', ''],
    ['specs/room.ts', ''],
  ]);
  const { err } = await run(
    ['check', 'models/room.ts'],
    { 'models/room.ts': () => ({}) },
    { files },
  );
  expect(err).toBe('models/room.ts does not export a spec. Did you mean specs/room.ts?\n');
});

test('the error of a model that several specs import is reported once', async () => {
  const load = () => Promise.reject(new Error('Unexpected ";"'));
  const { code, err } = await run(['check', 'room'], {
    'specs/hall.ts': load,
    'specs/room.ts': load,
  });
  expect([code, err.match(/^\S.*/gm)]).toEqual([
    2,
    [expect.stringMatching(/^specs\/room.ts .*Unexpected/)],
  ]);
});

test('--all names a new spec, and the command that updates only that one', async () => {
  const { files } = await check('room --all --update');
  const { code, out } = await check('two-phase-commit --all', { files });
  expect(code).toBe(1);
  expect(out).toContain('two-phase-commit is new');
  expect(out).toContain('npm run check two-phase-commit -- --all --update');
  expect(out).not.toContain('out of date');
});

test.each([
  [{ npm_config_strict: 'true' }, '--strict'],
  [{ npm_config_symmetry: '' }, '--no-symmetry'],
])('with %j, npm has consumed an option, so nothing is checked', async (environment, option) => {
  expect(await check('room', { npmOptions: optionsConsumedByNpm(environment) })).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining(`npm consumed ${option} instead of passing it on.`),
  });
});

test("npm's own settings are not taken for options", () => {
  expect(optionsConsumedByNpm({ npm_config_loglevel: 'silent', npm_config_depth: '0' })).toEqual(
    [],
  );
});
