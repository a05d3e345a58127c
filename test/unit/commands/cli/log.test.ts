import { expect, test } from 'vitest';
import { packageVersion } from '../../../../checker/commands/io/version.ts';
import { lockServerLog, RUN } from '../../systems/log/lock-server-log.ts';
import { run } from './fake-io.ts';

const MODULES = { 'logs/lock.ts': () => ({ lockServerLog }) };
const textOf = (lines: readonly object[]) => lines.map((one) => JSON.stringify(one)).join('\n');

/** Compares a log in two files. @param second the lines of the second file */
const compared = (second: string, options = '') =>
  run(`log logs/lock.ts one.log two.log${options}`.split(' '), MODULES, {
    files: new Map([
      ['one.log', textOf(RUN.slice(0, 4))],
      ['two.log', second],
    ]),
  });

test('a log that is a run of the model: 0', async () => {
  const { code, out } = await compared(textOf(RUN.slice(4)));
  expect({ code, out }).toMatchObject({ code: 0 });
  expect(out).toContain('EXPLAINED  the log matches lock-server');
  expect(out).toContain('8 of 8 lines matched');
});

test('a log that differs: 1, with the file and the line, a diagram and a page', async () => {
  const wrong = RUN.slice(4).with(1, { ...RUN[5]!, phase: 'inside' });
  const { code, out, files } = await compared(`\n${textOf(wrong)}`, ' --report log.html');
  expect(code).toBe(1);
  expect(out).toContain('DIFFERS  two.log:3: client-2');
  expect(files.get('counterexamples/lock-server/log.svg')).toContain(
    'the log is a run of the model',
  );
  expect(files.get('counterexamples/lock-server/log.dot')).toContain('// two.log:3:');
  expect(files.get('log.html')).toMatch(/two\.log:3.*<img /s);
});

test('after a mismatch, neither the terminal nor the page says that a property holds', async () => {
  const wrong = RUN.slice(4).with(1, { ...RUN[5]!, phase: 'inside' });
  const { out, files } = await compared(textOf(wrong), ' --report log.html');
  for (const report of [out, files.get('log.html')]) {
    expect(report).toContain('Properties, checked only before two.log:2\n');
    expect(report).toContain('two clients are never inside: undecided from two.log:2 on');
    expect(report).not.toContain('✓ holds');
  }
});

test('--format json prints one object, with all figures', async () => {
  const wrong = RUN.slice(4).with(1, { ...RUN[5]!, phase: 'inside' });
  const { code, out } = await compared(textOf(wrong), ' --format json');
  expect(code).toBe(1);
  const { properties, version, ...figures } = JSON.parse(out);
  expect(properties).toContainEqual({
    ...{ name: 'two clients are never inside', kind: 'invariant' },
    ...{ status: 'not judged', reason: 'undecided from two.log:2 on' },
  });
  expect(version).toBe(packageVersion());
  expect(figures).toMatchInlineSnapshot(`
    {
      "differences": [
        {
          "count": 1,
          "fields": [
            {
              "field": "phase",
              "log": "inside",
              "model": "done",
            },
          ],
          "line": {
            "event": "leave UNLOCK",
            "host": "b",
            "phase": "inside",
            "to": [
              "s",
            ],
          },
          "place": "two.log:2",
          "possibleActions": [
            "leave",
          ],
          "process": "client-2",
          "step": "leave",
          "text": [
            "phase: the log has inside, but the model has done.",
          ],
          "what": "ends this step in a different state from the model",
        },
      ],
      "explained": 7,
      "first": {
        "fields": [
          {
            "field": "phase",
            "log": "inside",
            "model": "done",
          },
        ],
        "line": {
          "event": "leave UNLOCK",
          "host": "b",
          "phase": "inside",
          "to": [
            "s",
          ],
        },
        "place": "two.log:2",
        "possibleActions": [
          "leave",
        ],
        "process": "client-2",
        "text": [
          "phase: the log has inside, but the model has done.",
        ],
        "what": "ends this step in a different state from the model",
      },
      "isUnclear": false,
      "judgedStates": 5,
      "lines": 8,
      "neverReceived": 0,
      "notCompared": 0,
      "notes": [],
      "outcome": "differs",
      "parameters": {
        "clients": 2,
        "crash": 0,
        "duplication": 0,
        "loss": 0,
        "network": "unordered",
        "restart": 0,
      },
      "skipped": 0,
      "spec": "lock-server",
      "steps": [
        {
          "explained": 0,
          "name": "leave",
          "steps": 1,
        },
        {
          "explained": 2,
          "name": "ask",
          "steps": 2,
        },
        {
          "explained": 2,
          "name": "receive acquire",
          "steps": 2,
        },
        {
          "explained": 2,
          "name": "receive granted",
          "steps": 2,
        },
        {
          "explained": 1,
          "name": "receive release",
          "steps": 1,
        },
      ],
      "unchecked": [],
    }
  `);
  const ofRun = await compared(textOf(RUN.slice(4)), ' --format json');
  expect(JSON.parse(ofRun.out)).toMatchObject({ outcome: 'explained', differences: [] });
});

test.each([
  ['a line that is not JSON', 'log logs/lock.ts one.log', '\n{\n', 'one.log:2 cannot be read'],
  [
    'an unknown process',
    'log logs/lock.ts one.log',
    '{"host":"c","event":"ask"}',
    'one.log:1: There is no process named "c"',
  ],
  [
    'an unknown action',
    'log logs/lock.ts one.log',
    '{"host":"a","event":"aks"}',
    'one.log:1: There is no action of client named "aks"',
  ],
  [
    'a line without what the mapping reads',
    'log logs/lock.ts one.log',
    '{"host":"a"}',
    'one.log:1: the mapping failed',
  ],
  ['only a part of a line', 'log logs/lock.ts one.log', '{', 'one.log:1 is incomplete'],
  ['an empty log', 'log logs/lock.ts one.log', '', 'The log is empty.'],
  ['no file', 'log logs/lock.ts', '', 'No log file was given'],
])('%s: 2, in one line', async (_, line, text, said) => {
  const files = new Map([['one.log', text]]);
  const { code, out, err } = await run(line.split(' '), MODULES, { files });
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(said);
  // Only the frames of an exception may follow.
  expect(err.trimEnd().replaceAll(/\n {2}at .*/g, '')).not.toContain('\n');
});

test('the model writes a log that the mapping explains', async () => {
  const { code, out } = await run('log logs/lock.ts --write 50 --seed 3'.split(' '), MODULES);
  expect(code).toBe(0);
  const again = await run(['log', 'logs/lock.ts', 'one.log'], MODULES, {
    files: new Map([['one.log', out]]),
  });
  expect(again).toMatchObject({ code: 0, err: '' });
});
