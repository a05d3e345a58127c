import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import tsconfig from '../../tsconfig.json' with { type: 'json' };
import { folder } from '../unit/commands/cli/started.ts';
import { linkPackages } from './projects.ts';

export const FROZEN = 'test/compatibility/manual-2.1';

/** Copies the frozen project, and upgrades the copy as docs/how-to/upgrading.md says. Returns its path. */
export function upgradedCopy(): string {
  const copy = mkdtempSync(join(folder, 'manual-'));
  cpSync(FROZEN, copy, { recursive: true });
  const patch = readFileSync(`${FROZEN}.patch`, 'utf8');
  // Git rejects an empty patch.
  if (patch !== '') execFileSync('git', ['apply'], { cwd: copy, input: patch });
  linkPackages(copy, ['fast-check', 'immutable', 'vitest']);
  // As in a clone, `holds` means the sources.
  const paths = Object.fromEntries(
    Object.entries(tsconfig.compilerOptions.paths).map(([name, to]) => [name, [resolve(...to)]]),
  );
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify({ compilerOptions: { paths } }));
  return copy;
}
