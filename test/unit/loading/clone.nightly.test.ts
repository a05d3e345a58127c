import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { spec } from 'holds';
import 'holds/vitest';
import { afterAll, expect, test } from 'vitest';
import { spec as specOfSources } from '../../../checker/index.ts';
import { follow, pages } from '../../support/pages.ts';
import { ended, started } from '../commands/cli/started.ts';
import { door } from './door.ts';

const folder = mkdtempSync(resolve('test/.docs-'));
afterAll(() => rmSync(folder, { recursive: true }));
const election = follow(pages.get('README.md') ?? '').files.get('specs/election.ts') ?? '';
writeFileSync(join(folder, 'election.ts'), election);

test("under Vitest, 'holds' means the sources", async () => {
  expect(spec).toBe(specOfSources);
  const { electionSpec } = await import(join(folder, 'election.ts'));
  await expect(electionSpec).toHold({ set: { loss: 0 } });
});

test("the command checks the README's example, and a second file that ends in .TS", async () => {
  writeFileSync(join(folder, 'DOOR.TS'), door);
  const { out } = await started(['election.ts', 'DOOR.TS', '--workers=1'], 'check', {}, folder);
  expect(out.match(/(?<=HOLDS {2})\w+/g)).toEqual(['election', 'door']);
});

test('a tsx script checks a spec of the catalogue', async () => {
  const script = join(folder, 'script.ts');
  writeFileSync(
    script,
    `import { check } from 'holds/check';
import { lockServerSpec } from '../../specs/lock-server.ts';
console.log((await check(lockServerSpec)).outcome);`,
  );
  expect(await ended(spawn(process.execPath, ['--import=tsx', script]))).toEqual({
    code: 0,
    out: 'holds\n',
    err: '',
  });
});
