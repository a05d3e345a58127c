import { expect, test } from 'vitest';
import { BAD, check, NAMES, project } from './changed-project.ts';
import { commit, edit, git } from './git-repository.ts';

test('a planted bug fails its spec, and the other specs are skipped', async () => {
  commit(project, { 'src/café au lait.ts': BAD, '../../lib/limit.ts': BAD });
  git(project, 'mv', 'src/renamed.ts', 'src/elsewhere.ts');
  edit(project, {
    'src/limit.json': '{ "limit": 3 }',
    'src/target.ts': BAD,
    'src/shadowed.ts': BAD,
  });
  const { code, reasons, failed, skipped } = await check(['--changed', 'base']);
  expect(reasons).toEqual({
    alias: '../../lib/limit.ts has changed',
    helper: 'src/café au lait.ts has changed',
    json: 'src/limit.json has changed',
    link: 'src/target.ts has changed',
    renamed: 'src/renamed.ts is gone, and an import may have meant that file',
    shadowed: 'src/shadowed.ts is new',
  });
  expect({ failed, skipped }).toEqual({ failed: NAMES.slice(0, 6), skipped: NAMES.slice(6) });
  expect(code).toBe(1);
});
