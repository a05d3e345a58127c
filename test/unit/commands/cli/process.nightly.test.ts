import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, folderWithSpecs, programOf, started } from './started.ts';

test('the list of specs', async () => {
  const { code, out, err } = await started([]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/^ {2}raft +leader election /m);
});

test('a limit: 3, one JSON object, the same counts every time', async () => {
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

test('too little memory for the process: 3, with a report', async () => {
  const { code, out } = await started(['raft', '--memory', '170']);
  expect(code).toBe(3);
  expect(out).toContain('INCONCLUSIVE  raft');
  expect(out).toContain('The search ran out of memory');
  expect(out).not.toContain(' holds');
});

test('a module with a name that does not exist: 2, with the module and the remedy', async () => {
  const { code, err } = await started([programOf('export const spec = nosuch();', 'unknown')]);
  expect(code).toBe(2);
  expect(err).toMatch(
    /unknown\.ts could not be loaded: ReferenceError: nosuch is not defined\n.*unknown\.ts:1\n.*tsc/,
  );
});

test('a project that cannot be written, as in a container, can be checked', async () => {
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

test('a command that ends without a result: 70', async () => {
  const { code, out } = await started(
    ['raft'],
    programOf(`
      import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
      void runHere('check', () => new Promise(() => {}));`),
  );
  expect({ code, out }).toEqual({ code: 70, out: '' });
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
