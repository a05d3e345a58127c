import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { observedRemoveSetSpec } from '../../../../specs/observed-remove-set.ts';
import { run } from '../../commands/cli/fake-io.ts';

const ARGS = ['runs', 'lock-server', '--out', 'runs'];
const OF_SET = ['runs', 'observed-remove-set', '--scope', 'two elements', '--out', 'runs'];

const folder = mkdtempSync(join(tmpdir(), 'holds-runs-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('the written executions replace those of an earlier call', async () => {
  const files = new Map([
    ['runs/run-99.json', ''],
    ['runs/notes.json', ''],
  ]);
  const { code, out } = await run(ARGS, [lockServerSpec], { files });
  expect({ code, out }).toMatchInlineSnapshot(`
    {
      "code": 0,
      "out": "runs/run-01.json  15 steps: all have been inside
    runs/run-02.json  10 steps: server: size 3 → 2 by receive release
    runs/run-03.json  8 steps: server: size 2 → 1 by receive release
    ",
    }
  `);
  expect([...files.keys()].toSorted()).toMatchInlineSnapshot(`
    [
      "runs/notes.json",
      "runs/run-01.itf.json",
      "runs/run-01.json",
      "runs/run-02.itf.json",
      "runs/run-02.json",
      "runs/run-03.itf.json",
      "runs/run-03.json",
    ]
  `);
});

test('a folder that cannot be written is named', async () => {
  const { code, err } = await run(ARGS, [lockServerSpec], { isWritable: () => false });
  expect({ code, err }).toMatchInlineSnapshot(`
    {
      "code": 2,
      "err": "runs/run-01.json cannot be written: ENOSPC: no space left
    ",
    }
  `);
});

const program = readFileSync('test/e2e/examples/drive_set.py', 'utf8');
const python = spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 10))']);

test.skipIf(python.status !== 0)('a Python program follows them, and detects a bug', async () => {
  const { files } = await run(OF_SET, [observedRemoveSetSpec]);
  for (const [path, text] of files) writeFileSync(join(folder, path.replace('runs/', '')), text);
  const drive = (code: string) => spawnSync('python3', ['-c', code, folder], { encoding: 'utf8' });
  expect(drive(program)).toMatchObject({ status: 0, stderr: '' });
  const forgetful = drive(program.replace('self.gone |= old', 'pass'));
  expect(forgetful.stderr).toMatch(/AssertionError: run-\d\d.json, step \d: replica-\d has/);
});
