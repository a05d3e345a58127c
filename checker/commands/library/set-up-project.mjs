// `npm run init -- FOLDER` in a clone: packs Holds into another project, installs it there, and writes the example of `holds init`.
// The project keeps the packed file, so that its CI can install Holds without the clone.

// This module imports no package, because a fresh clone has none installed.
import '../../loading/node-version.mjs';
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { manifest as holdsManifest } from '../../loading/manifest.mjs';

const CLONE = realpathSync('.');
const PACKED = `holds-${holdsManifest.version}.tgz`;
const OTHER_LOCK_FILES = ['pnpm-lock.yaml', 'yarn.lock', 'bun.lock', 'bun.lockb'];

try {
  await setUpProject(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

async function setUpProject([name = '', ...others]) {
  if (name === '' || name.startsWith('-') || others.length > 0)
    throw new Error('Name one folder, and nothing else: npm run init -- ../my-project');
  // npm runs scripts in the root of the clone, wherever the command was typed.
  const project = resolve(process.env.INIT_CWD ?? '.', name);
  prepareFolder(project);
  process.stdout.write(`Packing Holds and installing it in ${project} …\n`);
  if (!existsSync('node_modules')) npm('ci', CLONE);
  npm('pack', CLONE, { npm_config_pack_destination: project });
  npm(`install ./${PACKED}`, project);
  // Only the package that was just built has the examples.
  const { DEFAULT_EXAMPLE, writeExample } = await import('../../../dist/commands/library/init.mjs');
  process.chdir(project);
  if (!existsSync(`specs/${DEFAULT_EXAMPLE}.ts`)) writeExample(DEFAULT_EXAMPLE);
  npm('install', project);
  const folder = name.includes(' ') ? `"${name}"` : name;
  process.stdout.write(`\nNext: cd ${folder}\n      npx holds check ${DEFAULT_EXAMPLE}\n`);
}

/** Creates the folder and its package.json, unless they exist. @throws an Error in one line if npm cannot install Holds there */
function prepareFolder(project) {
  if (`${project}${sep}`.startsWith(`${CLONE}${sep}`))
    throw new Error(`${project} is in the clone of Holds. Name another folder: ../my-project`);
  const lockFile = OTHER_LOCK_FILES.find((file) => existsSync(join(project, file)));
  if (lockFile)
    throw new Error(
      `${project} has a ${lockFile}, so it does not use npm. Run npm pack, add ${PACKED} with its package manager, and run holds init there.`,
    );
  const manifest = join(project, 'package.json');
  try {
    mkdirSync(project, { recursive: true });
    if (existsSync(manifest)) JSON.parse(readFileSync(manifest, 'utf8').replace(/^\uFEFF/, ''));
    else writeFileSync(manifest, '{\n  "private": true,\n  "type": "module"\n}\n');
  } catch (error) {
    const [reason] = error.message.split('\n', 1);
    throw new Error(`${manifest} cannot be used: ${reason}. Fix that, or name another folder.`);
  }
}

/** Runs npm silently. @throws an Error with its output if it fails */
function npm(command, cwd, settings) {
  execSync(`npm ${command}`, { cwd, env: { ...process.env, ...settings }, stdio: 'pipe' });
}
