import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { type Comparison, compare, HEADER, medianOf, rowOf, together } from './against.ts';
import { coreToPin, run } from './run.ts';

const raft: Comparison = {
  old: { seconds: 10, cpuSeconds: 18, megabytes: 400 },
  now: { seconds: 12, cpuSeconds: 9, megabytes: 500 },
};

test('the median of an even count is the mean of the two in the middle', () => {
  expect([medianOf([9, 3, 1]), medianOf([4, 1, 2, 90])]).toEqual([3, 3]);
});

test('the table has a row for each case, and says what cannot be compared', () => {
  const rows = [
    rowOf('raft', raft),
    rowOf('redis lock', { ...raft, states: [7, 8] }),
    rowOf('webhook', 'No matching export "inEveryOrder"'),
    rowOf('together', together([raft, raft])),
  ];
  expect([HEADER, ...rows].join('\n')).toMatchInlineSnapshot(`
    "                                          seconds                   CPU time                  megabytes
                                                  old      new  new/old      old      new  new/old      old      new  new/old
    raft                                         10.0     12.0     1.20     18.0      9.0     0.50      400      500     1.25
    redis lock                                   10.0     12.0     1.20     18.0      9.0     0.50      400      500     1.25    other states: 7, now 8
    webhook                                     not there: No matching export "inEveryOrder"
    together                                     20.0     24.0     1.20     36.0     18.0     0.50      800     1000     1.25"
  `);
});

describe('a checkout', () => {
  const folder = mkdtempSync(join(tmpdir(), 'holds-checkout-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  /** Whose command `check` is this program. */
  const checkoutOf = (program: string): string => {
    writeFileSync(join(folder, 'package.json'), '{ "scripts": { "check": "node check.cjs" } }');
    writeFileSync(join(folder, 'check.cjs'), program);
    return folder;
  };

  test('that cannot read a case says why', async () => {
    const old = checkoutOf("console.error('no spec raft\\nmore'); process.exitCode = 2;");
    expect(await compare('raft', old, 1)).toBe('no spec raft');
  });

  test.skipIf(coreToPin() === undefined)('is measured on one core, with one worker', async () => {
    const old = checkoutOf(`
      const isAlone = process.argv.join(' ').includes('--workers 1');
      console.log(JSON.stringify({ states: isAlone ? require('node:os').availableParallelism() : 0 }));
    `);
    expect(await compare('lock-server', old, 1, coreToPin())).toMatchObject({
      states: [1, expect.any(Number)],
    });
  });

  test('is measured with the processes that it starts, also if they are killed', async () => {
    // It has noted its memory before it says that it is ready.
    const child = `
      const all = Buffer.alloc(3e8, 1);
      setTimeout(() => console.log('ready'), 300);
      setInterval(() => all, 1000);
    `;
    const old = checkoutOf(`
      const child = require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(child)}]);
      child.stdout.once('data', () => { child.kill('SIGKILL'); console.log('{ "states": 7 }'); });
    `);
    const { report, megabytes } = await run('raft', old);
    expect(report.states).toBe(7);
    expect(megabytes).toBeGreaterThan(300);
  });
});

describe('bad input is reported in one line, with exit code 2', () => {
  test.each([
    [['--against', 'no-such-commit'], 'there is no commit no-such-commit\n'],
    [['--against', 'HEAD', '--only', 'nothing'], "no case has 'nothing' in its name\n"],
    [['--pairs', 'two', '--against', 'HEAD'], "--pairs takes whole numbers from 1, not 'two'\n"],
    [['--agianst', 'HEAD'], "error: unknown option '--agianst'\n(Did you mean --against?)\n"],
  ])('%j', (args, message) => {
    const command = ['--import', 'tsx/esm', 'test/bench/bench.ts', ...args];
    const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
    expect([status, stdout, stderr]).toEqual([2, '', message]);
  });
});
