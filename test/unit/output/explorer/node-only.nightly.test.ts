/** Opens the pages of models that behave differently in a browser, which must show the traces that Node.js found. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser, Page, Route } from 'playwright-core';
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

async function writeReport(file: string, specs = ['pings.ts', 'shops.ts']): Promise<string> {
  await started([...specs, '--workers', '1', '--report', file], 'check', ENV, here);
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

  test('does not take a step that only the browser cannot run for a violation', async () => {
    await page.goto(`${address}#spec=portable`);
    for (const key of '111') await page.keyboard.press(key);
    await sees('The browser cannot run this step');
    await isAt(page, 'step 2 of 2');
    expect(await page.locator('.violated').count()).toBe(0);
  });
});

inBrowser('that report without scripts', () => {
  test('begins with the overall verdict', async () => {
    const plain = await browser.newPage({ javaScriptEnabled: false });
    await plain.goto(`file://${join(here, 'report.html')}`);
    await expectFailuresFirst(plain);
    await plain.close();
  });

  test('has diagrams that can be enlarged in a narrow window', async () => {
    const viewport = { width: 300, height: 600 };
    const plain = await browser.newPage({ javaScriptEnabled: false, viewport });
    await plain.goto(`file://${join(here, 'report.html')}`);
    const diagram = plain.locator('img').first();
    expect((await diagram.boundingBox())?.width).toBeCloseTo(300, 0);
    await diagram.click();
    expect((await diagram.boundingBox())?.width).toBeGreaterThan(400);
    await plain.close();
  });
});

inBrowser('a report with modules that need Node.js', () => {
  test('shows only the specs that need a network or Node.js as text', async () => {
    save('mixed.ts');
    await page.goto(await writeReport('mixed.html', ['mixed.ts']));
    await sees('This spec has no explorer. The model cannot run in a browser');
    expect(await page.locator('.report').textContent()).toMatch(/^\s*hash: .*VIOLATED {2}hash/s);
    expect(await page.locator('img').count()).toBe(1);
    const options = await page.locator('header > label option').allTextContents();
    expect(options).toEqual(['hash: VIOLATED', 'portable: VIOLATED', 'ping']);
    await choose('ping');
    await sees('The code of ping is re-executed');
    await choose('portable');
    await isAt(page, 'step 4 of 4');
  });

  test('keeps the explorer for the other modules if one cannot load', async () => {
    save('shops.ts', 'class Db', USES_BUFFER);
    await page.goto(await writeReport('unloadable.html'));
    await expectRealTrace('argument');
    await choose('pings');
    await isAt(page, 'step 0 of 0');
  });

  test('stays as it is without scripts if no module can load', async () => {
    await page.goto(await writeReport('static.html', ['shops.ts']));
    await sees('The model cannot run in a browser');
    expect(await page.locator('h1').textContent()).toBe(HEADLINE);
    expect(await page.locator('img').count()).toBe(8);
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

  test('shows no violation for a step that only the browser cannot run, while it waits for Node.js', async () => {
    await page.goto(`${server.address}#spec=portable&walk=0.0`);
    await isAt(page, 'step 2 of 2');
    const held: Route[] = [];
    await page.route(/record/, (route) => held.push(route), { times: 1 });
    await page.keyboard.press('1');
    await expect.poll(() => held, { timeout: 60_000 }).toHaveLength(1);
    expect(await page.locator('.violated').count()).toBe(0);
    await held[0]?.continue();
    await sees(DIFFERS);
    await choose('buffer');
  });

  test('does not take an edit that only a browser rejects for a fix', async () => {
    await choose('portable');
    await click('sold once');
    await isAt(page, 'step 4 of 4');
    save('shops.ts', 'mayBuy: () => true,', "mayBuy: () => typeof Buffer === 'function',");
    await expectRealTrace('portable');
  });

  test('shows the traces of a module that cannot load in a browser', async () => {
    save('shops.ts', 'class Db', USES_BUFFER);
    await sees('The model cannot run in a browser');
    await sees('portable: 4 steps');
    await sees('Violated: sold once');
  });
});
