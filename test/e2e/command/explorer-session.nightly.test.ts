import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { freePort } from '../../support/servers.ts';
import { folder, started } from '../../unit/commands/cli/started.ts';
import {
  chromiumPath,
  isAt,
  isVisible,
  launched,
  served,
} from '../../unit/output/explorer/browser.ts';

/** Both roles handle `ping`, and a setting exchanges the handler of `rest`. */
const MODEL = `import { Set } from 'immutable';
import { choice, invariant, spec, vocabulary } from '${resolve('checker/index.ts')}';
const { role, protocol, step, send, sendAll } = vocabulary();
const server = role({
  initial: () => ({ count: 0, seen: Set() }),
  on: { ping: (own, { from }) => step({ count: own.count + 1, seen: own.seen.add(from) }, send(from, { kind: 'ping' })) },
});
const quickly = (at) => at === 'tired' && step('idle');
const slowly = (at) => at === 'tired' && step('asleep');
const client = (pace) => role({
  initial: () => 'idle',
  actions: {
    ask: (at, { all }) => at === 'idle' && step('waiting', sendAll(all('server'), { kind: 'ping' })),
    rest: pace === 'quick' ? quickly : slowly,
  },
  on: { ping: () => step('tired') },
});
const echo = protocol({
  name: 'echo',
  parameters: { pace: choice('quick', 'slow') },
  roles: ({ pace }) => ({ server: { count: 1, role: server }, client: { count: 1, role: client(pace) } }),
});
export const echoSpec = spec(echo, { about: 'an echo', properties: [invariant('it counts', () => true)] });
`;

/** Three rounds of `ask`, two deliveries and `rest`. */
const WALK = `#spec=echo&walk=${Array(12).fill(0).join('.')}`;

// The tests share one page, and each continues where the one before has left it.
const inBrowser = test.skipIf(chromiumPath === undefined);
vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

const here = mkdtempSync(join(folder, 'explored-'));
const save = (text: string) => writeFileSync(join(here, 'echo.ts'), text);
let browser: Browser;
let page: Page;
let port: number;
let server: Awaited<ReturnType<typeof served>>;
const errors: string[] = [];

beforeAll(async () => {
  save(MODEL);
  port = await freePort();
  server = await served(['echo.ts', '--port', String(port)], here);
  browser = await launched();
  page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(120_000);
  page.on('pageerror', (error) => errors.push(String(error)));
});
afterAll(() => Promise.all([browser?.close(), server?.end()]));

async function open(taken: number): Promise<void> {
  await page.goto(`${server.address}${WALK}&taken=${taken}`);
  await isAt(page, `step ${taken} of 12`);
}
async function watch(expression: string): Promise<void> {
  await page.getByLabel('Watch expression').fill(expression);
  await page.keyboard.press('Enter');
  await page.locator('.watches code').getByText(expression, { exact: true }).waitFor();
}
/** The values of the watch expression with this number, from 1. */
const values = (number: number) =>
  page.locator(`.watches tr + tr td:nth-of-type(${number})`).allTextContents();
const widthOf = async (element: string) =>
  (await page.locator(element).boundingBox())?.width ?? NaN;

inBrowser('--port chooses the port, and one that is taken ends the command', async () => {
  expect(server.address).toBe(`http://127.0.0.1:${port}/`);
  expect(await started(['echo.ts', '--port', String(port)], 'explore', {}, here)).toEqual({
    code: 2,
    out: '',
    err: `Port ${port} is already in use. Choose another --port, or omit it to get a free one.\n`,
  });
  expect((await fetch(`${server.address}echo.ts`)).status).toBe(404);
});

inBrowser('the trace can be zoomed and fitted, and the panes can be folded', async () => {
  await open(12);
  const [pane, trace] = [await widthOf('.chart'), await widthOf('.chart .steps')];
  await page.getByTitle('Zoom in').click();
  expect(await widthOf('.chart .steps')).toBeCloseTo(1.25 * trace, -1);
  expect(await isVisible(page, '.chart .steps', '.chart')).toBe(false);
  await page.getByRole('button', { name: 'Fit' }).click();
  expect(await isVisible(page, '.chart .steps', '.chart')).toBe(true);
  const titles = await page.locator('aside summary').all();
  for (const title of titles) await title.click();
  expect(await widthOf('.chart')).toBeGreaterThan(pane + 450);
  for (const title of titles) await title.click();
});

inBrowser(
  'a step links to the handler of its own role, unless a setting exchanges it',
  async () => {
    for (const [taken, line] of [
      [1, 13],
      [2, 6],
      [3, 16],
    ] as const) {
      await open(taken);
      await page.getByRole('button', { name: `echo.ts:${line}`, exact: true }).click();
      expect(await page.locator('#source mark').textContent()).toBe(MODEL.split('\n')[line - 1]);
      expect(await page.locator('#source mark').isVisible()).toBe(true);
      await page.keyboard.press('Escape');
    }
    await open(4);
    expect(await page.locator('.toolbar').textContent()).toBe('4. client: rest');
  },
);

inBrowser('a setting with fixed choices is a menu', async () => {
  await page.locator('.settings summary').click();
  await page.getByRole('combobox', { name: 'pace' }).selectOption('slow');
  await isAt(page, 'step 0 of 0');
  expect(page.url()).toContain('set=pace%3Aslow');
  await page.locator('.settings summary').click();
});

inBrowser('a watch expression has a value at each step, and cannot change the trace', async () => {
  await open(12);
  const state = await page.locator('.states').textContent();
  const own = "server.get(id('server'))";
  await watch(`${own}.count = 7`);
  await watch(`${own}.seen.size = 7`);
  await watch('missing.field');
  await watch('1 +');
  await watch('client.valueSeq()');
  await watch(`${own}.count + ${own}.seen.size`);
  expect((await values(1))[0]).toContain("read only property 'count'");
  expect((await values(3))[0]).toBe('missing is not defined');
  expect((await values(4))[0]).toContain('Unexpected token');
  expect((await values(5))[1]).toBe('[waiting]');
  expect((await values(6)).join(' ')).toBe('0 0 2 2 2 2 3 3 3 3 4 4 4');
  await open(11);
  await open(12);
  expect(await page.locator('.states').textContent()).toBe(state);
  for (const _ of [1, 2, 3, 4, 5]) await page.getByTitle('Remove').first().click();
  expect(await page.locator('.watches code').count()).toBe(1);
});

inBrowser('neither a link nor a saved trace carries a watch expression', async () => {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByText('Save trace').click(),
  ]);
  expect(page.url() + readFileSync(await download.path(), 'utf8')).not.toContain('seen.size');
  const other = await browser.newPage();
  await other.goto(`${page.url()}&watch=1&watches=1`);
  await isAt(other, 'step 12 of 12');
  expect(await other.locator('.watches code').count()).toBe(0);
  await other.close();
});

inBrowser('the page follows the saved model with its trace and its watch expressions', async () => {
  await open(4);
  save(`${MODEL})`);
  await page.getByText(/echo\.ts could not be loaded: Unexpected "\)"/).waitFor();
  await isAt(page, 'step 4 of 12');
  // Nothing is lost by a reload while the model is faulty.
  await page.reload();
  await page.getByText(/echo\.ts could not be loaded/).waitFor();

  // The new action renumbers `ask`, and the server now replies only once.
  const changed = MODEL.replace(
    'actions: {',
    "actions: { nap: (at) => at === 'idle' && step('asleep'),",
  )
    .replace('count + 1', 'count + 10')
    .replace('send(from,', 'own.count === 0 && send(from,');
  save(changed);
  await page.getByText('step 7 of 12 (client: receives ping from server) no longer').waitFor();
  await isAt(page, 'step 4 of 6');
  expect((await values(1)).join(' ')).toBe('0 0 11 11 11 11 21');
  expect(await page.locator('.choices button').allTextContents()).toEqual(['1nap', '2ask']);
  expect(await page.locator('.choices [aria-current=true]').allTextContents()).toEqual(['2ask']);

  save(MODEL);
  await isAt(page, 'step 4 of 12');
  expect(await page.locator('.message').count()).toBe(0);
  expect(errors).toEqual([]);
});
