import { createRequire } from 'node:module';
import { createContext, runInContext } from 'node:vm';
import { buildSync } from 'esbuild';
import { Range } from 'immutable';
import { expect, test, vi } from 'vitest';
import { constantsOf } from '../../../../checker/search/purity/constants-in-scope.ts';

const BUSY = { kind: 'busy' };
const isBusy = (at: object): boolean => at === BUSY;

test('the constants that a function reads are found', () => {
  expect(constantsOf({ isBusy }).get('{"kind":"busy"}')).toEqual([BUSY]);
});

test('getters are not called, and cycles and infinite sequences are no constants', () => {
  const get = vi.fn();
  const withGetter = <Owner extends object>(owner: Owner) =>
    Object.defineProperty(owner, 'lazy', { get, enumerable: true });
  const helper = withGetter(() => 0);
  const settings = { nested: withGetter({ busy: BUSY }), all: Range(0, Infinity), self: {} };
  settings.self = settings;
  const read = () => [settings, helper];
  expect([...constantsOf(withGetter({ read })).values()]).toEqual([[BUSY]]);
  expect(get).not.toHaveBeenCalled();
});

// Jest, and Vitest with vmThreads, run tests in such contexts.
test('they are also found in a context with a global object of its own', () => {
  const contents = `
    import { constantsOf } from './checker/search/purity/constants-in-scope.ts';
    const BUSY = { kind: 'busy' };
    const isBusy = (at) => at === BUSY;
    export const found = constantsOf({ isBusy }).get('{"kind":"busy"}')?.[0] === BUSY;`;
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: '.' },
    ...{ bundle: true, write: false, format: 'cjs', platform: 'node' },
  });
  const module: { exports: { readonly found?: boolean } } = { exports: {} };
  const run = runInContext(
    `(function (module, require) { ${outputFiles[0]!.text} })`,
    createContext({ process, performance }),
  );
  run(module, createRequire(import.meta.url));
  expect(module.exports.found).toBe(true);
});
