import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { programOf, started } from '../../unit/commands/cli/started.ts';

/** A program with a model whose every state has a new list. The heap has to keep these, since a list inside a Record is not split. */
const program = () =>
  programOf(
    `import { List, Record } from 'immutable';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, forEach, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const Log = Record({ all: List<number>() });
    const lists = system({
      name: 'lists',
      define: () =>
        behaviour({ log: Log() }, {
          add: forEach([1, 2, 3], ({ log }, one) => ({ log: Log({ all: log.all.push(one) }) })),
        }),
    });
    const properties = [invariant('no list is endless', ({ log }) => log.all.size < 1e6)];
    void runHere('check', [spec(lists, { about: 'lists that grow', properties })]);`,
    'lists',
  );

test('a search whose heap is full ends with a report', { timeout: 240_000 }, async () => {
  const env = { NODE_OPTIONS: '--max-old-space-size=96' };
  const { code, out } = await started(['lists'], program(), env);
  expect(code).toBe(3);
  expect(out).toContain('INCONCLUSIVE  lists');
  expect(out).toContain('The search ran out of memory');
  expect(out).toContain('NODE_OPTIONS=--max-old-space-size=192');
  expect(out).not.toContain('--memory');
  expect(out).not.toContain(' holds');
});

test('a heap that fills too fast for a report still has its limit named', {
  timeout: 240_000,
}, async () => {
  const pages = programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const write = ({ pages, at }) => [1, 2].map((one) => ({ pages: pages.with(at, one), at: at + 1 }));
    const define = () => behaviour({ pages: Array(1000).fill(0), at: 0 }, { write });
    const properties = [invariant('in range', ({ at }) => at <= 1000)];
    void runHere('check', [spec(system({ name: 'pages', define }), { about: 'many pages', properties })]);`,
    'pages',
  );
  const env = { NODE_OPTIONS: '--max-old-space-size=96' };
  const { code, out, err } = await started(
    ['pages', '--workers', '1', '--strategy', 'bfs'],
    pages,
    env,
  );
  expect(code).toBe(3);
  expect(out + err).toMatch(/\b96\sMB/);
  expect(out + err).toContain('NODE_OPTIONS=--max-old-space-size=192');
});
