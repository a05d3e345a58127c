import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';

/**
 * Writes the files of `holds init`, all or none, and lists them. Files that already have their content are left alone.
 * @throws an Error in one line if one cannot be written; then all files are as before
 */
export function writeAll(files) {
  const temporaries = new Map();
  const folders = [];
  for (const [path, text] of files) {
    if (existsSync(path) && readFileSync(path, 'utf8') === text) {
      process.stdout.write(`unchanged  ${path}\n`);
      continue;
    }
    try {
      folders.push(mkdirSync(dirname(path), { recursive: true }) ?? []);
      // The file behind a link is replaced, not the link.
      const target = existsSync(path) ? realpathSync(path) : path;
      const temporary = `${target}.${process.pid}.draft`;
      temporaries.set(temporary, { target, verb: existsSync(path) ? 'changed' : 'written', path });
      writeFileSync(temporary, text);
    } catch (error) {
      for (const created of [...temporaries.keys(), ...folders.flat()])
        rmSync(created, { recursive: true, force: true });
      throw new Error(`${path} cannot be written: ${error.message}.`);
    }
  }
  for (const [temporary, { target, verb, path }] of temporaries) {
    renameSync(temporary, target);
    process.stdout.write(`${verb}  ${path}\n`);
  }
}
