// Real files and signals, whose effects would outlive an execution.
import { once } from 'node:events';
import fs, { existsSync, readFileSync, writeFileSync } from 'node:fs';
import fsp from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { finished } from 'node:stream/promises';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';

/** Functions that a package has saved before Holds replaced anything. */
const saved = { ...fs, kill: process.kill };

// Node.js itself saves the native `read` when `readFile` is first called.
await promisify(fs.readFile)('package.json');

let [folder, file, other] = ['', '', ''];

beforeEach(() => {
  folder = fs.realpathSync.native(fs.mkdtempSync(join(tmpdir(), 'holds-')));
  [file, other] = [join(folder, 'vote'), join(folder, 'other')];
  for (const path of [file, other]) writeFileSync(path, path === file ? 'old' : 'other');
});

afterEach(() => fs.rmSync(folder, { recursive: true }));

class Store {
  count = 0;
  async add() {
    this.count++;
  }
}

type Action = () => unknown;
type Form = 'live fakes' | 'a network' | 'snapshots';

/** Checks a task that takes some actions and ignores their errors. */
async function outcomeOf(actions: readonly Action[], form: Form = 'live fakes') {
  const ann = async ({ store }: { store: Pick<Store, 'add'> }) => {
    if (form === 'a network') createServer().listen(3000);
    for (const action of actions) await Promise.resolve().then(action).catch(String);
    await store.add();
  };
  const definition = { name: 'effects', tasks: { ann } };
  const world = () => ({ store: new Store() });
  const about = { about: 'side effects', properties: [invariant('anything', () => true)] };
  if (form === 'snapshots')
    return (await check(spec(inEveryOrder({ ...definition, world: world() }), about))).outcome;
  if (form === 'live fakes')
    return (await check(spec(inEveryOrder({ ...definition, world }), about))).outcome;
  return (await check(spec(inEveryOrder({ ...definition, world, network: true }), about))).outcome;
}

const read: Action = () => readFileSync(file, 'utf8');
const write: Action = () => writeFileSync(file, 'new');
const append: Action = () => fs.appendFileSync(file, 'new');

const expectRejection = (outcome: Promise<unknown>, path = file) =>
  expect(outcome).rejects.toThrow(`the tasks both write and read the file ${path}`);

async function withHandle(flags: string, use: (handle: fsp.FileHandle) => unknown) {
  const handle = await fsp.open(file, flags);
  await Promise.resolve(handle)
    .then(use)
    .finally(() => handle.close());
}

const WRITES = Object.entries<Action>({
  writeFileSync: write,
  appendFileSync: append,
  'a saved function': () => saved.writeFileSync(file, Buffer.from('new')),
  'a callback': () => promisify(fs.writeFile)(file, 'new'),
  'a promise': () => fsp.appendFile(file, 'new'),
  'a stream': () => finished(fs.createWriteStream(file).end('new')),
  'a file handle': () => withHandle('w', (handle) => handle.write('new')),
  openSync: () => fs.closeSync(fs.openSync(file, 'w')),
  'a rename to it': () => fsp.rename(other, file),
  'a rename from it': () => fs.renameSync(file, other),
  copyFile: () => fsp.copyFile(other, file),
  cp: () => fsp.cp(other, file),
  cpSync: () => fs.cpSync(other, file),
  rm: () => promisify(fs.rm)(file, { force: true }),
  rmSync: () => fs.rmSync(file, { force: true }),
});

describe.each(WRITES)('a write by %s', (name, change) => {
  test('is rejected after a read, and has no effect', async () => {
    await expectRejection(outcomeOf([read, change]));
    expect(read()).toBe('old');
  });

  test('is allowed if only another file is read', async () => {
    // A rename fails unless each execution has its source.
    const sources = name.includes('rename') ? [file, other] : [];
    const restore = () =>
      sources.map((path) => writeFileSync(path, path === file ? 'old' : 'other'));
    expect(await outcomeOf([() => readFileSync('package.json'), restore, change])).toBe('holds');
    expect(existsSync(file) && read()).not.toBe('old');
  });

  test('is rejected with snapshots', async () => {
    await expect(outcomeOf([change], 'snapshots')).rejects.toThrow('Holds cannot control');
    expect(read()).toBe('old');
  });
});

test.each(
  Object.entries<Action>({
    readFileSync: read,
    'a callback': () => promisify(saved.readFile)(file),
    'a promise': () => fsp.readFile(file),
    'a stream': () => once(fs.createReadStream(file), 'data'),
    'a copy': () => fs.copyFileSync(file, other),
    existsSync: () => existsSync(file),
    access: () => fsp.access(file),
    stat: () => fsp.stat(file),
    lstatSync: () => fs.lstatSync(file),
    readdir: () => fsp.readdir(folder),
    'a relative path': () => readFileSync(relative('.', file)),
    'a URL': () => readFileSync(pathToFileURL(file)),
    'a Buffer': () => readFileSync(Buffer.from(file)),
  }),
)('a read by %s is rejected after a write, and allowed in the next check', async (_, look) => {
  let hasRead = false;
  const lookAndNote = async () => {
    hasRead = (await look()) !== false;
  };
  await expectRejection(outcomeOf([write, lookAndNote]));
  expect(hasRead).toBe(false);
  expect(await outcomeOf([look])).toBe('holds');
});

test.each(
  Object.entries<Action>({
    'r+': () => withHandle('r+', (handle) => handle.write('new')),
    'w+': () => fs.closeSync(fs.openSync(file, 'w+')),
    wx: () => writeFileSync(file, 'new', { flag: 'wx' }),
    'a+ and a handle': () => withHandle('a+', (handle) => handle.readFile()),
    'a+ and a callback': () => withHandle('a+', ({ fd }) => promisify(fs.readFile)(fd)),
  }),
)('opening with %s both writes and reads', async (_, action) => {
  await expectRejection(outcomeOf([action]));
  expect(read()).toBe('old');
});

test.runIf(process.platform === 'linux')('a descriptor may be older than the check', () =>
  withHandle('r+', async (handle) => {
    await expectRejection(outcomeOf([read, () => fs.writeSync(handle.fd, 'new')]));
    await expectRejection(outcomeOf([() => handle.readFile(), append]));
    expect(read()).toBe('old');
  }),
);

test.skipIf(process.platform === 'win32')('links to a missing file are followed', async () => {
  const missing = join(folder, 'missing');
  fs.symlinkSync('missing', join(folder, 'link'));
  fs.symlinkSync('.', join(folder, 'here'));
  const create = () => writeFileSync(join(folder, 'here', 'link'), '');
  await expectRejection(outcomeOf([() => existsSync(missing), create]), missing);
  expect(existsSync(missing)).toBe(false);
});

test('removing or renaming a folder writes its files', async () => {
  await expectRejection(outcomeOf([read, () => fs.renameSync(folder, `${folder}.old`)]));
  await expectRejection(outcomeOf([read, () => fs.rmSync(folder, { recursive: true })]));
  expect(read()).toBe('old');
});

test('a logger may create its folder, append and look at the size', async () => {
  const [logs, log] = [join(folder, 'logs'), join(folder, 'logs', 'app.log')];
  const flags = process.platform === 'linux' ? 'a+' : 'a';
  const outcome = await outcomeOf([
    () => existsSync(logs) || fs.mkdirSync(logs),
    () => [fs.readdirSync(logs), fs.statSync(log).size],
    () => finished(fs.createWriteStream(log, { flags }).end('a')),
    () => fs.appendFileSync(log, 'b'),
    () => fsp.appendFile(log, 'c'),
    () => promisify(fs.appendFile)(log, 'd'),
  ]);
  expect([outcome, readFileSync(log, 'utf8')]).toEqual([
    'holds',
    expect.stringMatching(/^(abcd)+$/),
  ]);
});

test('but a test for existence sees what is appended', () =>
  expectRejection(outcomeOf([() => existsSync(file), append])));

test('a fake may keep its data in a file that world resets', async () => {
  const model = inEveryOrder({
    name: 'counter',
    world() {
      writeFileSync(file, '0');
      const add = async () => fsp.writeFile(file, `${Number(await fsp.readFile(file)) + 1}`);
      return { counter: { add } };
    },
    tasks: { ann: ({ counter }) => counter.add().then(read), bob: ({ counter }) => counter.add() },
  });
  const properties = [invariant('at most two', () => Number(read()) <= 2)];
  expect((await check(spec(model, { about: 'a counter', properties }))).outcome).toBe('holds');
});

test('a node of a network is rejected in every check, with the line and the remedy', async () => {
  const actions = [() => fs.rmSync(file, { force: true }), () => existsSync(file) || write()];
  for (const _ of ['first', 'second'])
    await expect(outcomeOf(actions, 'a network')).rejects.toThrow(
      /vote at .*side-effects\.slow\.test\.ts:\d+\. .* live fake/,
    );
});

test.each<Form>(['snapshots', 'live fakes', 'a network'])(
  'process.kill is rejected with %s, although the task catches the error',
  async (form) => {
    const { pid } = process;
    for (const probe of [() => process.kill(process.pid, 0), () => saved.kill(pid, 0)])
      await expect(outcomeOf([probe], form)).rejects.toThrow(/uses process\.kill at .*\.ts:\d+/);
    expect(process.kill(pid, 0)).toBe(true);
  },
);
