import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { sourcesIn } from '../../../support/source-files.ts';

const textOf = (path: string) => readFileSync(path, 'utf8');

const BUILD = 'checker/commands/package/build.mjs';

/** These scripts run only in a clone, and the second one imports the built package. */
const NOT_SHIPPED = [BUILD, 'checker/commands/init/set-up-project.mjs'];

/** The packages that the modules of Holds import, without those of which they only need types. */
function importedPackages(): readonly string[] {
  const modules = sourcesIn('checker').filter(
    (name) => !/\.d\.m?ts$/.test(name) && !NOT_SHIPPED.includes(name),
  );
  const { metafile } = buildSync({
    stdin: {
      contents: modules.map((name) => `import './${name}';`).join('\n'),
      resolveDir: '.',
    },
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
    write: false,
    metafile: true,
  });
  const paths = Object.values(metafile.inputs).flatMap(({ imports }) =>
    imports.filter(({ external }) => external).map(({ path }) => path),
  );
  // The bundler calls its own helpers <runtime>.
  const names = paths.flatMap((path) => /^(?!node:|<)(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  return [...new Set(names)].filter((name) => !isBuiltin(name)).sort();
}

test('users install what the package imports, and nothing else', () => {
  const { dependencies, peerDependencies } = JSON.parse(textOf('package.json'));
  /** The packages whose code the build copies. */
  const copied = [...textOf(BUILD).matchAll(/^ {2}'?([^\s']+)'?: '/gm)];
  const others = [...copied.map(([, name]) => name), ...Object.keys(peerDependencies)];
  const needed = importedPackages().filter((name) => !others.includes(name));
  expect(needed).toEqual(Object.keys(dependencies));
});

test('Holds can be installed beside any version of the packages that it can use', () => {
  // npm ends with an error if a project has another version, also of an optional package.
  const { peerDependencies } = JSON.parse(textOf('package.json'));
  expect(new Set(Object.values(peerDependencies))).toEqual(new Set(['*']));
});

test('an installation has at most twelve packages', () => {
  const { packages } = JSON.parse(textOf('package-lock.json'));
  const isFor = (all: readonly string[] | undefined, one: string) => all?.includes(one) ?? true;
  const installed = Object.keys(packages).filter((path) => {
    const { dev, os, cpu } = packages[path];
    return !dev && isFor(os, process.platform) && isFor(cpu, process.arch);
  });
  // With Holds itself.
  expect(installed).toContain('');
  expect(installed.length).toBeLessThanOrEqual(12);
});
