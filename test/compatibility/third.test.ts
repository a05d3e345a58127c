import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { interruptAt, started } from '../commands/cli/started.ts';
import { projectOf, runScript } from './projects.ts';

// The project in third/ uses every function, argument, flag and command that commit 4c45a13f has and 4b1a95e4 has not. Commit 4c45a13f has
// written its counterexamples/, its searches and the log of the depot. All results here are those of then. The tests in third/test/ are its own.
const project = projectOf('third');

const ran = (line: string) => runScript(project, line);

// Each starts several processes.
vi.setConfig({ testTimeout: 180_000 });

test('every spec and variant has the result of then, and the files of then are accepted', async () => {
  const { code, out } = await ran('check -- --all');
  expect(code).toBe(0);
  expect(out.match(/(?<=^✓ ).* states/gm)?.map((line) => line.replace(/ +/g, ' '))).toEqual([
    'bench holds 10 states',
    'bench on-each-other violated 12 states',
    'bench too-small violated 6 states',
    'crowd holds 3 states',
    'depot holds 121 states',
    // That release counted 765, because its crashes kept no messages on connections.
    'depot depot-crashes violated 1,405 states',
    'depot resent violated 321 states',
    'diary holds 16 states',
    'diary clocks-drift violated 28 states',
  ]);
  expect(out).toContain('9 of 9 checks as expected');
});

test.each([
  'bench/on-each-other',
  'bench/too-small',
  'depot/all-are-done',
  'depot/depot-crashes',
  'depot/resent',
  'diary/clocks-drift',
])('the trace %s of then replays', async (name) => {
  const { code, out } = await ran(`replay counterexamples/${name}.json`);
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('confirmed') });
});

test.each([
  ['third', 'check diary -- --disk searches/diary', '16 distinct states, 27 transitions, depth 5'],
  [
    'second',
    'check shelf-grants -- --disk searches/grants',
    '269 states after symmetry reduction, 533 without it',
  ],
])(
  'a search on disk of the %s version gives the same result: %s',
  async (version, line, states) => {
    const { code, out } = await runScript(projectOf(version), `${line} --details`);
    expect(code).toBe(0);
    expect(out).toContain(states);
    expect(out).toContain('Started from scratch: the --disk folder was written by another version');
  },
);

test('larger searches begin anew, and find the same', async () => {
  const { code, out } = await ran('check depot -- --for 2m --keep searches.json');
  expect(code).toBe(0);
  expect(out).toContain('1 complete, no violation\n  Started from scratch: the --keep file');
  expect(out).toContain('own settings  2 → 3');
  const kept = (path: string) =>
    JSON.parse(readFileSync(join(path, 'searches.json'), 'utf8')).searches.map(
      ({ seconds, ...search }: { seconds: number }) => search,
    );
  expect(kept(project)).toEqual(kept('test/compatibility/third'));
});

test.each([
  ['log logs/depot.ts logs/depot.txt -- --report log.html', 0, '8 of 9 lines matched, 1 skipped'],
  ['log logs/depot.ts -- --write 30 --seed 4', 0, '{"who":"ann","did":"bring"'],
  ['runs depot -- --out written --pairs --set carriers=1', 0, 'written/run-01.json  5 steps'],
  ['history logs/cache.ts logs/cache.jsonl', 0, 'linearizable, with 3 completed operations'],
  ['history logs/register.ts logs/register.edn -- --max-states 1000', 1, 'these 2 responses'],
  ['check crowd -- --engine plain', 0, 'HOLDS  crowd'],
  ['check crowd -- --engine auto', 0, 'HOLDS  crowd'],
  ['check bench -- --ablate --for 2m', 0, '2 of 2 mutations break a property'],
  ['check depot -- --sweep carriers=1..2,3', 0, '3    holds   1,331'],
])('%s', async (line, code, said) => {
  expect(await ran(line)).toMatchObject({ code, out: expect.stringContaining(said) });
});

test('--watch waits for a change', async () => {
  const { code, out } = await started(
    ['crowd', '--watch'],
    'check',
    {},
    project,
    interruptAt(/Waiting/),
  );
  expect({ code, out }).toEqual({ code: 130, out: expect.stringContaining('HOLDS  crowd') });
});
