import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, folderWithSpecs, programOf, started } from './started.ts';

test('--version and JSON output give the version of package.json', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const holds = ['checker/commands/cli/holds.mjs', '--version'];
  expect(execFileSync(process.execPath, holds, { encoding: 'utf8' })).toBe(`${version}\n`);
  const { out } = await started(['lock-server', '--format', 'json']);
  expect(JSON.parse(out)).toMatchObject({ version, outcome: 'holds' });
});

test('the list of specs', async () => {
  const { code, out, err } = await started([]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/^ {2}raft +leader election /m);
});

test.each([
  [['rft'], 'There is no spec named "rft". Did you mean raft?'],
  [['raft', '--set', 'servers=zero'], 'Try servers=3.'],
  [['raft', '--set', 'servers=99'], 'Try servers=5.'],
  [['raft', '--variant', 'nosuch'], 'There is no variant of raft named "nosuch".'],
  [['raft', '--', '--max-states', '-5'], 'expected an integer of at least 1.'],
  [['raft', '--set', 'nosuch=1'], 'There is no parameter of raft named "nosuch".'],
  [['raft', '--format', 'xml'], '--format xml is invalid'],
])('%j: 2, in one line and without a stack trace', async (args, said) => {
  const { code, out, err } = await started(args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(said);
  expect(err.trimEnd().split('\n')).toHaveLength(1);
});

test('a limit: 3, one JSON object, the same counts every time', { tags: ['full'] }, async () => {
  const args = ['raft', '--max-states', '1000', '--format', 'json'];
  const [first, second] = [await started(args), await started(args)];
  expect([first.code, second.code]).toEqual([3, 3]);
  const counts = ({ out }: { readonly out: string }) => {
    const { states, transitions, outcome, complete } = JSON.parse(out);
    return { states, transitions, outcome, complete };
  };
  expect(counts(first)).toMatchObject({ states: 1000, outcome: 'inconclusive', complete: false });
  expect(counts(second)).toEqual(counts(first));
});

test('too little memory for the process: 3, with a report', {
  tags: ['full'],
  timeout: 120_000,
}, async () => {
  const { code, out } = await started(['raft', '--memory', '170']);
  expect(code).toBe(3);
  expect(out).toContain('INCONCLUSIVE  raft');
  expect(out).toContain('The search ran out of memory');
  expect(out).not.toContain(' holds');
});

test('no trace file: 2', async () => {
  const { code, err } = await started(['package.json'], 'replay');
  expect(code).toBe(2);
  expect(err).toMatch(/^This is not a trace file: .*\n$/);
});

test('a module with a syntax error: 2, with the place and the error, and no stack trace', async () => {
  const { code, out, err } = await started([], programOf('export const one = 1;\nconst two = ;\n'));
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain('program.ts:2:12');
  expect(err).toContain('Unexpected ";"');
  expect(err).not.toMatch(/^ +at /m);
});

test('a module with a name that does not exist: 2, with the module and the remedy', async () => {
  const { code, err } = await started([programOf('export const spec = nosuch();', 'unknown')]);
  expect(code).toBe(2);
  expect(err).toMatch(
    /unknown\.ts could not be loaded: ReferenceError: nosuch is not defined\n.*unknown\.ts:1\n.*tsc/,
  );
});

test('a project that cannot be written, as in a container, can be checked', {
  tags: ['full'],
}, async () => {
  const here = folderWithSpecs();
  // No folder can be made in a file.
  writeFileSync(join(here, 'node_modules'), '');
  const { code, err } = await started(['rft'], 'check', {}, here);
  expect({ code, err }).toEqual({
    code: 2,
    err: 'There is no spec named "rft". Did you mean raft?\n',
  });
});

test('no program: 2', async () => {
  const { code, err } = await started([], join(folder, 'nosuch.ts'));
  expect(code).toBe(2);
  expect(err).toContain('nosuch.ts');
});

test('writing to a frozen value throws, and functions and classes keep their names', async () => {
  const { code, out } = await started(
    ['one', '--two'],
    programOf(`
      import { Map as Table } from 'immutable';
      const Map = () => { const isFull = () => true; return isFull.name; };
      console.log(Map.name, Map(), Table().constructor.name);
      const state: { term: number } = Object.freeze({ term: 1 });
      const raise = () => { state.term = 2; };
      try { raise(); } catch (error) { console.log(raise.name, String(error)); }
      console.log(JSON.stringify(process.argv.slice(2)));`),
  );
  expect(code).toBe(0);
  expect(out).toMatch(
    /^Map isFull Map\nraise TypeError: Cannot assign to read only property 'term'/,
  );
  expect(out).toContain('["one","--two"]');
});

test('a command that ends without a result: 70', async () => {
  const { code, out } = await started(
    ['raft'],
    programOf(`
      import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
      void runHere('check', () => new Promise(() => {}));`),
  );
  expect({ code, out }).toEqual({ code: 70, out: '' });
});

test.each([
  ['two-phase-commit', 'commits-on-first-yes'],
  // Its module is in a sub-folder of specs/.
  ['field-bugs/outbox-gap', 'publishes-whatever-it-sees'],
])('a counterexample of %s is written and drawn: 1', async (spec, variant) => {
  const cwd = folderWithSpecs();
  const { code } = await started([spec, '--variant', variant], 'check', {}, cwd);
  expect(code).toBe(1);
  const file = `counterexamples/${spec}/${variant}.svg`;
  // No drafts are left.
  expect(readdirSync(join(cwd, dirname(file)))).toHaveLength(3);
  expect(readFileSync(join(cwd, file), 'utf8')).toBe(readFileSync(file, 'utf8'));
});

test('a counterexample of a spec outside specs/ replays, and replaces none of a namesake', async () => {
  const project = folderWithSpecs();
  const index = JSON.stringify(resolve('checker/index.ts'));
  writeFileSync(
    join(project, 'own.ts'),
    `import { behaviour, invariant, spec, system } from ${index};
const up = system({ name: 'raft', define: () => behaviour({ x: 0 }, { up: ({ x }) => x < 9 && { x: x + 1 } }) });
export const own = spec(up, { about: 'counts', properties: [invariant('below 3', ({ x }) => x < 3)] });`,
  );
  const path = 'counterexamples/raft/below-3.json';
  expect((await started(['own.ts'], 'check', {}, project)).out).toContain(
    `npm run replay ${path}\n`,
  );
  const replayed = await started([path], 'replay', {}, project);
  expect(replayed).toMatchObject({ code: 0, err: '' });
  writeFileSync(join(project, path), 'of another spec');
  const other = 'counterexamples/own-ts/raft/below-3.json';
  expect((await started(['own.ts'], 'check', {}, project)).out).toContain(`replay ${other}\n`);
  expect(readFileSync(join(project, path), 'utf8')).toBe('of another spec');
  expect((await started([other], 'replay', {}, project)).code).toBe(0);
});
