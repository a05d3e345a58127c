import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

const countingBy = (name: string, step: number) => ({
  ...spec(
    system({ name, define: () => behaviour({ n: 0 }, { count: ({ n }) => ({ n: n + step }) }) }),
    {
      about: 'a counter',
      properties: [invariant('not negative', ({ n }) => n >= 0)],
    },
  ),
  file: 'two.ts',
});

const [endless, overdrawn] = [countingBy('endless', 1), countingBy('overdrawn', -1)];

test.each([
  ['after', [endless, overdrawn]],
  ['before', [overdrawn, endless]],
])(
  'a violation %s an unfinished search gives exit code 1, and each spec its own JSON',
  async (_, specs) => {
    const line = ['check', 'two.ts', '--max-states', '20', '--format', 'json'];
    const { out, code } = await run(line, specs, { files: new Map([['two.ts', '']]) });
    const reports = out.split(/(?<=^})\n(?={)/m).map((text) => JSON.parse(text));
    expect(reports.map(({ outcome }) => outcome).sort()).toEqual(['inconclusive', 'violated']);
    expect(code).toBe(1);
  },
);

test.each([
  ['a violation', 1, overdrawn],
  ['an unfinished search', 2, endless],
])('%s beside a spec that cannot be checked gives exit code %i', async (_, expected, other) => {
  const invalid = {
    ...spec(system({ name: 'dated', define: () => behaviour({ at: new Date(0) }, {}) }), {
      about: 'a state that Holds rejects',
      properties: [invariant('is valid', ({ at }) => at.getTime() === 0)],
    }),
    file: 'two.ts',
  };
  const line = ['check', 'two.ts', '--max-states', '20', '--format', 'json'];
  const { out, code } = await run(line, [invalid, other], { files: new Map([['two.ts', '']]) });
  expect(out).toContain('NOT CHECKED');
  expect(code).toBe(expected);
});
