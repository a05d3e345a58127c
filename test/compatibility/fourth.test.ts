import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { projectOf, runScript } from './projects.ts';

// The project in fourth/ uses every function, argument and form of input that commit 74154228 has and 4c45a13f has not. Commit 74154228 has
// written its counterexamples/, searches and service.json. All results here are those of then. The tests in fourth/test/ are its own.
const project = projectOf('fourth');

const ran = (line: string) => runScript(project, line);

/** Where larger searches end soon. */
const NO_FAULTS = '--set crash=0 --set restart=0 --set duplication=0';

// Each starts several processes.
vi.setConfig({ testTimeout: 180_000 });

test('the spec and its variant have the results of then, and the files of then are accepted', async () => {
  const { code, out } = await ran('check -- --all');
  expect(code).toBe(0);
  expect(out.match(/(?<=^✓ ).* states/gm)?.map((line) => line.replace(/ +/g, ' '))).toEqual([
    'shop holds 35,493 states',
    'shop forgetful violated 267 states',
  ]);
  expect(out).toContain('2 of 2 checks as expected');
});

test('the trace of then replays', async () => {
  const { code, out } = await ran('replay counterexamples/shop/forgetful.json');
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('confirmed') });
});

test('a search on disk goes on, or begins anew and says so: the result is the same', async () => {
  const { code, out } = await ran(
    `check shop -- ${NO_FAULTS} --set customers=1 --disk searches/shop --details`,
  );
  expect(code).toBe(0);
  expect(out).toContain('45 distinct states, 68 transitions, depth 6');
  expect(out).toMatch(/45 states restored from the folder|Started from scratch/);
});

test('larger searches go on, or begin anew and say so: they find the same', async () => {
  const { code, out } = await ran(`check shop -- ${NO_FAULTS} --for 2m --keep searches.json`);
  expect(code).toBe(0);
  expect(out).toMatch(/plus 1 resumed|Started from scratch/);
  expect(out).toMatch(/own settings +2 → 3/);
  const kept = (path: string) =>
    JSON.parse(readFileSync(join(path, 'searches.json'), 'utf8')).searches.map(
      ({ seconds, ...search }: { seconds: number }) => search,
    );
  expect(kept(project)).toEqual(kept('test/compatibility/fourth'));
});

test.each([
  ['log logs/shop.ts logs/shop.txt', 0, '12 of 12 lines matched'],
  ['history logs/isolation.ts logs/appends.edn', 1, 'Write skew (G2-item)'],
  ['history logs/register.ts logs/keys.edn', 0, 'The history has 2 keys'],
  ['history logs/register.ts logs/jepsen.txt', 1, 'no ordering of the 2 operations'],
  ['history logs/register.ts logs/calls.json', 0, 'linearizable, with 2 completed operations'],
])('%s', async (line, code, said) => {
  expect(await ran(line)).toMatchObject({ code, out: expect.stringContaining(said) });
});
