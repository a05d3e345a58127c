import { relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { MappingReader } from './mappings.mjs';
import { sourceAt } from './user-module.mjs';

/**
 * Attaches to each module its part of the bundle's source map, still encoded, so that even a process without the sources can map a stack
 * trace to the user's files.
 * @param modules in ascending order, each with its first `row` in the bundle and its number of `rows`
 */
export function withSourceMaps(modules, map) {
  const { sources: urls, mappings } = JSON.parse(map);
  const reader = new MappingReader(mappings);
  let rowsRead = 0;
  return modules.map((module) => {
    reader.read(module.row - rowsRead);
    const { offset, state } = reader;
    const indices = new Set();
    reader.read(module.rows, (_row, _column, index) => indices.add(index));
    rowsRead = module.row + module.rows;
    // A compiled module with a source map of its own may have several sources.
    const sources = Object.fromEntries(
      [...indices].flatMap((index) => sourceFor(index, urls[index])),
    );
    return { ...module, mappings: mappings.slice(offset, reader.offset), state, sources };
  });
}

/** A source is a URL relative to the working directory. One that names no file is left out. */
function sourceFor(index, url) {
  try {
    const path = fileURLToPath(new URL(url, pathToFileURL('script.js')));
    const file = relative('.', path).replaceAll(sep, '/');
    const source = sourceAt(file);
    return source === undefined ? [] : [[index, { file, digest: source.digest }]];
  } catch {
    return [];
  }
}
