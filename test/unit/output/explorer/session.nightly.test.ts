/** Uses one explorer and one browser as a user does, who also edits the models and writes reports. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '../../../support/servers.ts';
import { folder, started } from '../../commands/cli/started.ts';
import { chromiumPath, isAt, isVisible, launched, served } from './browser.ts';

const CASES = 'test/unit/output/explorer/cases';
const here = mkdtempSync(join(folder, 'session-'));

const sourceOf = (file: string) =>
  readFileSync(join(CASES, file), 'utf8').replace(/(\.\.\/)+checker/, resolve('checker'));

/** Saves a case with a change, or else as it was. */
function save(file: string, from = '', to = '', name = file): void {
  expect(sourceOf(file)).toContain(from);
  writeFileSync(join(here, name), sourceOf(file).replace(from, to));
}

let browser: Browser;
let page: Page;
let server: Awaited<ReturnType<typeof served>>;
const errors: string[] = [];

async function open(spec: string): Promise<void> {
  await page.goto(`${server.address}#spec=${spec}`);
  await page.locator('h1').getByText(spec, { exact: true }).waitFor();
  await isAt(page, 'step 0 of 0');
}

async function openReport(...args: readonly string[]): Promise<void> {
  await started([...args, '--workers', '1', '--report', 'report.html'], 'check', {}, here);
  await page.goto(`file://${here}/report.html`);
}

const click = (property: string) =>
  page.locator('.properties').getByRole('button', { name: property, exact: true }).click();
const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();
const texts = (selector: string) => page.locator(selector).allTextContents();
async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function expectMarked(property: string): Promise<void> {
  expect(await texts('.properties .violated button')).toEqual([property]);
  const pane = 'details:has(.properties)';
  await expect.poll(() => isVisible(page, '.properties .violated', pane), POLL).toBe(true);
}

const POLL = { timeout: 10_000 };

const inBrowser = test.skipIf(chromiumPath === undefined);
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

beforeAll(async () => {
  if (chromiumPath === undefined) return;
  const files = readdirSync(CASES);
  for (const file of files) save(file);
  const exports = files.map((file) => `export * from './${file}';`);
  writeFileSync(join(here, 'all.ts'), exports.join('\n'));
  // Another test may take the default port while the explorer restarts.
  const port = String(await freePort());
  [browser, server] = await Promise.all([
    launched(),
    served(['all.ts', '--max-seconds', '600', '--port', port], here),
  ]);
  page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  page.setDefaultTimeout(60_000);
  page.on('pageerror', (error) => errors.push(String(error)));
});
afterAll(() => Promise.all([browser?.close(), server?.end()]));
afterEach(() => expect(errors.splice(0)).toEqual([]));

inBrowser('a property that throws is shown with its steps and its line', async () => {
  await open('bad-property');
  await click('at most one leader');
  await isAt(page, 'step 3 of 3');
  await sees('Violated: no function throws an exception');
  const lines = sourceOf('elections.ts').split('\n');
  const line = 1 + lines.findIndex((text) => text.includes('invariant('));
  expect(await texts('.properties .throws')).toEqual([
    expect.stringContaining(`elections.ts:${line}property "at most one leader" failed: TypeError`),
  ]);
});

inBrowser('the messages in flight are visible on a small laptop', async () => {
  const expectVisible = async () => {
    expect(await texts('.in-flight td')).toContain('ask');
    const row = page.locator('.in-flight tr').first();
    expect(await isVisible(page, '.in-flight tr', 'details:has(.in-flight)')).toBe(true);
    expect((await row.boundingBox())?.y).toBeLessThan(630);
  };
  await open('memory-vote');
  await press('1');
  await isAt(page, 'step 1 of 1');
  await expectVisible();
  await click('at most one leader');
  await sees('Violated: at most one leader');
  await expectVisible();
});

inBrowser('after the choice of a scope, keys take steps', async () => {
  await open('counter');
  const menu = page.getByRole('combobox', { name: 'scope' });
  await menu.focus();
  await menu.selectOption('ones');
  await press('ArrowRight');
  await isAt(page, 'step 1 of 1');
  await press('1');
  await isAt(page, 'step 2 of 2');
  // The arrow stops at the violation.
  await press('ArrowRight', 'ArrowLeft');
  await isAt(page, 'step 1 of 2');
  expect(await menu.inputValue()).toBe('ones');
});

inBrowser('Escape closes the settings', async () => {
  await open('counter');
  await page.locator('.settings summary').click();
  await page.getByRole('textbox', { name: 'by' }).focus();
  await press('Escape', '1');
  await isAt(page, 'step 1 of 1');
  expect(await page.locator('.settings div').isVisible()).toBe(false);
});

inBrowser(
  'a violated property far down the list is visible and marked, also in the middle of a trace',
  async () => {
    await open('counter');
    await press('1', '1');
    await isAt(page, 'step 2 of 2');
    await expectMarked('n is not 2');
    await press('1');
    await isAt(page, 'step 3 of 3');
    await page.locator('.properties li').first().scrollIntoViewIfNeeded();
    await press('ArrowLeft');
    await isAt(page, 'step 2 of 3');
    await expectMarked('n is not 2');
  },
);

inBrowser('so is the fairness of a refinement', async () => {
  await open('lamp');
  await click('it is a lamp: fairness');
  await sees('Violated: it is a lamp: fairness');
  await expectMarked('it is a lamp: fairness');
});

inBrowser('a violation on a pruned step survives a reload, and names its bound', async () => {
  await open('bounded');
  await click('n is not 2');
  await isAt(page, 'step 2 of 2');
  await page.reload();
  await sees('Violated one step beyond the bound sum ≤ 1: n is not 2');
  await expectMarked('n is not 2');
  expect(await texts('.message.changed')).toEqual([]);
});

inBrowser('going back cancels a search that would not end', async () => {
  await open('counter');
  await press('2');
  await isAt(page, 'step 1 of 1');
  await click('n is not -1');
  await sees('Searching: n is not -1');
  await Promise.all([
    page.waitForEvent('requestfailed', (request) => request.url().includes('find')),
    page.goBack(),
  ]);
  await isAt(page, 'step 0 of 0');
  expect(await texts('.message')).toEqual([]);
  await click('n is not 2');
  await sees('Violated: n is not 2');
});

inBrowser('the next steps of async code are grouped by task', async () => {
  await open('deleted-row');
  expect(await texts('.choices h3')).toEqual(['reader', 'cleaner', 'the clock']);
  await open('webhook');
  await click('an order is settled once');
  await isAt(page, 'step 5 of 5');
  await press('ArrowLeft', 'ArrowLeft');
  await isAt(page, 'step 3 of 5');
  expect(await texts('.choices section')).toEqual([
    expect.stringMatching(/^webhook1orders\.settle/),
    expect.stringMatching(/^webhook again2orders\.settle/),
  ]);
});

inBrowser(
  'an edit of a returned value keeps the interleaving, and a fix says that it passes',
  async () => {
    await open('webhook');
    await click('an order is settled once');
    await isAt(page, 'step 5 of 5');
    save('webhook.ts', "return 'settled'", "return 'done'");
    await sees("so has step 4 (webhook: orders.settle(), returns 'done')");
    await isAt(page, 'step 5 of 5');
    await sees('Violated: an order is settled once');
    save('webhook.ts', 'this.settled++', 'this.settled = 1');
    await sees('The same steps no longer violate "an order is settled once"');
    await isAt(page, 'step 5 of 5');
    expect(await texts('.verdict')).toEqual([]);
  },
);

inBrowser('after an edit, Back and an old link lead to the original steps', async () => {
  await open('counter');
  await press('1', '1');
  await isAt(page, 'step 2 of 2');
  await press('ArrowLeft');
  await isAt(page, 'step 1 of 2');
  const link = page.url();
  await press('2');
  await sees('2. aside');
  const reloaded = page.waitForEvent('load');
  save('counter.ts', 'up: (', 'down: ({ n }) => ({ n: n - 100 }), up: (');
  await reloaded;
  await sees('2. aside');
  await page.goBack();
  await sees('1. up');
  await sees('Violated: n is not 2');
  const other = await browser.newPage();
  await other.goto(link);
  await other.getByText('Violated: n is not 2').waitFor();
  // A link without the names of its steps cannot be verified.
  await other.goto(link.replace(/&steps=.*/, ''));
  await other.getByText('This link has only the numbers of its steps').waitFor();
  await other.close();
});

inBrowser('a syntax error is shown once, and without the earlier verdict', async () => {
  await open('bounded');
  await click('n is not 2');
  await sees('Violated one step beyond');
  save('counter.ts', 'const many', 'const const many');
  await sees('could not be loaded');
  expect(await texts('.verdict, .properties')).toEqual([]);
  await page.reload();
  await sees('could not be loaded');
  expect((await texts('main')).join().match(/Expected identifier/g)).toHaveLength(1);
  expect(server.errors().match(/Expected identifier/g)).toHaveLength(1);
});

inBrowser(
  'a report has the verdict of the whole check, and a click stays within a spec',
  async () => {
    await openReport('elections.ts');
    expect(await texts('[data-verdict=violated]')).toEqual([
      'Report: VIOLATED (memory-vote, bad-property)',
    ]);
    await sees('Violated: at most one leader');
    await click('a leader is elected');
    await sees('Reached: a leader is elected');
    expect(await texts('h1')).toEqual(['memory-vote']);
    await page.getByRole('combobox', { name: 'spec' }).selectOption('disk-vote');
    await isAt(page, 'step 0 of 0');
    expect(await texts('.properties button')).toEqual(['a leader is elected']);
    await page.getByRole('combobox', { name: 'spec' }).selectOption('bad-property');
    await sees('Violated: no function throws an exception');
    await isAt(page, 'step 3 of 3');
  },
);

inBrowser(
  'a report of code that needs Node.js replaces the old one, and names the import',
  async () => {
    writeFileSync(join(here, 'report.html'), 'Report: HOLDS');
    save(
      'webhook.ts',
      'class Orders',
      "import assert from 'node:assert'; assert(true); class Orders",
      'node.ts',
    );
    await openReport('node.ts');
    const text = await page.locator('.report').textContent();
    expect(text).toMatch(/^Report: VIOLATED\n.*node\.ts:5: Could not resolve "node:assert"/s);
    expect(text).toContain('"an order is settled once" fails after 5 steps');
    expect((await page.locator('img').boundingBox())?.height).toBeGreaterThan(200);
  },
);

inBrowser('Home scrolls the chart of a long trace to its start', async () => {
  await openReport('limits.ts', '--max-states', '100');
  await isAt(page, 'step 60 of 60');
  const scrollTop = () => page.locator('.chart').evaluate((chart) => chart.scrollTop);
  await expect.poll(scrollTop, POLL).toBeGreaterThan(0);
  await press('Home');
  await expect.poll(scrollTop, POLL).toBe(0);
});

inBrowser('an unfinished spec opens on its own section, and its property has no tick', async () => {
  await openReport('limits.ts', '--max-states', '100');
  await page.getByRole('combobox', { name: 'spec' }).selectOption('unfinished');
  await sees('INCONCLUSIVE  unfinished');
  await page.reload();
  expect(await page.locator('.report').textContent()).toMatch(/^\s*unfinished: (?!.*VIOLATED)/s);
  await page.getByRole('button', { name: 'Step through the model' }).click();
  await isAt(page, 'step 0 of 0');
  expect(await texts('.properties li')).toEqual(['●under the limit']);
  await page.goBack();
  await isAt(page, 'step 60 of 60');
});

inBrowser('a saved trace follows the fix of a parameter, although no key was pressed', async () => {
  mkdirSync(join(here, 'specs'));
  save('limits.ts', '', '', 'specs/limits.ts');
  await started(['tight', '--workers', '1'], 'check', {}, here);
  const trace = 'counterexamples/tight/under-the-limit.json';
  const own = await served([trace, '--port', String(await freePort())], here);
  onTestFinished(own.end);
  await page.goto(own.address);
  await sees('Violated: under the limit');
  save('limits.ts', "'tight', 2, 2", "'tight', 2, 3", 'specs/limits.ts');
  await sees('The same steps no longer violate "under the limit"');
  expect(await texts('.settings summary')).toEqual(['settings']);
});
