// @ts-check
/** Plans and writes the files of an example. No setting that it adds applies to a file that the project already has. */

import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { manifest as holdsManifest } from '../../../loading/manifest.mjs';
import { writeAll } from '../write-all.mjs';
import {
  EXAMPLE_FOLDERS,
  HIDDEN_FOLDER,
  readCompilerConfig,
  reasonToHide,
} from './example-location.mjs';
import { planAttributes } from './git-attributes.mjs';
import {
  foldersUpFrom,
  isNewProject,
  namesIn,
  readManifest,
  readText,
  SECTIONS,
  sectionOf,
  warnIfIgnored,
} from './project-files.mjs';

/** The examples of the package: models/, specs/ and counterexamples/. The repository has them at its top instead. */
export const EXAMPLES = fileURLToPath(new URL('../../../examples', import.meta.url));

export const DEFAULT_EXAMPLE = 'lock-server';

/** The compiler settings for type-checking models. */
export const TSCONFIG = `{
  "compilerOptions": {
    "strict": true,
    "noEmit": true,
    "allowImportingTsExtensions": true,
    "target": "es2023",
    "module": "esnext",
    "moduleResolution": "bundler",
    "skipLibCheck": true
  }
}
`;

/**
 * @typedef {object} Plan
 * @property {Map<string, string>} files the new files, by their paths in the project
 * @property {Map<string, string>} [traces] the new traces of its variants, which only save time
 * @property {Map<string, Uint8Array>} [attributes] the extended .gitattributes, if it needs to be
 * @property {string[]} [kept] the modules of the example that the project has in an edited form
 * @property {string | undefined} [reason] why they are in the hidden folder, if they are
 */

/**
 * The path of an example's spec in a project; undefined if the project does not have it.
 * @param {string} project
 * @param {string} example
 */
export const findExample = (project, example) =>
  ['specs', `${HIDDEN_FOLDER}/specs`]
    .map((folder) => `${folder}/${example}.ts`)
    .find((path) => existsSync(join(project, path)));

/**
 * Decides which files a project gets, and writes nothing. The project need not exist.
 * @param {string} project
 * @param {string} example
 * @returns {Plan}
 * @throws an Error in one line if a file is in the way
 */
export function planExample(project, example) {
  const existing = findExample(project, example);
  if (existing) throw new Error(`${existing} already exists.`);
  const sources = readWithImports(`specs/${example}.ts`);
  const reason = reasonToHide(project, [...sources.keys()]);
  const root = reason === undefined ? '.' : HIDDEN_FOLDER;
  const { settings, allowsTsImports } = planSettings(project, root);
  const files = new Map();
  const kept = [];
  for (const [name, text] of sources) {
    const path = posix.join(root, name);
    // Without a compiler, Node.js runs only imports of `.ts`. A compiler that writes JavaScript wants `.js`.
    const withTsImports = text.replaceAll(/(?<= from '\..*)\.js(?=';$)/gm, '.ts');
    if (![text, withTsImports].includes(readText(join(project, path), text))) kept.push(path);
    files.set(path, allowsTsImports ? withTsImports : text);
  }
  /** @param {[string, string][]} entries */
  const missing = (entries) =>
    new Map(entries.filter(([path]) => !existsSync(join(project, path))));
  const traces = [...sources.keys()].flatMap((source) => readTraces(source, root));
  const optional = { traces: missing(traces), attributes: planAttributes(project) };
  return { files: missing([...files, ...settings]), ...optional, kept, reason };
}

/**
 * The paths and contents of the traces that the package has for a module.
 * @param {string} source
 * @param {string} root the folder for models/ and specs/
 * @returns {[string, string][]}
 */
function readTraces(source, root) {
  if (!source.startsWith('specs/')) return [];
  const folder = `counterexamples/${source.slice('specs/'.length, -'.ts'.length)}`;
  // A trace names its spec's file if that is outside specs/.
  const module = root === '.' ? '' : `\n  "module": "${root}/${source}",`;
  return namesIn(join(EXAMPLES, folder)).map((name) => [
    `${folder}/${name.replace(/\.gz$/, '')}`,
    gunzipSync(readFileSync(join(EXAMPLES, folder, name)))
      .toString()
      .replace(/"spec": .*/, `$&${module}`),
  ]);
}

/**
 * The configuration files that go with an example, and whether its compiler settings allow imports of `.ts`.
 * @param {string} project
 * @param {string} root the folder for models/ and specs/
 */
function planSettings(project, root) {
  const settings = new Map();
  const isNew = isNewProject(project);
  const hasManifest = existsSync(join(project, 'package.json'));
  if (isNew || !hasManifest) settings.set('.gitignore', 'node_modules/\n');
  // In a CommonJS package, Node.js and the settings of `tsc --init` reject import statements.
  if (isNew && hasManifest && readManifest(project).type !== 'module')
    for (const folder of EXAMPLE_FOLDERS)
      settings.set(posix.join(root, folder, 'package.json'), '{ "type": "module" }\n');
  const specs = posix.join(root, 'specs');
  const config = foldersUpFrom(join(project, specs))
    .flatMap((folder) => [join(folder, 'tsconfig.json'), join(folder, 'jsconfig.json')])
    .find((path) => existsSync(path));
  if (config !== undefined) {
    const options = readCompilerConfig(config)?.compilerOptions;
    return { settings, allowsTsImports: options?.allowImportingTsExtensions === true };
  }
  // At the top of an existing project, this file would change how frameworks and loaders compile the application.
  if (isNew) settings.set('tsconfig.json', TSCONFIG);
  else if (!existsSync(join(project, specs))) settings.set(`${specs}/tsconfig.json`, TSCONFIG);
  return { settings, allowsTsImports: true };
}

/**
 * The source of an example and of the modules that it imports, by their paths.
 * @param {string} path
 * @param {Map<string, string>} sources
 */
function readWithImports(path, sources = new Map()) {
  if (sources.has(path)) return sources;
  const text = readFileSync(join(EXAMPLES, path), 'utf8');
  sources.set(path, text);
  for (const [, imported] of text.matchAll(/ from '(\..*)\.js';$/gm))
    readWithImports(posix.join(path, '..', `${imported}.ts`), sources);
  return sources;
}

/**
 * Carries out a plan in the current folder. Returns whether package.json has gained a dependency, which must then be installed.
 * @param {Plan} plan
 */
export function writeExample({
  files,
  traces = new Map(),
  attributes = new Map(),
  kept = [],
  reason,
}) {
  const manifest = readManifest('.');
  const updated = withImmutable(manifest);
  const [indent = '  '] = /^[ \t]+(?=")/m.exec(readText('package.json', '')) ?? [];
  /** @type {[string, string | Uint8Array][]} */
  const planned = [...files, ...traces, ...attributes];
  const changes = new Map(planned);
  if (updated !== manifest)
    changes.set('package.json', `${JSON.stringify(updated, null, indent)}\n`);
  writeAll(changes);
  for (const path of kept) process.stdout.write(`kept     ${path}, with your changes\n`);
  if (reason !== undefined)
    process.stdout.write(
      `\nThe example is in ${HIDDEN_FOLDER}/, because ${reason}.\nPut your own specs in ${HIDDEN_FOLDER}/specs/ too; the commands find them there.\n`,
    );
  // Git rejects the whole query if one path is outside its repository.
  const packed = SECTIONS.flatMap(
    (key) => /^(?:file:)?(?:\.\/)?(\w[^:]*\.tgz)$/.exec(manifest[key]?.['holds'] ?? '')?.[1] ?? [],
  );
  warnIfIgnored([...packed, ...files.keys()]);
  return updated !== manifest;
}

/**
 * Adds Immutable.js beside Holds: pnpm only lets a project import what its package.json names. A project that already gets another version,
 * from its workspace or through a dependency, keeps that one.
 * @param {import('./project-files.mjs').Manifest} manifest
 */
function withImmutable(manifest) {
  const { immutable } = holdsManifest.dependencies;
  const [installed = immutable] = foldersUpFrom('.').flatMap(
    (folder) => readManifest(join(folder, 'node_modules/immutable')).version ?? [],
  );
  const section = sectionOf(manifest, 'holds');
  const isDeclared = sectionOf(manifest, 'immutable') !== undefined;
  if (section === undefined || isDeclared || installed !== immutable) return manifest;
  return { ...manifest, [section]: { ...manifest[section], immutable } };
}
