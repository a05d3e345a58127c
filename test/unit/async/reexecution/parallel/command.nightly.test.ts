// `--strategy parallel` with real child processes.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { started } from '../../../commands/cli/started.ts';
import { CHECKER, projectWith } from '../../../loading/door.ts';

// The search's process sleeps in an early execution, so that its children start at once. The first call of `world` precedes the search.
const project = projectWith({
  'writers.ts': `import { appendFileSync } from 'node:fs';
import { workerData } from 'node:worker_threads';
import { atEnd, inEveryOrder, spec } from ${CHECKER};
const isChild = workerData.task !== undefined;
if (isChild) appendFileSync('children', process.pid + ' ');
else console.error('loaded');
const sleep = (milliseconds) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
let executions = 0;
function board() {
  if (executions++ === 2 && !isChild) sleep(1100);
  const order = [];
  return { order, async write(name) { order.push(name); return order.join(''); } };
}
const writersWith = (name, then, holds = () => true) => {
  const writer = (id) => async ({ db }) => { for (let round = 0; round < 3; round++) await then(await db.write(id), db); };
  const tasks = { a: writer('a'), b: writer('b'), c: writer('c') };
  return spec(inEveryOrder({ name, world: () => ({ db: board() }), tasks }), {
    about: 'three writers',
    properties: [atEnd('it is right', ({ db }) => holds(db.order.join('')))],
  });
};
let hasWarned = false;
export const once = writersWith('once', (order, db) => order === 'aaabcb' && !hasWarned && (hasWarned = true) && db.write('!'));
export const killed = writersWith('killed', () => isChild && executions === 20 && process.reallyExit(9), (order) => order !== 'cbaaabbcc');
export const slow = writersWith('slow', () => isChild && executions > 5 && sleep(60_000));
export const plain = writersWith('plain', () => {});
`,
});

const CHILDREN = join(project, 'children');
beforeEach(() => rmSync(CHILDREN, { force: true }));

const PARALLEL = ['--strategy', 'parallel', '--workers', '2'];

function childIds(): readonly number[] {
  return readFileSync(CHILDREN, 'utf8').trim().split(' ').map(Number);
}

async function checkInParallel(args: readonly string[], meanwhile?: Parameters<typeof started>[4]) {
  const { code, out, err } = await started([...args, ...PARALLEL], 'check', {}, project, meanwhile);
  expect(childIds()).toHaveLength(2);
  for (const id of childIds()) expect(() => process.kill(id, 0)).toThrow('ESRCH');
  return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
}

test('two children give the report of one worker, and the pass names what they may miss', async () => {
  const alone = await started(
    ['plain', '--set', 'preemptions=1', '--format', 'json'],
    'check',
    {},
    project,
  );
  const { code, text } = await checkInParallel(['plain', '--set', 'preemptions=1']);
  expect(code).toBe(0);
  expect(text).toContain(`(${JSON.parse(alone.out).executions} executions)`);
  expect(text).toContain('It ran on 2 cores.');
  expect(text).toContain('Each child process had its own module variables');
});

test('a call that each process makes once is rejected', async () => {
  const { code, text } = await checkInParallel(['once', '--set', 'preemptions=3']);
  expect(code).toBe(2);
  expect(text).toContain('the same schedule takes a different course');
});

test('a violation is found although the children die', async () => {
  const { code, text } = await checkInParallel(['killed']);
  expect(code).toBe(1);
  expect(text).toContain('because of the loss of its child processes');
});

test('the time limit ends a search that waits for its children', async () => {
  const { code, text } = await checkInParallel(['slow', '--max-seconds', '12']);
  expect(code).toBe(3);
  expect(text).toContain('INCONCLUSIVE');
  expect(text).not.toMatch(/did not (return|finish)/);
});

test('Ctrl-C ends a search that waits for its children', async () => {
  let interrupted: Promise<unknown> | undefined;
  const { code, text } = await checkInParallel(['slow'], (command) => {
    interrupted ??= vi
      .waitFor(() => expect(childIds()).toHaveLength(2), { timeout: 60_000 })
      .then(() => command.kill('SIGINT'));
  });
  await interrupted;
  expect(code).toBe(130);
  expect(text).toContain('INCONCLUSIVE');
  expect(text).not.toMatch(/did not (return|finish)/);
});
