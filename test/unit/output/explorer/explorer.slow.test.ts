import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWithSpecs, started } from '../../commands/cli/started.ts';
import { chromiumPath, edgesOf, isVisible, launched, watched } from './browser.ts';
import { walkThrough } from './raft-walk.ts';

describe.skipIf(chromiumPath === undefined)('in a browser', { timeout: 120_000 }, () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launched();
  }, 60_000);
  afterAll(() => browser?.close());

  test('the report of a violation is one file', async () => {
    const here = folderWithSpecs(); // The command also writes a counterexample, which must not change this repository.
    const file = join(here, 'violated.html');
    await started(['raft', '--variant', 'vote-not-durable', '--report', file], 'check', {}, here);
    const { page, faults } = await watched(browser, `file://${file}`);
    await inspect(page);
    await walkThrough(page);
    // A report is a saved file, so it has forgotten the expression.
    expect(await page.locator('.watches code').count()).toBe(0);
    expect(faults).toEqual([]);
    await readOnPhone(browser, `file://${file}`);
    await readWithoutScripts(browser, `file://${file}`);
  });
});

/** Reads a report as CI may show it. */
async function readWithoutScripts(browser: Browser, address: string): Promise<void> {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto(address);
  expect(await page.locator('main').textContent()).toContain('VIOLATED  raft');
}

/** Reads the counterexample of Raft, the source of its last step, and a watch expression. */
async function inspect(page: Page): Promise<void> {
  // On a laptop the initial states and all eight steps are in view.
  expect(await page.locator('.chart').evaluate((chart) => chart.scrollTop)).toBeLessThan(3);
  expect(await isVisible(page, '.chart .steps', '.chart')).toBe(true);
  await page.getByRole('button', { name: /models\/raft\.ts:\d+$/ }).click();
  expect(await page.locator('#source mark').textContent()).toMatch(/^ +voteReply\(/);
  await page.keyboard.press('Escape');
  await page.getByLabel('Watch expression').fill("server.count((one) => one.role === 'leader')");
  await page.keyboard.press('Enter');
  await page.locator('.watches [aria-current=true]').getByRole('cell', { name: '2' }).click();
}

/** The violation comes before the possible steps, and the chart below it is at the last step. */
async function readOnPhone(browser: Browser, address: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 420, height: 800 } });
  await page.goto(address);
  expect(await isVisible(page, '.chart .current', '.chart')).toBe(true);
  const [violation, choices] = [await edgesOf(page, '.violated'), await edgesOf(page, '.choices')];
  expect(violation.top).toBeGreaterThan(0);
  expect(choices.top).toBeGreaterThan(violation.bottom);
}
