import { expect, test } from 'vitest';
import {
  behaviour,
  integer,
  invariant,
  reachable,
  spec,
  system,
} from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

/** A counter that rises by `stride` up to its parameter, but never beyond `guard`. */
function counter({ guard = 99, stride = 1 }) {
  const model = system({
    name: 'counter',
    parameters: { top: integer(2, { from: 1, to: 20 }), overshoots: false },
    define: ({ top, overshoots }) =>
      behaviour<{ at: number }>(
        { at: 0 },
        {
          up: ({ at }) => (overshoots || at < Math.min(top, guard)) && { at: at + stride },
        },
      ),
  });
  return spec(model, {
    about: 'a counter',
    properties: [invariant('low', ({ at }) => at < 10), reachable('four', ({ at }) => at === 4)],
    scopes: { short: {}, long: { top: 8 } },
    variants: { overshoots: { set: { overshoots: true }, violates: 'low' } },
  });
}

async function afterEdit(edit: Parameters<typeof counter>[0], ...options: readonly string[]) {
  const { files } = await run(['check', '--all', '--update'], [counter({})]);
  return run(['check', '--all', ...options], [counter(edit)], { files });
}

test.each([
  [[], 1, '::error'],
  [['--update'], 0, '::notice'],
])('with the options %j, every format names a changed count', async (options, exitCode, level) => {
  const formats = ['text', 'junit', 'sarif', 'summary', 'github'];
  const outputs = [...formats, 'json'].flatMap((format) => ['--output', `${format}=${format}`]);
  const { code, out, files } = await afterEdit({ guard: 4 }, ...options, ...outputs);
  expect(code).toBe(exitCode);
  expect(out).toMatch(exitCode === 0 ? /^✓ counter +holds/ : /^✗ counter +holds/);
  expect(out).toContain(
    "Changed counts\n  counter, scope 'long': states 9 → 5, transitions 8 → 4, depth 8 → 4\n\n",
  );
  for (const format of formats) expect(files.get(format), format).toMatch(/long.*states 9 → 5/);
  expect(files.get('github')).toContain(`${level} file=counterexamples/results.json,title=counts`);
  expect(JSON.parse(files.get('json') ?? '').counts).toMatchObject([
    { scope: 'long', counts: expect.arrayContaining([{ name: 'states', before: 9, after: 5 }]) },
  ]);
});

test('a count is also named if the edit makes a witness unreachable', async () => {
  const { out } = await afterEdit({ guard: 2 });
  expect(out).toContain('"four" is unreachable');
  expect(out).toContain("scope 'long': states 9 → 3");
});

test('the summary counts only the checks that have a tick', async () => {
  const failing = { ...counter({ guard: 2 }), name: 'other' };
  const { files } = await run(['check', '--all', '--update'], [counter({})]);
  const { out } = await run(['check', '--all'], [counter({ guard: 4 }), failing], {
    files,
  });
  expect(out).toContain('Its counts have changed');
  expect(out).toContain(`\n${out.match(/^✓/gm)?.length ?? 0} of 4 checks as expected`);
});

test("the length of a variant's counterexample is a count", async () => {
  expect((await afterEdit({ stride: 2 })).out).toContain('variant overshoots: steps 10 → 5');
});

test('the size of an unfinished search is not compared', async () => {
  expect((await afterEdit({}, '--max-states', '4')).out).not.toContain('Changed counts');
});
