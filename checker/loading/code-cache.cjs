// Caches V8's bytecode for a bundled program, since compiling it takes a fifth of the time of a small check.
const { createHash } = require('node:crypto');
const { readFileSync, renameSync, writeFileSync } = require('node:fs');
const { dirname, join } = require('node:path');
const { Script } = require('node:vm');

/** Programs elsewhere are not cached: another user could plant code in the temporary folder. */
const CACHE_FOLDER = join('node_modules', '.cache', 'holds');

/**
 * Compiles a script, using the bytecode of an earlier run if the source is the same.
 * @param program the path of the main module, beside which the bytecode is stored
 */
exports.compileCached = (program, source, filename) => {
  if (!dirname(program).endsWith(CACHE_FOLDER)) return new Script(source, { filename });
  const file = `${program}.bytecode`;
  // V8 itself compares only the length of the source.
  const digest = createHash('sha256').update(process.version).update(source).digest();
  const stored = attempt(() => readFileSync(file));
  const isSameSource = stored?.subarray(0, digest.length).equals(digest) === true;
  const cachedData =
    isSameSource && stored.length > digest.length ? stored.subarray(digest.length) : undefined;
  const script = new Script(source, { filename, cachedData });
  // By the end, the functions that a command needs are compiled. A script that is being edited runs only once, so its first run stores
  // only the digest.
  if (cachedData === undefined || script.cachedDataRejected)
    process.on('exit', () =>
      attempt(() => store(file, isSameSource ? [digest, script.createCachedData()] : [digest])),
    );
  return script;
};

function store(file, parts) {
  // Renamed when complete, because other processes may read or write the same file.
  const temporary = `${file}.${process.pid}`;
  writeFileSync(temporary, Buffer.concat(parts));
  renameSync(temporary, file);
}

/** The cache is only an optimisation, so its failures are ignored. */
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}
