import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { ended, interruptAt } from '../../commands/cli/started.ts';

import { check, project, reportOf } from './cubes.ts';

test('the report says that a scope with liveness ran on one thread', async () => {
  const { code, out } = await check('live --set size=3');
  expect(code).toBe(0);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'It ran on one thread, as under --strategy bfs, because of liveness.',
  );
});

test.each([
  ['--max-seconds 2', 'time'],
  ['--memory 300', 'memory'],
])('%s ends the search with a report', async (limit, stopped) => {
  expect(await reportOf(`cube --set size=90000 ${limit}`)).toMatchObject({
    code: 3,
    stopped,
    workers: 2,
  });
});

test('Ctrl-C ends the search with a report', async () => {
  const report = await reportOf('talking --set size=90000', {}, interruptAt(/under way/));
  expect(report).toMatchObject({ code: 130, stopped: 'interrupted' });
  expect(report.depth).toBeGreaterThanOrEqual(50);
});

test('an endless function in a further thread is named, and Ctrl-C ends it', async () => {
  const { code, err } = await check('endless', {}, interruptAt(/has not returned/));
  expect(code).toBe(130);
  expect(err).toContain('endless: action "meet" did not return.');
});

test.each([
  ['greedy', 3, 'The JavaScript heap is out of memory at its limit of 128 MB'],
  ['dying', 70, 'a thread of the search exited with code 0 before it had a result'],
  ['impure', 2, 'Math.random'],
  ['drawn', 2, 'the value of offset in specs/cube.ts (spec drawn) differs between them'],
  ['twins', 2, 'cannot tell apart two Record classes with the name Record and the fields ["n"]'],
  ['unlisted', 2, "List them in the role's constants"],
  ['listed', 0, '(81 distinct states)'],
])('the model %s ends with exit code %i', async (name, expected, message) => {
  const { code, out, err } = await check(name, { NODE_OPTIONS: '--max-old-space-size=128' });
  expect((out + err).replaceAll(/\s+/g, ' ')).toContain(message);
  expect(code).toBe(expected);
});

// This limit counts pages that are writable but untouched, as the commit limit of Windows does.
test.runIf(process.platform === 'linux')(
  'four threads fit into 3 GB of writable memory',
  async () => {
    const command = [process.execPath, resolve('checker/commands/cli/holds.mjs'), 'check', 'cube'];
    const options = '--strategy parallel --workers 4 --set size=20 --format json'.split(' ');
    const limited = ['-c', 'ulimit -d 3145728 && exec "$@"', 'sh', ...command, ...options];
    const { out, err } = await ended(spawn('sh', limited, { cwd: project }));
    expect(JSON.parse(out), err).toMatchObject({ outcome: 'holds', states: 21 ** 3, workers: 4 });
  },
);
