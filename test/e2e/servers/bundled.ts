import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { folder } from '../../unit/commands/cli/started.ts';

/** Bundles a program of this folder, and returns its path. Each start with a loader for TypeScript would take longer than the bundling. */
export function bundled(name: string): string {
  const outfile = join(folder, `${name}.mjs`);
  const entry = resolve(import.meta.dirname, `${name}.ts`);
  const js = `const require = (await import('node:module')).createRequire(${JSON.stringify(entry)});`;
  if (!existsSync(outfile))
    buildSync({
      entryPoints: [entry],
      outfile,
      bundle: true,
      platform: 'node',
      format: 'esm',
      banner: { js },
    });
  return outfile;
}
