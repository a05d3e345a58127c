/** @module-tag nightly */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { follow, pages, write } from '../../pages.ts';
import { missingPostgres } from '../../servers.ts';
import { type TestPostgres, testPostgres } from '../servers/test-postgres.ts';

const page = pages.get('docs/real-databases.md') ?? '';

describe.skipIf(missingPostgres)('the tutorial on real databases', () => {
  let server: TestPostgres;
  const folder = resolve(mkdtempSync(join('test', '.docs-')));
  beforeAll(async () => {
    server = await testPostgres();
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await server.stop();
  });

  const node = (...args: readonly string[]) =>
    new Promise<{ readonly code: unknown; readonly text: string }>((done) => {
      const env = { ...process.env, DATABASE_URL: server.url };
      execFile(process.execPath, args, { cwd: folder, env }, (error, out, err) =>
        done({ code: error?.code ?? 0, text: stripVTControlCharacters(out + err) }),
      );
    });

  test('finds the double booking, and passes after the fix', async () => {
    const vitest = () => node(resolve('node_modules/vitest/vitest.mjs'), 'run');
    write(folder, follow(page.slice(0, page.indexOf('```diff'))).files);
    writeFileSync(join(folder, 'vitest.config.ts'), 'export default {};');
    const before = await vitest();
    const [, trace = 'a trace'] = /^```text\n(.*?)^```$/ms.exec(page) ?? [];
    expect(before.text).toContain(trace);
    expect(before.text.replaceAll(' ', '')).toContain(
      /schedule: \[.*\]/.exec(page)?.[0].replaceAll(' ', ''),
    );
    write(folder, follow(page).files);
    expect(await vitest()).toMatchObject({ code: 0 });
  });

  test('has a spec that the command checks, draws and replays', async () => {
    const holds = (...args: readonly string[]) =>
      node(resolve('checker/commands/cli/holds.mjs'), ...args);
    write(folder, new Map([...follow(page).files, ['specs/booking.ts', SPEC]]));
    await server.seed('create table bookings (slot text, guest text)');
    const found = await holds('check', 'specs/booking.ts');
    expect(found).toMatchObject({
      code: 1,
      text: expect.stringMatching(/explored +\d+ executions/),
    });
    const path = 'counterexamples/booking/one-booking';
    expect(readFileSync(join(folder, `${path}.svg`), 'utf8')).toContain('db.bookings');
    expect(await holds('replay', `${path}.json`)).toMatchObject({
      code: 0,
      text: expect.stringContaining('confirmed'),
    });
    await server.seed('create table bookings (slot text unique, guest text)');
    expect(await holds('replay', `${path}.json`)).toMatchObject({
      code: 1,
      text: expect.stringContaining('is not violated'),
    });
    const fixed = await holds('check', 'specs/booking.ts');
    expect(fixed).toMatchObject({ code: 0, text: expect.stringContaining('races inside it') });
    expect(await server.sql('app_test', 'table bookings')).toEqual([]);
  });
});

const SPEC = `import { atEnd, inEveryOrder, postgres, spec } from 'holds';
import { book, bookings, db } from '../src/booking.ts';

export const booking = spec(
  inEveryOrder({
    name: 'booking',
    world: { db: postgres(process.env.DATABASE_URL) },
    runs: { ann: () => book('10:00', 'ann'), bob: () => book('10:00', 'bob') },
  }),
  { about: 'two guests', properties: [atEnd('one booking', async () => (await db.$count(bookings)) === 1)] },
);
`;
