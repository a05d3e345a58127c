import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';

/** The modules of async code that remain in the bundle of a model. */
function asyncModulesIn(model: string): readonly string[] {
  const { metafile } = buildSync({
    entryPoints: [model],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    write: false,
    metafile: true,
  });
  return Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .filter((path) => path.startsWith('checker/async/'));
}

test('the bundle of a protocol model has no async code', () => {
  expect(asyncModulesIn('models/raft.ts')).toEqual([]);
});

test('the bundle of an async model keeps the module that replaces globals when it is loaded', () => {
  expect(asyncModulesIn('models/field-bugs/shared-tasks.ts')).toContain(
    'checker/async/runtime/globals.ts',
  );
});

test('a browser can load the whole API, as the explorer does', () => {
  const { errors } = buildSync({
    entryPoints: ['checker/index.ts'],
    bundle: true,
    platform: 'browser',
    write: false,
  });
  expect(errors).toEqual([]);
});
