import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { traceFromJson } from '../../../../../checker/output/render/trace-json.ts';
import type { Trace } from '../../../../../checker/search/trace/trace.ts';

const FOLDER = 'counterexamples';

const read = (path: string): Trace => traceFromJson(readFileSync(path, 'utf8'));

/** A trace of the tests of `trace-json.ts`, by the name of its file. */
export const golden = (name: string): Trace => read(`test/unit/output/render/golden/${name}.json`);

/** Every committed counterexample and normal run, by its path. */
export const committed: readonly (readonly [path: string, trace: Trace])[] = readdirSync(FOLDER, {
  recursive: true,
  encoding: 'utf8',
})
  .filter((name) => /[/\\].*\.json$/.test(name))
  .sort()
  .map((name) => [name, read(join(FOLDER, name))]);
