import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeAtomically } from '../../loading/write-atomically.cjs';

/**
 * Writes the files of `holds init`, all or none, and lists them. Files that already have their content are left alone.
 * @throws an Error in one line if one cannot be written; then all files are as before
 */
export function writeAll(files) {
  const folders = [];
  const lines = [];
  let current;
  function* changedFiles() {
    for (const [path, text] of files) {
      current = path;
      const verb = verbFor(path, text);
      lines.push(`${verb}  ${path}\n`);
      if (verb === 'unchanged') continue;
      folders.push(mkdirSync(dirname(path), { recursive: true }) ?? []);
      // The file behind a link is replaced, not the link.
      yield [verb === 'changed' ? realpathSync(path) : path, text];
    }
  }
  try {
    writeAtomically(changedFiles());
  } catch (error) {
    for (const created of folders.flat()) rmSync(created, { recursive: true, force: true });
    throw new Error(`${current} cannot be written: ${error.message}.`);
  }
  process.stdout.write(lines.join(''));
}

function verbFor(path, text) {
  if (!existsSync(path)) return 'written';
  return readFileSync(path, 'utf8') === text ? 'unchanged' : 'changed';
}
