import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, interruptAt, programOf, started } from './started.ts';

const file = resolve('test/unit/commands/cli/slow-scopes.ts');

/** The number of processes that have searched, and the report without times. */
async function searchedBy(workers: number) {
  const { code, out, err } = await started([file, '--workers', `${workers}`], 'check', {}, folder);
  const processes = new Set(err.match(/(?<=searched by )\d+/g));
  return { code, out: out.replaceAll(/.*\d s.*\n/g, ''), processes: processes.size };
}

test('scopes that take long are searched in several processes, with the same report', {
  timeout: 60_000,
}, async () => {
  const alone = await searchedBy(1);
  expect(alone).toMatchObject({ code: 1, processes: 1 });
  expect(await searchedBy(2)).toEqual({ ...alone, processes: 2 });
});

/** A slow counter up to 12, whose action never returns in the second scope. @param most the least number that is not small */
const stuckAfter = (first: string, most: number) =>
  programOf(
    `import { behaviour, integer, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const rest = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    const counter = system({
      name: 'counter',
      parameters: { isStuck: false },
      define: ({ isStuck }) => behaviour({ at: 0 }, {
        up: ({ at }) => { while (isStuck); return rest() && at < 12 && { at: at + 1 }; },
      }),
    });
    export const counterSpec = spec(counter, {
      about: 'counts',
      properties: [invariant('is small', ({ at }) => at < ${most})],
      scopes: { ${first}: {}, stuck: { isStuck: true } },
    });`,
    first,
  );

test('a violation is reported although a later scope would never return', async () => {
  const args = [stuckAfter('violated', 2), '--workers', '2'];
  const { code, out } = await started(args, 'check', {}, folder);
  expect(code).toBe(1);
  expect(out).toContain('"is small" fails after');
});

test('a function that never returns in a child process is named, and an interruption ends it: 130', {
  timeout: 240_000,
}, async () => {
  const interrupt = interruptAt(/to stop the check\.\n/);
  const args = [stuckAfter('holds', 20), '--workers', '2'];
  const { code, err } = await started(args, 'check', {}, folder, interrupt);
  expect(code).toBe(130);
  expect(err).toContain('action "up" did not return. The check was interrupted');
});

test('the rounds of a guided search give the same report with any number of workers', async () => {
  const search = ['--set', 'managers=9', '--strategy', 'guided', '--max-states', '150000'];
  const reportOf = async (workers: string) => {
    const args = [
      resolve('test/bench/models/two-phase-commit.ts'),
      ...search,
      '--workers',
      workers,
    ];
    const { code, out } = await started(args, 'check', {}, folder);
    return { code, out: out.replaceAll(/ [\d.]+ s$/gm, '') };
  };
  const alone = await reportOf('1');
  expect(alone.code).toBe(3);
  expect(alone.out).toContain('guided, seed 1, 4 rounds');
  expect(await reportOf('2')).toEqual(alone);
});
