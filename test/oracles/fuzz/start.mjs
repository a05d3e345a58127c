// Runs the fuzzer as separate modules. The engine inspects the closures of each model, which takes three times as long in one bundle, and
// tsx would spend a tenth of the time on naming closures.
import { readFile } from 'node:fs/promises';
import { register } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';

/** A module hook that strips types. Node.js loads this file again in the thread of its hooks. */
export async function load(url, context, next) {
  if (!url.endsWith('.ts')) return next(url, context);
  const { transform } = await import('esbuild');
  const { code } = await transform(await readFile(new URL(url)), { loader: 'ts' });
  return { format: 'module', source: code, shortCircuit: true };
}

if (isMainThread) {
  // See `checker/loading/supervisor.mjs`.
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=150');
  setFlagsFromString('--no-turbo-store-elimination');
  register(import.meta.url);
  await import('./fuzz.ts');
}
