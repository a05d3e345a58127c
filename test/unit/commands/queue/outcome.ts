import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { folder, started } from '../cli/started.ts';

export const SPECS = resolve('test/unit/commands/cli/tickets.ts');

/** Runs a command in an empty folder. Returns its output without times, and the written files. */
export async function outcome(args: readonly string[], place: string) {
  const cwd = join(folder, place);
  mkdirSync(cwd, { recursive: true });
  const { code, out } = await started([SPECS, ...args], 'check', {}, cwd);
  const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.\w+$/.test(name))
    .sort();
  return {
    code,
    out: out.replaceAll(/ +\d+\.\d+ s/g, ''),
    files: files.map((name) => [name, readFileSync(join(cwd, name), 'utf8')]),
  };
}
