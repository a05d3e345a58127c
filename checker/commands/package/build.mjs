// Builds the package in dist/: compiled modules with their declarations, and the examples that `holds init` copies.
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { builtinModules } from 'node:module';
import { dirname, join, posix, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { tokenizer } from 'acorn';
import { build, buildSync } from 'esbuild';
import { exampleTraces } from './example-traces.mjs';

const FROM = 'checker';
const TO = 'dist';
const EXAMPLES = join(TO, 'examples');
const RECIPES = 'docs/recipes';
const TSC = 'node_modules/typescript/bin/tsc';
const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));

rmSync(TO, { recursive: true, force: true });
// Every install in a clone builds, so types are left to `npm run typecheck`.
for (const args of [
  ['checker/output/explorer/page/tsconfig.build.json'],
  // Editors show the comments of the declarations. Those of the modules would only enlarge the package.
  ['tsconfig.build.json', '--emitDeclarationOnly'],
  ['tsconfig.build.json', '--declaration', 'false', '--removeComments'],
])
  execFileSync(process.execPath, [TSC, '--noCheck', '-p', ...args], { stdio: 'inherit' });

/** Matches JavaScript modules, the WebAssembly kernel, the explorer's style sheet, the text of `init --agents` and nested manifests. */
const isCopied = (name) =>
  /(\.([cm]js|wasm|css)|agents-section\.md|package\.json)$/.test(name) &&
  !/(bin|build|example-traces|set-up-project|update-package)\.mjs$/.test(name);

for (const name of readdirSync(FROM, { recursive: true })) {
  if (!isCopied(name)) continue;
  mkdirSync(dirname(join(TO, name)), { recursive: true });
  cpSync(join(FROM, name), join(TO, name));
}

for (const name of readdirSync(TO, { recursive: true }))
  if (/\.m?js$/.test(name))
    writeFileSync(join(TO, name), compact(readFileSync(join(TO, name), 'utf8')));

/**
 * Comments, and the compiler's indentation of four spaces, enlarge the package. Only the space between tokens changes, so templates keep
 * their text.
 */
function compact(code) {
  let result = '';
  let position = 0;
  for (const { start, end } of tokenizer(code, { ecmaVersion: 'latest', sourceType: 'module' })) {
    const space = code.slice(position, start).replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, '');
    result += space.replaceAll('    ', '\t') + code.slice(start, end);
    position = end;
  }
  return result + code.slice(position);
}

// The compiler changes the extension of imports in modules, but not in declarations and in what it does not compile.
for (const name of readdirSync(TO, { recursive: true })) {
  if (!/\.(d\.ts|mjs)$/.test(name)) continue;
  const file = join(TO, name);
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replaceAll(/(?<=['"](?:\.[^'"\n]*\/)?[\w-]+)\.ts(?=['"])/g, '.js'));
}

removeInternalDeclarations();

/** Removes the declarations that no entry point needs. The time that npm takes to pack and install grows with the number of files. */
function removeInternalDeclarations() {
  const entries = Object.values(exports).map((entry) =>
    (entry.default ?? entry).replace(/\.js$/, '.d.ts'),
  );
  const args = [TSC, '--ignoreConfig', '--listFilesOnly', '--module', 'nodenext', ...entries];
  const listed = execFileSync(process.execPath, args, { encoding: 'utf8' }).split(/\r?\n/);
  // The compiler may have reached the clone through a link.
  const needed = new Set(
    listed.filter((path) => existsSync(path)).map((path) => realpathSync(path)),
  );
  for (const name of readdirSync(TO, { recursive: true }))
    if (name.endsWith('.d.ts') && !needed.has(realpathSync(join(TO, name)))) rmSync(join(TO, name));
}

/**
 * Dependencies that are vendored into the package, with the exports that it uses. Vitest cannot load a package that this one depends on in
 * its pool `vmThreads`, a service that imports `holds/core` needs only Immutable.js, and the parser of EDN does not declare all that it
 * imports. The last three serve only to read a project's settings, and must not change which versions a project installs.
 */
const VENDORED = {
  acorn: 'parse, tokenizer',
  'eslint-scope': 'analyze',
  'json-stable-stringify': 'default',
  'fastest-levenshtein': 'closest, distance',
  '@nextjournal/lezer-clojure': 'parser',
  'get-tsconfig': 'createFilesMatcher, createPathsMatcher, parseTsconfig',
  picomatch: 'default',
  yaml: 'parse',
};

for (const [vendored, names] of Object.entries(VENDORED)) {
  const { metafile, outputFiles } = buildSync({
    stdin: { contents: `export { ${names} } from '${vendored}';`, resolveDir: '.' },
    bundle: true,
    format: 'esm',
    external: ['node:*', ...builtinModules],
    minify: true,
    write: false,
    metafile: true,
  });
  mkdirSync(dirname(join(TO, vendored)), { recursive: true });
  writeFileSync(join(TO, `${vendored}.js`), licencesOf(metafile) + outputFiles[0].text);
  for (const name of readdirSync(TO, { recursive: true })) {
    if (!/\.m?js$/.test(name)) continue;
    const file = join(TO, name);
    const text = readFileSync(file, 'utf8');
    const path = `${name.replaceAll('\\', '/').replaceAll(/[^/]+/g, '..').slice(0, -2) || './'}${vendored}.js`;
    const changed = text.replace(`from '${vendored}'`, `from '${path}'`);
    if (changed !== text) writeFileSync(file, changed);
  }
}

/** The licences of the packages in a bundle, which each copy must have, as a comment that stays where the code is bundled again. */
function licencesOf({ inputs }) {
  const paths = Object.keys(inputs).flatMap(
    (path) => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [],
  );
  const licences = [...new Set(paths)].map((path) => {
    const { name, license } = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
    const file = readdirSync(path).find((entry) => /^license/i.test(entry));
    return `${name}: ${license}\n\n${file ? readFileSync(join(path, file), 'utf8') : ''}`;
  });
  return `/*!\n${licences.join('\n')}*/\n`;
}

await buildCommonJs(join(TO, 'commonjs'));

/**
 * Jest, and Node.js before 20.19, cannot require an ES module. They get one bundle, in which each entry point is evaluated when it is first
 * required.
 */
async function buildCommonJs(folder) {
  const entries = Object.values(exports).flatMap(({ require: file, default: module }) =>
    file ? [[posix.basename(file, '.cjs'), posix.join('../..', module)]] : [],
  );
  // Modules find the kernel and other files relative to their own locations.
  const withModuleUrl = ({ path }) => {
    const location = JSON.stringify(relative(folder, path).replaceAll('\\', '/'));
    const url = `require('node:url').pathToFileURL(require('node:path').join(__dirname, ${location})).href`;
    const code = readFileSync(path, 'utf8');
    if (!code.includes('import.meta.url')) return undefined;
    return { contents: `const $url = ${url};\n${code.replaceAll('import.meta.url', '$$url')}` };
  };
  const loaders = entries.map(([name, module]) => `exports.${name} = () => require('${module}');`);
  mkdirSync(folder);
  await build({
    stdin: { contents: loaders.join('\n'), resolveDir: folder },
    outfile: join(folder, 'holds.cjs'),
    bundle: true,
    platform: 'node',
    packages: 'external',
    // This bundle repeats the whole package, so its size matters. The names of functions and short lines keep stack traces readable.
    minify: true,
    keepNames: true,
    lineLimit: 160,
    logLevel: 'error',
    // Node.js 20.15 lacks this function.
    banner: {
      js: "'use strict';\nprocess.getBuiltinModule ??= (name) => require('node:module').isBuiltin(name) ? require(name) : undefined;",
    },
    plugins: [{ name: 'own URL', setup: (it) => it.onLoad({ filter: /\.m?js$/ }, withModuleUrl) }],
  });
  for (const [name, module] of entries) {
    const file = join(folder, name);
    writeFileSync(`${file}.cjs`, `module.exports = require('./holds.cjs').${name}();\n`);
    const reason = 'These are only the types of the ES module, which is not required.';
    writeFileSync(`${file}.d.cts`, `// @ts-ignore ${reason}\nexport * from '${module}';\n`);
  }
}

for (const folder of ['models', 'specs'])
  for (const name of readdirSync(folder, { recursive: true }))
    if (name.endsWith('.ts'))
      writeExample(join(folder, name), readFileSync(join(folder, name), 'utf8'));
for (const name of readdirSync(RECIPES))
  writeExample(join('specs', name), readFileSync(join(RECIPES, name), 'utf8'));
// Only `init` reads these traces, and they would take half a megabyte in every installation.
for (const path of exampleTraces()) {
  mkdirSync(dirname(join(EXAMPLES, path)), { recursive: true });
  writeFileSync(join(EXAMPLES, `${path}.gz`), gzipSync(readFileSync(path)));
}

/**
 * Writes a model or a spec as a user of the package has it: every TypeScript project accepts imports of `.js`, and the numbered `section`
 * belongs to the catalogue.
 */
function writeExample(path, code) {
  const file = join(EXAMPLES, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    code
      .replace(/'(\.\.\/)+checker\/index\.ts'/, "'holds'")
      .replaceAll(/^ +section: '.*',\r?\n/gm, '')
      .replaceAll(/(?<=^.* from '\..*)\.ts(?=';$)/gm, '.js'),
  );
}
