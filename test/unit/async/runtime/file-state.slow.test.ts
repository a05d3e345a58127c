// The ways in which a file or folder can tell an execution about earlier ones without being read.
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';

/** Functions that a package has saved before Holds replaced them. */
const saved = { ...fs };

let [folder, token, fresh, inner] = ['', '', '', ''];

beforeEach(() => {
  folder = fs.realpathSync.native(fs.mkdtempSync(join(tmpdir(), 'holds-')));
  [token, fresh, inner] = [join(folder, 'token'), join(folder, 'new'), join(folder, 'new', 'log')];
  fs.writeFileSync(token, '');
});

afterEach(() => fs.rmSync(folder, { recursive: true }));

type Action = () => unknown;

/** Checks two tasks, of which one takes some actions and ignores their errors. */
async function outcomeOf(actions: readonly Action[], inFake: Action = () => {}) {
  const model = inEveryOrder({
    name: 'files',
    world: () => ({ audit: { note: async () => void inFake() } }),
    tasks: {
      async ann({ audit }) {
        await audit.note();
        for (const action of actions) await Promise.resolve().then(action).catch(String);
      },
      bob: ({ audit }) => audit.note(),
    },
  });
  const properties = [invariant('anything', () => true)];
  return (await check(spec(model, { about: 'files', properties }))).outcome;
}

const deleteToken = () => fs.rmSync(token, { force: true });
const ensureFolder = () => fs.existsSync(fresh) || fs.mkdirSync(fresh);
const append = () => fs.appendFileSync(inner, 'a');

async function listAll(opened: Promise<fs.Dir>) {
  for await (const _ of await opened);
}

test.each(
  Object.entries<readonly Action[]>({
    'mkdir as a claim': [() => fsp.mkdir(fresh)],
    'mkdir as a lock': [() => fs.mkdirSync(fresh), () => fs.writeFileSync(inner, '')],
    'a folder as a marker': [ensureFolder],
    'a count of folders': [
      () => fs.readdirSync(folder),
      () => fs.mkdirSync(inner, { recursive: true }),
    ],
    rename: [() => fsp.rename(token, fresh)],
    unlink: [() => promisify(saved.unlink)(token)],
    'rm without force': [() => fsp.rm(token)],
    rmSync: [() => fs.rmSync(token)],
    rmdir: [() => fs.rmdirSync(fresh)],
    link: [() => fs.linkSync(token, fresh)],
    'an exclusive copy': [() => fsp.copyFile(token, fresh, fs.constants.COPYFILE_EXCL)],
    'wx with a promise': [() => fsp.writeFile(fresh, '', { flag: 'wx' }), () => fsp.unlink(fresh)],
    'ax with a callback': [() => promisify(fs.appendFile)(fresh, '', { flag: 'ax' })],
    'wx with a saved function': [() => promisify(saved.writeFile)(fresh, '', { flag: 'wx' })],
    'a write into a missing folder': [
      () => fs.appendFileSync(inner, ''),
      () => fs.writeFileSync(fresh, ''),
    ],
    opendirSync: [() => fs.opendirSync(folder).closeSync(), deleteToken],
    'a saved opendir': [() => listAll(promisify(saved.opendir)(folder)), deleteToken],
    'a recursive opendir': [
      () => listAll(fsp.opendir(folder, { recursive: true })),
      () => fsp.writeFile(inner, ''),
    ],
    realpath: [() => fsp.realpath(token), deleteToken],
  }),
)('%s is rejected in every check', async (_, actions) => {
  for (const _ of ['first', 'second'])
    await expect(outcomeOf(actions)).rejects.toThrow(
      /the tasks both .* a variable that world resets/,
    );
});

test.skipIf(process.platform === 'win32')('a symbolic link can carry state', async () => {
  const rejection = 'both write and read the file';
  await expect(outcomeOf([() => fsp.symlink('nowhere', fresh)])).rejects.toThrow(rejection);
  const replace = () => {
    fs.symlinkSync('elsewhere', `${fresh}.tmp`);
    fs.renameSync(`${fresh}.tmp`, fresh);
  };
  await expect(outcomeOf([replace, () => fsp.readlink(fresh)])).rejects.toThrow(rejection);
});

test.each(
  Object.entries<readonly Action[]>({
    'a logger that tests for its folder': [ensureFolder, append],
    'a logger that ignores EEXIST': [() => fsp.mkdir(fresh), append],
    'a logger that creates its folder after ENOENT': [
      append,
      () => fsp.mkdir(fresh, { recursive: true }),
      append,
    ],
    'a report in a folder that is tested for': [ensureFolder, () => fsp.writeFile(inner, '')],
    'a folder that stays empty': [() => fsp.mkdir(inner, { recursive: true })],
    'an atomic write': [() => fsp.writeFile(fresh, ''), () => fsp.rename(fresh, token)],
    'a temporary file': [() => fs.writeFileSync(fresh, ''), () => fsp.unlink(fresh)],
    'a temporary folder': [
      () => fsp.mkdir(fresh),
      () => fsp.writeFile(inner, ''),
      () => fsp.rm(fresh, { recursive: true }),
    ],
    'a forced removal': [deleteToken, () => fsp.rm(fresh, { force: true, recursive: true })],
    'a listing': [() => listAll(fsp.opendir(folder))],
  }),
)('%s is allowed in every check', async (_, actions) => {
  for (const _ of ['first', 'second']) expect(await outcomeOf(actions)).toBe('holds');
});

/** The types of Node.js 20 lack this module. */
interface Database {
  exec(sql: string): void;
  prepare(sql: string): { get(): unknown };
  close(): void;
}

const { DatabaseSync }: { DatabaseSync?: new (path: string) => Database } = Object(
  process.getBuiltinModule('node:sqlite'),
);

describe.runIf(DatabaseSync)('node:sqlite', () => {
  /** Opens a database and prepares a statement before the check, as a module does. */
  async function using(path: string, use: (insert: Action, select: Action) => Promise<unknown>) {
    if (DatabaseSync === undefined) return;
    const database = new DatabaseSync(path);
    database.exec('create table used (code text)');
    const select = database.prepare('select count(*) from used');
    await use(
      () => database.exec("insert into used values ('a')"),
      () => select.get(),
    ).finally(() => database.close());
  }

  test('is rejected on a file', () =>
    using(fresh, async (insert, select) => {
      for (const action of [insert, select])
        await expect(outcomeOf([action])).rejects.toThrow(`node:sqlite on the file ${fresh} at `);
    }));

  test('is allowed in memory', () =>
    using(':memory:', async (...actions) => expect(await outcomeOf(actions)).toBe('holds')));

  test('may keep the data of a live fake', () =>
    using(fresh, async (_, select) => expect(await outcomeOf([], select)).toBe('holds')));
});
