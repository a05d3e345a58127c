import { Set } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { reductionFindings } from '../../../checker/search/diagnostics/reductions.ts';
import { searching } from '../../oracles/reference/agreement.ts';

const WORKERS = ['one', 'two', 'three'];

interface Shift {
  readonly day: number;
  readonly hour: number;
  readonly ready: Set<string>;
  readonly deputy: string;
}

/** In one of 9,600 states a deputy is chosen among the workers that are ready. */
const shiftsWith = (choice: (ready: Set<string>) => string | undefined) =>
  spec(
    system({
      name: 'shifts',
      define: () =>
        behaviour<Shift>(
          { day: 0, hour: 0, ready: Set(), deputy: '' },
          {
            sleep: ({ day }) => day < 39 && { day: day + 1 },
            wait: ({ hour }) => hour < 29 && { hour: hour + 1 },
            ...Object.fromEntries(
              WORKERS.map((worker) => [
                worker,
                ({ ready }: Shift) => !ready.has(worker) && { ready: ready.add(worker) },
              ]),
            ),
            choose: ({ day, hour, ready, deputy }) =>
              day === 31 &&
              hour === 17 &&
              ready.size === 3 &&
              deputy === '' && { deputy: choice(ready) ?? '' },
          },
        ),
    }),
    {
      about: 'who becomes the deputy',
      properties: [invariant('never three', ({ deputy }) => deputy !== 'three')],
    },
  );

test.each(['plain', 'reference'] as const)(
  'the %s engine rejects a choice by the order of a set, though only one state has it',
  { timeout: 60_000 },
  async (engine) => {
    const shifts = shiftsWith((ready) => ready.find((one) => one !== 'one'));
    const checked = checkConfiguration(configure(shifts), searching('bfs', { engine }));
    await expect(checked).rejects.toThrow(
      /choose"? returned different results for the same input[\s\S]*may iterate in different orders/,
    );
  },
);

test('a report names a function of which not all calls were tested', async () => {
  const shifts = shiftsWith((ready) => ready.sort().first());
  const result = await checkConfiguration(
    configure(shifts),
    searching('bfs', { engine: 'reference' }),
  );
  expect(result.outcome).toBe('holds');
  expect(reductionFindings([result])).toMatchObject([
    { code: 'sampled-purity', seen: expect.stringContaining('sleep') },
  ]);
});
