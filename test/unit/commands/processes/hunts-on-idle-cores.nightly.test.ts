import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test, vi } from 'vitest';
import { folder, programOf, started } from '../cli/started.ts';

/** Twelve runners on a track. Each process that loads the program leaves a file that is named after its id. */
const trackWith = (fields: object) =>
  programOf(
    `import { writeFileSync } from 'node:fs';
  import { behaviour, forEach, invariant, reachable, spec, system } from '${resolve('checker/index.ts')}';
  writeFileSync(process.pid + '.pid', '');
  const rest = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  const runners = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11];
  const track = system({
    name: 'track',
    parameters: { isDeep: true, isSlow: false },
    define: ({ isDeep, isSlow }) => behaviour({ isDeep, at: runners.map(() => 0) }, {
      advance: forEach(runners, ({ at }, id) => (isSlow ? id === 0 && rest() && at[id] < 8 : at[id] < 30) && { at: at.with(id, at[id] + 1) }),
    }),
  });
  export const race = spec(track, {
    about: 'a deep bug that hunts find, or a shallow one that they miss',
    ...${JSON.stringify(fields)},
    properties: [
      invariant('safe', ({ isDeep, at }) => (isDeep ? !at.includes(30) : at.join('') !== '010010102011')),
      reachable('starts', ({ at }) => at[0] === 1),
      reachable('gets far', ({ at }) => at[0] === 7),
    ],
  });`,
    'track',
  );

async function checkWith(workers: number, isDeep: boolean) {
  const cwd = mkdtempSync(join(folder, 'hunts-'));
  const args = [
    trackWith({}),
    '--set',
    `isDeep=${isDeep}`,
    '--workers',
    `${workers}`,
    '--format',
    'json',
  ];
  const { out } = await started(args, 'check', {}, cwd);
  const paths = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).toSorted();
  const ids = paths
    .filter((path) => path.endsWith('.pid'))
    .map((path) => Number.parseInt(path, 10));
  for (const id of ids) await vi.waitFor(() => expect(() => process.kill(id, 0)).toThrow(), 10_000);
  const files = paths
    .filter((path) => /^counterexamples.*\.\w+$/.test(path))
    .map((path) => [path, readFileSync(join(cwd, path), 'utf8')]);
  const report = JSON.parse(out, (key, value) => (/seconds?$/i.test(key) ? undefined : value));
  return { report, files, hasChildren: ids.length > 1 };
}

for (const isDeep of [true, false])
  test(`${isDeep ? "a hunt's" : "the search's"} violation gives the same files with any number of workers, and no child outlives the command`, {
    timeout: 300_000,
  }, async () => {
    const alone = await checkWith(1, isDeep);
    expect(alone).toMatchObject({ report: { outcome: 'violated' }, hasChildren: false });
    expect(alone.report.properties[0].mayNotBeShortest ?? false).toBe(isDeep);
    expect(alone.files.length).toBeGreaterThan(1);
    for (const workers of [2, 4])
      expect(await checkWith(workers, isDeep)).toEqual({ ...alone, hasChildren: true });
  });

test('a search in a child process hunts on an idle core too', { timeout: 300_000 }, async () => {
  // The first scope keeps the command's thread busy until a child has taken the second.
  const program = trackWith({ scopes: { slow: { isSlow: true }, large: {} } });
  const cwd = mkdtempSync(join(folder, 'hunts-'));
  const { code } = await started([program, '--workers', '3'], 'check', {}, cwd);
  expect(code).toBe(1);
  expect(readdirSync(cwd).filter((name) => name.endsWith('.pid')).length).toBeGreaterThanOrEqual(3);
});
