import { relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { MappingReader } from './mappings.mjs';
import { sourceAt } from './user-module.mjs';

/**
 * Attaches to each module its part of the bundle's source map, still encoded, so that even a process without the sources can map a stack
 * trace to the user's files. `renamed` lists each use of a variable to which the bundler has added a number: both names, and the row.
 * @param modules in ascending order, each with its first `row` in the bundle and its number of `rows`
 * @param code the bundle as the bundler wrote it
 */
export function withSourceMaps(modules, map, code) {
  const { sources: urls, mappings, names } = JSON.parse(map);
  const lines = code.split('\n');
  const reader = new MappingReader(mappings);
  let rowsRead = 0;
  return modules.map((module) => {
    reader.read(module.row - rowsRead);
    const { offset, state } = reader;
    const indices = new Set();
    const renamed = [];
    reader.read(module.rows, (row, column, index, _line, _column, nameIndex) => {
      indices.add(index);
      const [name, line] = [names[nameIndex], lines[module.row + row]];
      if (name === undefined || !line?.startsWith(name, column)) return;
      const [number] = /^\d+\b/.exec(line.slice(column + name.length)) ?? [];
      if (number !== undefined) renamed.push([name + number, name, row]);
    });
    rowsRead = module.row + module.rows;
    // A compiled module with a source map of its own may have several sources.
    const sources = Object.fromEntries(
      [...indices].flatMap((index) => sourceFor(index, urls[index])),
    );
    return { ...module, mappings: mappings.slice(offset, reader.offset), state, sources, renamed };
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
