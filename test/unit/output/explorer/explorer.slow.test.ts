import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWithSpecs, started } from '../../commands/cli/started.ts';
import {
  chromiumPath,
  edgesOf,
  isAt,
  isVisible,
  launched,
  type Watched,
  watched,
} from './browser.ts';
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

  test('a violation opens with all five lanes legible, and the next steps out of the way', {
    tags: ['full'],
  }, async () => {
    const spec = 'test/unit/search/trace/ledger-fencing.ts';
    const { page, faults } = await reportOn(browser, spec, '--variant', 'reads-do-not-fence');
    await readLedger(page);
    expect(faults).toEqual([]);
  });

  test('a broken rule has the names of its parameters, as in the report', {
    tags: ['full'],
  }, async () => {
    const { page, faults } = await reportOn(
      browser,
      'specs/fencing.ts',
      '--variant',
      'grants-a-held-lock',
    );
    await page.locator('.chart .steps').getByText('mayGrant(holder:').waitFor();
    expect(faults).toEqual([]);
  });

  test('a string from the model is shown literally, and not parsed as HTML', async () => {
    const { page, faults } = await reportOn(browser, 'test/unit/output/explorer/tags.ts');
    await page.getByText('Violated: nothing is open').waitFor();
    await page.locator('.states').getByText('<!-- <script> </script> \\u202e').first().waitFor();
    expect(faults).toEqual([]);
  });

  test('async code of the user runs in the page', async () => {
    const { page, faults } = await reportOn(browser, 'test/unit/async/examples/worker.ts');
    await crashLater(page);
    expect(faults).toEqual([]);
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

/** Reads the counterexample of the ledger on a laptop and on a large screen, and then leaves it. */
async function readLedger(page: Page): Promise<void> {
  await isAt(page, 'step 12 of 12');
  const lanes = ['writer', 'bookie-1', 'bookie-2', 'bookie-3', 'recoverer'];
  expect(await page.locator('.names text').allTextContents()).toEqual(lanes);
  expect((await page.locator('.chart').textContent())?.replaceAll(/\s/g, '')).toContain(
    'sendsfencetobookie-3(hasnotarrived)',
  );
  await expectLegible(page);
  expect((await edgesOf(page, '.choices')).top).toBeGreaterThan(
    (await edgesOf(page, '.chart')).bottom,
  );
  // A large screen has room for the panes beside the chart.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.reload();
  await expectLegible(page);
  expect((await edgesOf(page, '.choices')).left).toBeGreaterThanOrEqual(
    (await edgesOf(page, '.chart')).right,
  );
  // They come first again in a trace without a verdict.
  await page.keyboard.press('Home');
  await page.locator('.choices [aria-current=false]').first().click();
  await isAt(page, 'step 1 of 1');
  expect((await edgesOf(page, '.choices')).left).toBe(0);
}

/** The chart shows the last step, at no less than its natural size, and with no lane cut off. */
async function expectLegible(page: Page): Promise<void> {
  await expect.poll(() => isVisible(page, '.chart .current', '.chart')).toBe(true);
  const [names, chart] = [await edgesOf(page, '.names'), await edgesOf(page, '.chart')];
  expect(names.left).toBeGreaterThanOrEqual(0);
  expect(names.right).toBeLessThanOrEqual(chart.right);
  const [, , naturalWidth] =
    (await page.locator('.names').getAttribute('viewBox'))?.split(' ') ?? [];
  expect(names.right - names.left).toBeGreaterThanOrEqual(Number(naturalWidth));
}

/** Checks a spec, and opens the report. */
async function reportOn(browser: Browser, spec: string, ...options: string[]): Promise<Watched> {
  const here = folderWithSpecs();
  const file = join(here, 'report.html');
  await started([resolve(spec), ...options, '--report', file], 'check', {}, here);
  return watched(browser, `file://${file}`);
}

/** Leaves the counterexample of a worker, which then crashes another time. */
async function crashLater(page: Page): Promise<void> {
  await page.getByText('Violated: the customer pays once').waitFor();
  await page.keyboard.press('ArrowLeft');
  await isAt(page, 'step 4 of 5');
  await page
    .getByRole('button', { name: /charge\(30\), then crashes/ })
    .first()
    .click();
  await isAt(page, 'step 5 of 5');
  await page.getByText('charged 30 → 60').first().waitFor();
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
