import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../../commands/cli/started.ts';
import { CHECKER, door, projectWith } from '../../loading/door.ts';

/** Names at the top of the bundle of Holds, in its API and in its closures, and those of globals. */
const NAMES = ['outerNames', 'nameClass', 'calls', 'predicate', 'process', 'Number', 'Math'];

const specWith = (declarations: string, properties: readonly string[]) => `
  import { behaviour, invariant, spec, system } from ${CHECKER};
  ${declarations}
  const define = () => behaviour({ n: 0 }, { rise: ({ n }) => ({ n: (n + 1) % 3 }) });
  export const names = spec(system({ name: 'names', define }), { about: 'names', properties: [${properties.join(',\n')}] });`;

/** A property whose predicate has a variable of its own. */
const withClosure = (name: string, value: number, condition: string) =>
  `invariant('uses ${name}', ((${name} = ${value}) => ({ n }) => ${condition})())`;

async function hiddenStateIn(files: Readonly<Record<string, string>>) {
  const { out } = await started(
    ['names', '--workers=1', '--format=json'],
    'check',
    {},
    projectWith(files),
  );
  return new Set(out.match(/(?<=The model changes )\w+/g));
}

test("hidden state in a closure is found whatever its name, and is reported by the user's name", async () => {
  // The bundler renames `spec` to `spec2`, and `total1` to `total12`.
  const names = [...NAMES, 'spec', 'spec2', 'total1'];
  const properties = names.map((name) => withClosure(name, 0, `++${name} > 0 && n < 3`));
  const files = { 'names.ts': specWith('export const total1 = 0;', properties) };
  expect(await hiddenStateIn(files)).toEqual(new Set(names));
});

test("hidden state in a module is found whatever its name, and is reported by the user's name", async () => {
  const names = [...NAMES, 'total1'];
  const declarations = `export { total1 as other } from './other.ts'; let ${names.map((name) => `${name} = 0`)};`;
  const properties = names.map(
    (name) => `invariant('uses ${name}', ({ n }) => ++${name} > 0 && n < 3)`,
  );
  const files = {
    'names.ts': specWith(declarations, properties),
    'other.ts': 'export const total1 = 0;',
  };
  expect(await hiddenStateIn(files)).toEqual(new Set(names));
});

test('a changed guarantee is found whatever the name of its variable', async () => {
  const limitedTo = (limit: number) =>
    specWith("import { Map } from 'immutable';", [
      // This makes the digest look at the bundle of Holds first.
      `invariant('is first', ({ n }) => Map({ n }).get('n') < 3)`,
      ...NAMES.map((name) => withClosure(name, limit, `n < ${name}`)),
    ]);
  const project = projectWith({ 'names.ts': limitedTo(3) });
  await started(['--all', '--update', '--workers=1'], 'check', {}, project);
  writeFileSync(join(project, 'specs/names.ts'), limitedTo(4));
  const { code, out } = await started(['--all', '--workers=1'], 'check', {}, project);
  expect(code).toBe(1);
  expect(new Set(out.match(/(?<=uses )\w+/g))).toEqual(new Set(NAMES));
});

test("a spec that imports an internal module gets the command's copy", async () => {
  const errors = CHECKER.replace('index.ts', 'language/errors.ts');
  const project = projectWith({
    'door.ts': `${door}import { ModelError } from ${errors}; throw new ModelError('no door');`,
  });
  const { err } = await started(['door'], 'check', {}, project);
  expect(err).toBe('specs/door.ts could not be loaded: no door\n');
});
