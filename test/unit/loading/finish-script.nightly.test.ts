import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { CHECKER, projectWith } from './door.ts';

const lock = `import { behaviour, invariant, spec, system } from ${CHECKER};
import { limit } from './limit.ts';
export const SCRIPT = \`
function M.release(key, owner)
let mut count = 0;
const int size = 4;
var a: Int = 1
// specs/limit.ts
// specs/lock (1).ts
end\`;
const { seen: [, seen = []] } = { seen: [] };
const lock = system({
  name: 'lock',
  define: () => behaviour({ n: 0 }, { add: ({ n }) => (seen.push(n), n < limit && { n: n + 1 }) }),
});
export default spec(lock, {
  about: 'a lock that is released by a script',
  properties: [invariant('below the limit', ({ n }) => n < limit || SCRIPT.split('\\n').length !== 8)],
});
`;

test('text that looks like code is left alone, and a path may contain " ("', {
  timeout: 60_000,
}, async () => {
  const project = projectWith({ 'lock (1).ts': lock, 'limit.ts': 'export const limit = 3;' });
  const { code, out, err } = await started(
    ['specs/lock (1).ts', '--output', 'github=-'],
    'check',
    {},
    project,
  );
  const text = (out + err).replaceAll(/\s+/g, ' ');
  expect(text).toContain('See the property in specs/lock (1).ts:18');
  expect(text).toContain('::error file=specs/lock (1).ts,line=18');
  expect(text).toContain('The model changes seen in specs/lock (1).ts');
  expect(code).toBe(1);
});
