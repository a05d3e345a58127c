// @ts-check
// A file is written as a draft and then renamed, so that nobody reads half of it. This is CommonJS because the code cache needs it.
const { randomUUID } = require('node:crypto');
const fs = require('node:fs');
const { basename, dirname, join } = require('node:path');

/**
 * Creates or replaces files in existing folders. If one of them cannot be written, all stay as they were.
 * @param {Iterable<readonly [path: string, content: string | Uint8Array]>} files
 * @param {{ flush?: boolean }} options whether the contents must reach the disk first
 */
function writeAtomically(files, { flush = false } = {}) {
  const drafts = new Map();
  try {
    for (const [path, content] of files) {
      // Threads share a process id, and in the temporary folder another user could prepare a name that is predictable.
      const draft = join(dirname(path), `.draft-${process.pid}-${randomUUID()}`);
      drafts.set(draft, path);
      fs.writeFileSync(draft, content, { flag: 'wx', flush });
    }
    for (const [draft, path] of drafts) fs.renameSync(draft, path);
  } catch (error) {
    for (const draft of drafts.keys()) fs.rmSync(draft, { force: true });
    throw error;
  }
}

/**
 * The id of the process that wrote a draft; undefined if the file is no draft.
 * @param {string} path
 */
function writerOfDraft(path) {
  const pid = /^\.draft-(\d+)-[\da-f-]{36}$/.exec(basename(path))?.[1];
  return pid === undefined ? undefined : Number(pid);
}

module.exports = { writeAtomically, writerOfDraft };
