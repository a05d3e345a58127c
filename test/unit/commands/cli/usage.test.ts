import { expect, test } from 'vitest';
import { COMMANDS } from '../../../../checker/commands/cli/options.ts';
import { run } from './fake-io.ts';
import { roomSpec, smallSpecs } from './small-specs.ts';

/** The error message for a wrong command line. */
async function complaint(line: string): Promise<string> {
  const { code, out, err } = await run(line.split(' '), smallSpecs);
  expect(code).toBe(2);
  expect(out).toBe('');
  expect(err.endsWith('\n')).toBe(true);
  return err.trimEnd();
}

test.each([
  ['check rom', 'There is no spec named "rom". Did you mean room?'],
  ['check specs/rom.ts', 'The file specs/rom.ts does not exist.'],
  ['check specs/rom.ts --all', 'The file specs/rom.ts does not exist.'],
  [
    'check room --variant unlokced',
    'There is no variant of room named "unlokced". Did you mean unlocked?',
  ],
  [
    'check room --set guests=zero',
    'guests=zero is invalid: guests must be an integer from 1 to 4. Try guests=2.',
  ],
  [
    'check room --set guests=99',
    'guests=99 is invalid: guests must be an integer from 1 to 4. Try guests=4.',
  ],
  ['check room --set guest=1', 'There is no parameter of room named "guest". Did you mean guests?'],
  [
    'check room --set guests',
    '--set guests is invalid: write --set guests=VALUE, with no spaces around the =.',
  ],
  [
    'check room --sweep guests=3..1',
    '--sweep guests=3..1 is invalid: write --sweep guests=1..3 or --sweep guests=1,2,5, with no spaces.',
  ],
  [
    'check room --sweep guests',
    '--sweep guests is invalid: write --sweep guests=1..3, with no spaces around the =.',
  ],
  [
    'check room --sweep inside=1..999 --sweep guests=1..2',
    '--sweep guests=1..2 exceeds the limit of 1000 combinations.',
  ],
  [
    'check room --sweep guests=3..5',
    'guests=5 is invalid: guests must be an integer from 1 to 4. Try guests=4.',
  ],
  [
    'check room --sweep guests=1, 2',
    '--sweep guests=1, is invalid: write --sweep guests=1..3 or --sweep guests=1,2,5, with no spaces.',
  ],
  [
    'check room --set guests = 2',
    '--set guests is invalid: write --set guests=VALUE, with no spaces around the =.',
  ],
  [
    'check room --set guests= 2',
    '--set guests= is invalid: write --set guests=VALUE, with no spaces around the =.',
  ],
  [
    'check room --set guests=2 locked=false',
    'Each setting needs its own --set: --set locked=false',
  ],
  ['check ROOM', 'There is no spec named "ROOM". Did you mean room?'],
  [
    'check room --max-states 10,000',
    '--max-states 10,000 is invalid: expected an integer of at least 1.',
  ],
  [
    'check room --sweep guest=1,2',
    'There is no parameter of room named "guest". Did you mean guests?',
  ],
  ['check room --sweep guests=1,2 --show everybody', '--show cannot be combined with --sweep.'],
  ['check room --sweep guests=1,2 --disk folder', '--disk cannot be combined with --sweep.'],
  [
    'check room --strategy dfs --disk folder',
    '--disk requires a breadth-first search with the fast engine.',
  ],
  ['check room --max-states -5', '--max-states -5 is invalid: expected an integer of at least 1.'],
  [
    'check room --max-depth deep',
    '--max-depth deep is invalid: expected an integer of at least 1.',
  ],
  ['check room --max-seconds 0', '--max-seconds 0 is invalid: expected an integer of at least 1.'],
  [
    'check room --seed 4294967296',
    '--seed 4294967296 is invalid: expected an integer of at most 4294967295.',
  ],
  [
    'check room --workers 2 --strategy dfs',
    '--workers 2 cannot be combined with --strategy dfs, which is single-threaded.',
  ],
  [
    'check room --strategy dfss',
    '--strategy dfss is invalid: expected bfs, dfs, guided, random or parallel. Did you mean dfs?',
  ],
  ['check room --symmetry yes', '--symmetry yes is invalid: expected on, off or prove.'],
  ['check room --format xml', '--format xml is invalid: expected text or json.'],
  ['check room --disk ', '--disk is empty: expected a folder name.'],
  ['check room --formt json', "Unknown option '--formt'. Did you mean --format?"],
  ['check room --ablate', "Unknown option '--ablate'. Did you mean one of --mutate, --update?"],
  ['check room --compact', "Unknown option '--compact'. See --help."],
  ['check room --zzzzzzzzzz', "Unknown option '--zzzzzzzzzz'. See --help."],
  ['check room --variant', "Option '--variant <name>' argument missing."],
  [
    'explore room 1000',
    'Too many arguments. Put options after --, as in: npm run check raft -- --max-states 1000',
  ],
  ['check --update', '--update requires --all.'],
  ['check --max-states 5', '--max-states requires a spec name: npm run check NAME -- …'],
  [
    'check --all --set guests=1',
    '--set cannot be combined with --all, which always uses the settings declared in the spec.',
  ],
  ['check rom --all', 'There is no spec named "rom". Did you mean room?'],
  [
    'explore',
    'Name a spec or a saved trace: npm run explore NAME, or npm run explore counterexamples/NAME/TRACE.json. To list the specs, run npm run check.',
  ],
  ['explore room --port http', '--port http is invalid: expected an integer of at least 1024.'],
  ['explore room --port 70000', '--port 70000 is invalid: expected an integer of at most 65535.'],
  ['explore rom', 'There is no spec named "rom". Did you mean room?'],
  ['explore room --scope nosuch', 'There is no scope of room named "nosuch". None are available.'],
  ['replay', "Missing required argument 'file'."],
  ['replay nothing.json', 'The file nothing.json does not exist.'],
  ['chekc room', 'There is no command named "chekc". Did you mean check?'],
])('%s', async (line, said) => {
  expect(await complaint(line)).toBe(said);
});

test.each(['toString', 'constructor', '__proto__'])(
  '%s is no parameter and no variant',
  async (name) => {
    expect(await complaint(`check room --set ${name}=1`)).toContain(
      `There is no parameter of room named "${name}".`,
    );
    expect(await complaint(`check room --variant ${name}`)).toContain(
      `There is no variant of room named "${name}".`,
    );
  },
);

test('an option that npm has taken is reported', async () => {
  const { code, err } = await run(['check', 'room'], smallSpecs, {
    npmOptions: ['--variant=unlocked'],
  });
  expect(code).toBe(2);
  expect(err).toBe(
    "npm consumed --variant=unlocked instead of passing it on. Put options after -- (in PowerShell, write '--').\n",
  );
});

test('help goes to standard output and lists the exit codes', async () => {
  const { code, out, err } = await run(['check', '--help'], smallSpecs);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  for (const option of ['--set', '--variant', '--memory', '--all', '--update'])
    expect(out).toContain(option);
  expect(out.match(/^\w[\w ]*(?=:$)/gm)?.join(', ')).toBe(
    'Examples, Arguments, What to check, Limits, Search, Output, Exit codes',
  );
  expect(out).toContain('  npm run check NAME -- --set crash=1  add a fault\n');
  expect(out).toContain('130  interrupted');
});

test.each(['help', ...Object.keys(COMMANDS)])('%s --help fits 80 columns', async (command) => {
  const { out } = await run([command, '--help'], smallSpecs);
  expect(out.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  const inTerminal = await run([command, '--help'], smallSpecs, { isTerminal: true, columns: 80 });
  expect(inTerminal.out).toBe(out);
});

test('help without a command names all commands', async () => {
  for (const word of ['--help', '-h', 'help']) {
    const { code, out } = await run([word], smallSpecs);
    expect(code).toBe(0);
    const commands = out.match(/(?<=^ {2})\w+(?= {2,}\w)/gm);
    expect(commands?.join(' ')).toBe('check explore replay log runs history worker init');
  }
  expect(await complaint('nosuch')).toContain(
    'Choose from: check, explore, replay, log, runs, history, worker, init.',
  );
});

test('the list groups specs by section, with numbers in numeric order', async () => {
  const sections = ['10 Locks', undefined, '2 Reads', '10 Locks'];
  const specs = smallSpecs.slice(0, 4).map((one, at) => ({ ...one, section: sections[at] }));
  expect((await run(['check'], specs)).out).toMatchInlineSnapshot(`
    "
    2 Reads
      vacuous  a witness that does not exist

    10 Locks
      room     a room for one guest at a time
      endless  a counter that never stops

    Other specs
      mild  a variant that breaks nothing

    To check one: npm run check vacuous
    "
  `);
});

test('without a name, every spec is listed on a line', async () => {
  const { code, out } = await run(['check'], smallSpecs);
  expect(code).toBe(0);
  expect(out).toMatchInlineSnapshot(`
    "room     a room for one guest at a time
    mild     a variant that breaks nothing
    vacuous  a witness that does not exist
    endless  a counter that never stops
    faulty   a date in a state

    To check one: npm run check room
    "
  `);
});

test('the list as JSON names properties, parameters and variants', async () => {
  const { out } = await run(['check', '--format', 'json'], smallSpecs);
  expect(JSON.parse(out).specs[0]).toMatchObject({
    name: 'room',
    properties: ['at most one guest is inside', 'everybody has been inside'],
    parameters: { guests: { type: 'integer', default: 2, from: 1, to: 4 } },
    variants: [{ name: 'unlocked', violates: 'at most one guest is inside' }],
  });
});

test('two specs with one name: 2, because only the first would be found', async () => {
  const { code, out, err } = await run(['check', 'room'], [roomSpec, { ...roomSpec }]);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatchInlineSnapshot(`
    "There are two specs named room. A spec takes the name of its model by default; to give it another, write spec(model, { name: '…', … }).
    "
  `);
});

test.each(['a text', undefined])(
  'specs that cannot be loaded since they throw %s: 2',
  async (thrown) => {
    const { code, out, err } = await run(['check', 'room'], () => Promise.reject(thrown));
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toBe(`A model or a spec could not be loaded: it threw ${thrown}.\n`);
  },
);
