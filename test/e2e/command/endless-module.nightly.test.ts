import { expect, test } from 'vitest';
import { started } from '../../unit/commands/cli/started.ts';
import { door, projectWith } from '../../unit/loading/door.ts';

test('a module that never ends is reported, and the specs of the others are checked', async () => {
  const project = projectWith({
    'a-door.ts': door,
    'endless.ts': 'for (let n = 0; n < 10; n %= 3) n++;',
    'window.ts': door.replace("name: 'door'", "name: 'window'"),
  });
  const { code, out } = await started(['--all', '--update'], 'check', {}, project);
  expect(code).toBe(2);
  expect(out).toContain(
    'specs/endless.ts could not be loaded: it was still loading after 10 seconds',
  );
  expect(out).toContain('4 of 5 checks as expected');
}, 120_000);
