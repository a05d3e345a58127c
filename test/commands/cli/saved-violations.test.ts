import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { projectWith } from '../../loading/door.ts';
import { started } from './started.ts';

const project = projectWith({});
const TRACE = 'counterexamples/counter/low';

// This lifts the time limit of the replays, which a busy machine could reach.
writeFileSync(
  join(project, 'patient.cjs'),
  'const real = setTimeout; setTimeout = (run, ms, ...args) => real(run, ms === 3000 ? 60000 : ms, ...args);',
);

/** Checks a counter with a guard for its action. A lower `max` keeps the search out of states that the saved trace visits. */
async function checkWith(guard: string, max = 3, ...options: readonly string[]) {
  writeFileSync(
    join(project, 'counter.ts'),
    `import { behaviour, integer, invariant, spec, system } from ${JSON.stringify(resolve('checker/index.ts'))};
    const hang = () => { for (;;); };
    const define = ({ max }) => behaviour({ count: 0 }, { up: ({ count }) => count < max && ${guard} && { count: count + 1 } });
    export const counter = spec(system({ name: 'counter', parameters: { max: integer(${max}, { from: 1, to: 3 }) }, define }), {
      about: 'counting', properties: [invariant('low', ({ count }) => count < 3)] });`,
  );
  const { code, err } = await started(
    ['counter.ts', '--workers', '1', ...options],
    'check',
    guard.includes('hang') ? {} : { NODE_OPTIONS: '--require ./patient.cjs' },
    project,
  );
  return { code, err: err.replaceAll(/\s+/g, ' ') };
}

beforeAll(() => checkWith('true'), 60_000);

test.for([
  ['true', 3, 1, 'This saved violation still fails.'],
  ['count < 2', 3, 0, 'The current model no longer allows this execution (step 3).'],
  [
    'true',
    2,
    0,
    'This saved violation still fails, with settings that this check does not search.',
  ],
  ['(count < 2 || hang())', 2, 0, 'Its replay did not finish within 3 seconds.'],
] as const)(
  'with the guard %s and max %i, the search alone decides the exit code',

  async ([guard, max, code, text]) => {
    expect(await checkWith(guard, max)).toEqual({
      code,
      err: expect.stringContaining(`${TRACE}.json: ${text}`),
    });
  },
);

test('a check with a limit replays nothing', async () => {
  expect((await checkWith('true', 3, '--max-states', '100')).err).not.toContain(TRACE);
});

test('the replay of a graph loads the module that its trace names', async () => {
  expect(await started([`${TRACE}.dot`], 'replay', {}, project)).toMatchObject({ code: 0 });
});

test('a file that is no trace is skipped', async () => {
  writeFileSync(join(project, `${TRACE}.json`), '{');
  expect(await checkWith('true')).toEqual({ code: 1, err: expect.not.stringContaining(TRACE) });
});
