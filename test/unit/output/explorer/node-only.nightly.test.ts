/** Opens the pages of models that behave differently in a browser, which must show the traces that Node.js found. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { freePort } from '../../../support/servers.ts';
import { folder, started } from '../../commands/cli/started.ts';
import { chromiumPath, isAt, launched, served } from './browser.ts';

const here = mkdtempSync(join(folder, 'node-only-'));
const ENV = { NODE_ENV: 'test', SHOP_OPEN: '1', SHOP_KEY: 'made-up-key-4711abc' };
const DIFFERS = "The browser's run of this model differs";
const HEADLINE =
  'Report: VIOLATED (argument, buffer, next-tick, node-env, portable, property, secret, variable)';
const USES_BUFFER = "Buffer.from('key'); class Db";

/** Saves a case with a change, or else as it was. */
function save(file: string, from = '', to = ''): void {
  const source = readFileSync(join('test/unit/output/explorer/node-only', file), 'utf8');
  expect(source).toContain(from);
  const changed = source.replace(/(\.\.\/)+checker/, resolve('checker')).replace(from, to);
  writeFileSync(join(here, file), changed);
}

let browser: Browser;
let page: Page;

const sees = (text: string) => page.getByText(text).first().waitFor();
const choose = (spec: string) => page.getByRole('combobox', { name: 'spec' }).selectOption(spec);
const click = (name: string) => page.getByRole('button', { name, exact: true }).first().click();

async function writeReport(file: string): Promise<string> {
  await started(['pings.ts', 'shops.ts', '--workers', '1', '--report', file], 'check', ENV, here);
  return `file://${join(here, file)}`;
}

async function expectRealTrace(spec: string): Promise<void> {
  await sees(`${spec}: 4 steps`);
  await sees(DIFFERS);
  expect(await page.locator('.report').textContent()).toMatch(
    /4 {2}bob +db\.set\(0\), returns 'ok': db\.sold 1 → 2\s+Violated: sold once/,
  );
  const diagram = page.locator('img');
  expect(decodeURIComponent((await diagram.getAttribute('src')) ?? '')).toContain('sold once');
  await expect.poll(async () => (await diagram.boundingBox())?.height).toBeGreaterThan(200);
  expect(await page.locator('main').textContent()).not.toMatch(/✓|no longer|ReferenceError/);
}

async function expectFailuresFirst(shown: Page): Promise<void> {
  const text = (await shown.locator('main').textContent()) ?? '';
  expect(text.slice(0, HEADLINE.length)).toBe(HEADLINE);
  expect(text.match(/(?<=^ {2})(HOLDS|VIOLATED)/gm)).toEqual([
    ...Array(8).fill('VIOLATED'),
    'HOLDS',
  ]);
  expect(text).toContain('pings: odd <b>text</b> &amp; more');
  expect(await shown.locator('img').count()).toBe(8);
}

const inBrowser = describe.skipIf(chromiumPath === undefined);
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });
beforeAll(async () => {
  if (chromiumPath === undefined) return;
  save('pings.ts');
  save('shops.ts');
  browser = await launched();
  page = await browser.newPage();
  page.setDefaultTimeout(60_000);
});
afterAll(() => browser?.close());

inBrowser('a report', () => {
  let address: string;
  beforeAll(async () => {
    address = await writeReport('report.html');
    await page.goto(address);
  });

  test('names every spec that failed, in its headline and in its menu', async () => {
    expect(await page.locator('[data-verdict]').textContent()).toBe(HEADLINE);
    const options = await page.locator('header > label option').allTextContents();
    expect(options.slice(-2)).toEqual(['variable: VIOLATED', 'pings']);
    expect(options.filter((text) => text.endsWith(': VIOLATED'))).toHaveLength(8);
  });

  test.each([
    ['buffer', 'step 1'],
    ['next-tick', 'step 1'],
    ['variable', 'step 1'],
    ['node-env', 'step 1'],
    ['property', 'step 4'],
    ['argument', 'step 1'],
    ['secret', 'step 1'],
  ])('shows the real trace of %s, which differs from %s on', async (spec, step) => {
    await choose(spec);
    await expectRealTrace(spec);
    await sees(`beginning with ${step},`);
  });

  test('has no secret', () => {
    const html = readFileSync(join(here, 'report.html'), 'utf8');
    expect(html).toContain("db.get('$SHOP_KEY')");
    expect(html).not.toContain('made-up');
  });

  test('does not run other steps of a model that differs', async () => {
    await page.goto(`${address}#spec=buffer&walk=1`);
    await expectRealTrace('buffer');
  });

  test('keeps the explorer for the other models, and marks steps that Node.js has not run', async () => {
    await choose('pings');
    await click('a <img src=x> ping');
    await sees('Reached: a <img src=x> ping');
    await choose('portable');
    await isAt(page, 'step 4 of 4');
    expect(await page.locator('.verdict').textContent()).toMatch(/^Violated: sold once(?!.*Only)/);
    await page.goto(`${address}#spec=portable&walk=1.0.0.0`);
    await sees('Only the browser has run these steps');
  });

  test('begins with the overall verdict without scripts', async () => {
    const plain = await browser.newPage({ javaScriptEnabled: false });
    await plain.goto(address);
    await expectFailuresFirst(plain);
    await plain.close();
  });

  test('and so it does if a module cannot load', async () => {
    save('shops.ts', 'class Db', USES_BUFFER);
    await page.goto(await writeReport('unloadable.html'));
    await sees('The model cannot run in a browser');
    await expectFailuresFirst(page);
  });
});

inBrowser('explore', () => {
  let server: Awaited<ReturnType<typeof served>>;
  beforeAll(async () => {
    save('shops.ts');
    server = await served(['shops.ts', '--port', String(await freePort())], here, ENV);
  });
  afterAll(() => server?.end());

  test('shows the real trace of a search, also after a reload, and has no secret', async () => {
    await page.goto(`${server.address}#spec=secret`);
    await click('sold once');
    await expectRealTrace('secret');
    await page.reload();
    await expectRealTrace('secret');
    const sent = await fetch(`${server.address}record?spec=secret&walk=0`);
    expect((await sent.text()) + (await page.content())).not.toContain('made-up');
  });

  test('compares the steps that the user takes', async () => {
    await choose('buffer');
    await isAt(page, 'step 0 of 0');
    await page.keyboard.press('1');
    await sees(DIFFERS);
    expect(await page.locator('.report').textContent()).toContain('The trace ends here.');
  });

  test('does not take an edit that only a browser rejects for a fix', async () => {
    await choose('portable');
    await click('sold once');
    await isAt(page, 'step 4 of 4');
    save('shops.ts', '{ mayBuy: () => true }', "{ mayBuy: () => typeof Buffer === 'function' }");
    await expectRealTrace('portable');
  });

  test('shows the traces of a module that cannot load in a browser', async () => {
    save('shops.ts', 'class Db', USES_BUFFER);
    await sees('The model cannot run in a browser');
    await sees('portable: 4 steps');
    await sees('Violated: sold once');
  });
});
