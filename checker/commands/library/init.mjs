/** `holds init`: sets up a project with an example model and spec, or with instructions for coding assistants. */

import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, Option } from 'commander';
import { describeEncodingError } from '../../loading/encoding.mjs';
import { manifest as holdsManifest } from '../../loading/manifest.mjs';
import { managerOf } from '../../loading/package-commands.mjs';
import { withAgentsSection } from './agents-section.mjs';
import { writeAll } from './write-all.mjs';

/** The examples of the package: models/ and specs/. The repository has them at its top instead. */
const EXAMPLES = fileURLToPath(new URL('../../examples', import.meta.url));

export const DEFAULT_EXAMPLE = 'lock-server';

/** The compiler settings for type-checking models. */
const TSCONFIG = `{
  "compilerOptions": {
    "strict": true,
    "noEmit": true,
    "allowImportingTsExtensions": true,
    "target": "es2022",
    "module": "esnext",
    "moduleResolution": "bundler",
    "skipLibCheck": true
  }
}
`;

/** Models are ECMAScript modules, also in a project whose other files are CommonJS. */
const MODULES = '{ "type": "module" }\n';

const AGENTS = 'AGENTS.md';

/** The files that some assistants read instead of `AGENTS.md`. */
const OTHER_AGENTS = ['CLAUDE.md', 'GEMINI.md'];

/** Writes the files into the current folder, and prints the next step. */
export function init(args) {
  const command = new Command('npx holds init')
    .description('Add an example model and spec to models/ and specs/, with their configuration.')
    .addOption(
      new Option('--example <name>', 'the bundled model to copy')
        .choices(exampleNames())
        .default(DEFAULT_EXAMPLE),
    )
    .option('--agents', `instead, add a section for coding assistants to ${AGENTS}`)
    .helpOption('-h, --help', 'show this help')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' });
  const { example, agents } = command.opts();
  try {
    if (agents) writeAgentsSection();
    else {
      const { install, run } = managerOf(process.env.npm_config_user_agent);
      const first = writeExample(example) ? `${install}\n      ` : '';
      process.stdout.write(`\nNext: ${first}${run} holds check ${example}\n`);
    }
  } catch (error) {
    process.stderr.write(`${error.message.split('\n', 1)[0]} Nothing was written.\n`);
    process.exitCode = 2;
  }
}

function writeAgentsSection() {
  writeAll(new Map([[AGENTS, withAgentsSection(readText(AGENTS, ''))]]));
  const withoutReference = OTHER_AGENTS.filter(
    (path) =>
      existsSync(path) &&
      realpathSync(path) !== realpathSync(AGENTS) &&
      !readFileSync(path, 'utf8').includes(AGENTS),
  );
  for (const path of withoutReference)
    process.stdout.write(
      `\nNext, add the line @${AGENTS} to ${path}, because some assistants read only that file.\n`,
    );
}

/** Writes an example into the current folder. Returns whether package.json has gained a dependency, which must then be installed. */
export function writeExample(example) {
  const spec = `specs/${example}.ts`;
  const files = new Map();
  const isForNode = allowsImportsOfTypeScript();
  for (const [path, text] of readWithImports(spec)) {
    const forNode = text.replaceAll(/(?<= from '\..*)\.js(?=';$)/gm, '.ts');
    const exists = existsSync(path);
    if (exists && (path === spec || ![text, forNode].includes(readFileSync(path, 'utf8'))))
      throw new Error(`${path} already exists.`);
    files.set(path, isForNode ? forNode : text);
  }
  const manifest = readText('package.json', '{}');
  const parsed = parseManifest(manifest);
  if (parsed.type !== 'module')
    for (const folder of ['models', 'specs']) files.set(`${folder}/package.json`, MODULES);
  files.set('tsconfig.json', TSCONFIG);
  for (const path of [...files.keys()].filter((path) => existsSync(path))) files.delete(path);
  const updated = withImmutable(parsed);
  const [indent = '  '] = /^[ \t]+(?=")/m.exec(manifest) ?? [];
  if (updated !== parsed) files.set('package.json', `${JSON.stringify(updated, null, indent)}\n`);
  writeAll(files);
  return updated !== parsed;
}

/**
 * Whether the compiler accepts imports of `.ts`, as it does with the `tsconfig.json` of this command. Without a compiler, Node.js runs only
 * these; where the compiler writes JavaScript, it wants `.js`.
 */
function allowsImportsOfTypeScript() {
  const settings = existsSync('tsconfig.json') ? readFileSync('tsconfig.json', 'utf8') : TSCONFIG;
  return /^[^/\n]*"allowImportingTsExtensions":\s*true/m.test(settings);
}

/** The text of a file without a byte-order mark, or `fallback` if it is missing. @throws an Error in one line if it is not text */
function readText(path, fallback) {
  if (!existsSync(path)) return fallback;
  const bytes = readFileSync(path);
  const encodingError = describeEncodingError(bytes);
  if (encodingError !== undefined) throw new Error(`${path} cannot be read: ${encodingError}.`);
  return bytes.toString().replace(/^\uFEFF/, '');
}

/** Parses a package.json. @throws an Error in one line if it is invalid */
function parseManifest(text) {
  try {
    return { ...JSON.parse(text) };
  } catch (error) {
    throw new Error(`package.json is not valid JSON: ${error.message.split('\n', 1)[0]}.`);
  }
}

/** The specs among the examples, by the names of their files. */
function exampleNames() {
  const folder = join(EXAMPLES, 'specs');
  if (!existsSync(folder)) {
    process.stderr.write(
      'This is the Holds repository, which already contains every example. To set up another project, run: npm run init -- ../my-project\n',
    );
    process.exit(2);
  }
  return readdirSync(folder, { recursive: true })
    .filter((path) => path.endsWith('.ts') && / = spec\(/.test(readFileSync(join(folder, path))))
    .map((path) => path.replaceAll('\\', '/').replace(/\.ts$/, ''))
    .sort();
}

/** The source of an example and of the modules that it imports, by their paths. */
function readWithImports(path, sources = new Map()) {
  if (sources.has(path)) return sources;
  const text = readFileSync(join(EXAMPLES, path), 'utf8');
  sources.set(path, text);
  for (const [, imported] of text.matchAll(/ from '(\..*)\.js';$/gm))
    readWithImports(`${join(dirname(path), imported).replaceAll('\\', '/')}.ts`, sources);
  return sources;
}

/** Adds Immutable.js beside Holds: pnpm only lets a project import what its package.json names. */
function withImmutable(manifest) {
  const sections = ['dependencies', 'devDependencies', 'peerDependencies'];
  const section = sections.find((key) => manifest[key]?.holds !== undefined);
  if (section === undefined || sections.some((key) => manifest[key]?.immutable !== undefined))
    return manifest;
  return {
    ...manifest,
    [section]: { ...manifest[section], immutable: holdsManifest.dependencies.immutable },
  };
}
