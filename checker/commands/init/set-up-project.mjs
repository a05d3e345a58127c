// `npm run init -- FOLDER` in a clone: packs Holds into another project, installs it there, and writes the example of `holds init`.
// The project keeps the packed file, so that its CI can install Holds without the clone.

// These modules import no package, because a fresh clone has none installed.
import '../../loading/node-version.mjs';
import { execSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { manifest as holdsManifest } from '../../loading/manifest.mjs';
import { quoteFor } from '../../loading/shell.mjs';
import { ignoreClosedPipe } from './closed-pipe.mjs';
import { foldersUpFrom, isNewProject, readManifest, sectionOf } from './project/project-files.mjs';

const CLONE = realpathSync('.');
const PACKED = `holds-${holdsManifest.version}.tgz`;

const print = (line) => process.stdout.write(`${line}\n`);
const IS_WINDOWS = process.platform === 'win32';
const quote = (path) => quoteFor(path, IS_WINDOWS);

/** In cmd.exe, `cd` does not change the drive. */
const CD = IS_WINDOWS ? 'pushd' : 'cd';

const USAGE = `Usage: npm run init FOLDER

Packs Holds into the project in that folder, installs it there, and adds an
example. The folder may be new.`;

/** Holds is a development tool, but the flag would move an entry that the project already has. */
const sectionFlag = (project) => (sectionOf(readManifest(project), 'holds') ? '' : ' -D');

ignoreClosedPipe();
try {
  await setUpProject(process.argv.slice(2));
} catch (error) {
  // The packages of a clone may be missing or outdated.
  const remedy = error.code === 'ERR_MODULE_NOT_FOUND' ? `\nRun npm install in ${CLONE}.` : '';
  process.stderr.write(`${error.message}${remedy}\n`);
  process.exitCode = 2;
}

async function setUpProject([name = '', ...others]) {
  if (['--help', '-h'].includes(name)) return print(USAGE);
  if (name === '' || name.startsWith('-') || others.length > 0)
    throw new Error('Name one folder, and nothing else: npm run init -- ../my-project');
  // npm runs scripts in the root of the clone, wherever the command was typed.
  const project = resolve(process.env.INIT_CWD ?? '.', name);
  validateFolder(project);
  if (!existsSync('node_modules')) {
    print('Installing the dependencies of Holds …');
    npm('ci --include=dev', CLONE);
  }
  await rejectOtherManager(project);
  await import('../package/update-package.mjs');
  // Only the built package has the examples.
  const { DEFAULT_EXAMPLE, findExample, planExample, writeExample } = await import(
    '../../../dist/commands/init/project/example.mjs'
  );
  const plan = findExample(project, DEFAULT_EXAMPLE)
    ? { files: new Map() }
    : planExample(project, DEFAULT_EXAMPLE);
  installHolds(project);
  process.chdir(project);
  if (writeExample(plan)) {
    print('\nUpdating the lock file …');
    npm('install --include=dev --ignore-scripts', project);
  }
  if (existsSync('Dockerfile'))
    print(`\nYour Dockerfile must copy ${PACKED} before it installs packages: COPY ${PACKED} ./`);
  print(`\nNext: ${CD} ${quote(name)}\n      npx holds check ${DEFAULT_EXAMPLE}`);
}

/** @throws an Error in one line if the folder cannot be a project */
function validateFolder(project) {
  if (`${project}${sep}`.startsWith(`${CLONE}${sep}`))
    throw new Error(`${project} is in the clone of Holds. Name another folder: ../my-project`);
  const nearest = foldersUpFrom(project).find((path) => existsSync(path));
  if (!statSync(nearest).isDirectory())
    throw new Error(`${nearest} is a file. Name a folder: ../my-project`);
  readManifest(project);
}

/** @throws an Error with the commands to run instead, if the project does not use npm */
async function rejectOtherManager(project) {
  const { commandsFor, findPackageManager } = await import('./project/package-manager.mjs');
  const { name = 'npm', file } = findPackageManager(project) ?? {};
  if (name === 'npm') return;
  const { add, run, install, note } = commandsFor(project);
  const steps = [
    ...(existsSync(project) ? [] : [`mkdir${IS_WINDOWS ? '' : ' -p'} ${quote(project)}`]),
    `npm pack --silent --pack-destination ${quote(project)}`,
    `${CD} ${quote(project)}`,
    ...(existsSync(join(project, 'package.json')) ? [] : [`${name} init`]),
    `${add}${sectionFlag(project)} holds@file:./${PACKED}`,
    `${run} holds init`,
    install,
  ];
  throw new Error(
    `This project uses ${name} (see ${file}), and npm would spoil its lock file.\n${note}Nothing was written. Run these commands instead:\n\n  ${steps.join('\n  ')}`,
  );
}

/** Packs Holds into a project and installs it. @throws an Error if that fails; the project's files are then as before */
function installHolds(project) {
  const manifest = join(project, 'package.json');
  const backups = [manifest, join(project, 'package-lock.json'), join(project, PACKED)].map(
    (path) => ({ path, bytes: existsSync(path) ? readFileSync(path) : undefined }),
  );
  const createdFolder = mkdirSync(project, { recursive: true });
  try {
    if (!existsSync(manifest)) writeFileSync(manifest, firstManifest(project));
    print(`Packing ${PACKED} …`);
    npm('pack --ignore-scripts --loglevel=error', CLONE, { npm_config_pack_destination: project });
    print(`Installing it in ${project} …`);
    npm(`install --include=dev${sectionFlag(project)} ./${PACKED}`, project);
  } catch (error) {
    for (const { path, bytes } of backups)
      if (bytes === undefined) rmSync(path, { force: true });
      else writeFileSync(path, bytes);
    if (createdFolder !== undefined) rmSync(createdFolder, { recursive: true });
    throw new Error(`${error.message.trim()}\nHolds was not added to ${project}.`);
  }
}

/** The package.json for a folder that has none. Code that is already there keeps its module type. */
function firstManifest(project) {
  const enclosing = foldersUpFrom(project).find((path) => existsSync(join(path, 'package.json')));
  // The example needs Immutable.js. Declaring it now saves a second installation.
  const { immutable } = holdsManifest.dependencies;
  const fields = isNewProject(project)
    ? { type: 'module', devDependencies: { immutable } }
    : { type: readManifest(enclosing ?? project).type };
  return `${JSON.stringify({ private: true, ...fields }, null, 2)}\n`;
}

/** Runs npm silently. @throws an Error with its output if it fails */
function npm(command, cwd, settings) {
  execSync(`npm ${command}`, { cwd, env: { ...process.env, ...settings }, stdio: 'pipe' });
}
