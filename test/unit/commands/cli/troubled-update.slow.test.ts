/** `--all --update` when time runs out, a folder is read-only, or an earlier update was killed. */

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import {
  anyStep,
  eventually,
  randomTicks,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { type Outside, run } from './fake-io.ts';

const { role, protocol, step, start } = vocabulary<never, 'client', 'retry'>();
const rules = rulebook({ succeeds: (): boolean => true });
const client = role({
  initial: () => step({ done: false }, start('retry', 1)),
  timers: {
    retry: (me) =>
      rules.succeeds() ? step({ done: true }) : step(me, start('retry', randomTicks(1, 3))),
  },
});
const model = protocol({
  name: 'retries',
  rules,
  roles: () => ({ client: { count: 2, role: client } }),
});

const retries = (variant = 'bug') =>
  spec(model, {
    about: 'a client retries after a random wait',
    synchronous: true,
    properties: [
      eventually(
        'done',
        some('client', ({ done }) => done),
        { fairness: weak(anyStep), probability: 1 },
      ),
      reachable(
        'success',
        some('client', ({ done }) => done),
      ),
    ],
    normalRun: 'success',
    variants: { [variant]: { set: { succeeds: false }, violates: 'done' } },
  });

const FOLDER = 'counterexamples/retries';

const update = (outside: Outside = {}, subject = retries()) =>
  run(['check', '--all', '--update'], [subject], outside);

/** Marks the path of a property as a search does that has no time left to replay it. */
const cuttingOff =
  (name: string): typeof checkConfiguration =>
  async (...args) => {
    const result = await checkConfiguration(...args);
    const properties = result.properties.map((one) =>
      one.name === name && one.path ? { ...one, unconfirmed: true as const } : one,
    );
    return { ...result, properties };
  };

test.each([
  ['done', 'bug'],
  ['success', 'success'],
])('a cut-off trace of "%s" is not recorded, and replaces nothing', async (property, file) => {
  const check = cuttingOff(property);
  const { code, out, files } = await update({ check });
  expect(code).toBe(3);
  expect(out).toMatch(/^\? retries.*\n +The time limit or an interruption cut off the replay/m);
  expect(files.has(`${FOLDER}/${file}.json`)).toBe(false);
  expect(files.has('counterexamples/results.json')).toBe(false);
  expect((await update({ files })).code).toBe(0);
  expect(await update({ check, files: new Map(files) })).toMatchObject({ code: 3, files });
});

test('the outline that a plain check saves has the other draws, so it replays', async () => {
  const { files } = await run(['check', 'retries', '--variant', 'bug'], [retries()], {
    check: cuttingOff('done'),
  });
  const path = `${FOLDER}/bug.json`;
  expect(JSON.parse(files.get(path) ?? '')).toMatchObject({
    outline: true,
    otherDraws: expect.any(Array),
  });
  expect((await run(['replay', path], [retries()], { files })).code).toBe(0);
});

test('an obsolete file that cannot be removed is named, and the others are removed', async () => {
  const { files } = await update();
  const isWritable = (path: string) => path !== `${FOLDER}/bug.json`;
  const { code, out } = await update({ files, isWritable }, retries('renamed'));
  expect(code).toBe(1);
  expect(out).toContain(`${FOLDER}/bug.json is obsolete, but cannot be removed: EACCES`);
  expect(out).toContain(`Removed obsolete files:\n  ${FOLDER}/bug.dot\n  ${FOLDER}/bug.svg\n`);
});

test('only the drafts of processes that have ended are removed', async () => {
  const { pid } = spawnSync(process.execPath, ['--version']);
  const draftOf = (writer: number) => `.draft-${writer}-${crypto.randomUUID()}`;
  const kept = [`${FOLDER}/${draftOf(process.ppid)}`, `${FOLDER}/.draft-notes`];
  const abandoned = [`${FOLDER}/${draftOf(pid)}`, `counterexamples/${draftOf(process.pid)}`];
  const files = new Map([...kept, ...abandoned].map((path) => [path, '{']));
  expect((await update({ files })).code).toBe(0);
  expect([...files.keys()].filter((path) => path.includes('.draft'))).toEqual(kept);
});
