/** Implements `--watch`, and the reloading of the explorer: rebundles and restarts the program whenever one of its files changes. */

import { fork } from 'node:child_process';
import { watchFile } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatMessages } from 'esbuild';
import { bundleWithBrokenModules } from './broken-modules.mjs';
import { OUTDATED, stampsOf } from './file-stamps.mjs';
import { tsconfigCandidates } from './modules/decorators.mjs';
import { NEEDS_ALL_SPECS } from './shared-status.mjs';

/** The polling interval for files, in milliseconds. */
const INTERVAL = 200;

/** Changes within this many milliseconds count as one, because editors save a file in several steps. */
const DEBOUNCE = 20;

const INTERRUPTED = 130;

/** The explorer stays open for hours, so it does not poll the hundreds of modules of Holds itself. */
const HOLDS = fileURLToPath(new URL('../', import.meta.url));

/**
 * Runs a TypeScript program, and runs it again whenever one of its files changes. An unfinished run is stopped first.
 * @param programOf writes the main module, and returns its path, which changes with the list of modules. It is told whether a run
 * has needed all specs
 * @param extraPaths returns other files and folders on which the program depends, such as those where new modules may appear
 * @param isServer whether the program is the explorer. If it fails before it has a port, the watcher exits with its exit code
 */
export async function watch(programOf, args, extraPaths, isServer) {
  /** The script of the last run, or the errors that were shown. */
  let lastOutput;
  let sources = [];
  let needsAllSpecs = false;
  const restart = (code) => {
    needsAllSpecs ||= code === NEEDS_ALL_SPECS;
    lastOutput = undefined;
    scheduleUpdate();
  };
  const update = async () => {
    const before = watched.size;
    for (const path of extraPaths()) watchPath(resolve(path));
    const program = programOf(needsAllSpecs);
    const stamps = isServer ? undefined : stampsOf(sources);
    const { script, errors, files } = await bundleWithBrokenModules(program);
    // Nobody edits the program itself, which may be in a folder that other programs use.
    sources = files.filter((file) => file !== program && !(isServer && file.startsWith(HOLDS)));
    const paths = sources.flatMap((file) => [file, dirname(file), ...tsconfigCandidates(file)]);
    for (const path of paths) watchPath(path);
    // A file may have changed after it was read, and before it was watched.
    if (watched.size > before) scheduleUpdate();
    if (stamps && !sources.every((file) => file in stamps)) return scheduleUpdate();
    await run({ file: program, script, stamps }, errors);
  };
  const run = async (program, errors) => {
    const { script } = program;
    const output = script ?? (await formatMessages(errors, { kind: 'error' })).join('');
    if (output === lastOutput) return;
    lastOutput = output;
    // The run is out of date.
    currentChild?.kill('SIGKILL');
    currentChild = undefined;
    if (script === undefined) process.stderr.write(output);
    else startChild({ ...program, args: [...args, ...restartArgs] }, isServer, restart);
    if (script === undefined && isServer && restartArgs.length === 0) process.exit(2);
  };

  let debounceTimer;
  let pendingUpdate = Promise.resolve();
  const scheduleUpdate = () => {
    clearTimeout(debounceTimer);
    debounceTimer = setTimeout(() => {
      pendingUpdate = pendingUpdate.then(update);
    }, DEBOUNCE);
  };
  const watched = new Set();
  /**
   * Watches a file or folder, whether it exists or not. `fs.watch` would not see the changes on network drives, nor those of a folder that
   * was replaced, as Git does.
   */
  const watchPath = (path) => {
    if (watched.has(path) || path.includes(`${sep}node_modules${sep}`)) return;
    watched.add(path);
    watchFile(path, { interval: INTERVAL }, scheduleUpdate);
  };

  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stopWatching(signal));
  pendingUpdate = update();
  await pendingUpdate;
}

/** The process of the program; undefined if none runs. */
let currentChild;

/** The extra arguments for restarting a server with the port and the selection that it had. */
let restartArgs = [];

function startChild(program, isServer, restart) {
  // This has an effect only on a terminal.
  if (!isServer) console.clear();
  const child = fork(fileURLToPath(new URL('child.mjs', import.meta.url)), { stdio: 'inherit' });
  child.send(program);
  child.on('message', ({ response }) => {
    if (isServer && response !== undefined)
      restartArgs = ['--port', response.port, '--restarted', response.restarted];
  });
  child.once('exit', (code) => {
    if (currentChild !== child) return;
    if (isServer && restartArgs.length === 0) process.exit(code ?? INTERRUPTED);
    currentChild = undefined;
    if (code === OUTDATED || code === NEEDS_ALL_SPECS) restart(code);
    else process.stderr.write('Waiting for a change. Press Ctrl-C to stop.\n');
  });
  currentChild = child;
}

/** Stops watching, once a running search has reported what it found so far. */
function stopWatching(signal) {
  if (currentChild === undefined) process.exit(INTERRUPTED);
  currentChild.prependOnceListener('exit', () => process.exit(INTERRUPTED));
  // The callback swallows the error that occurs if the child is just exiting.
  currentChild.send(signal, () => {});
}
