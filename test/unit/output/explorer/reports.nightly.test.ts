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

describe.skipIf(chromiumPath === undefined)('in a browser', { timeout: 120_000 }, () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launched();
  }, 60_000);
  afterAll(() => browser?.close());

  test('a violation opens with all five lanes legible, and the next steps out of the way', async () => {
    const spec = 'test/unit/search/trace/ledger-fencing.ts';
    const { page, faults } = await reportOn(browser, spec, '--variant', 'reads-do-not-fence');
    await readLedger(page);
    expect(faults).toEqual([]);
  });

  test('a broken rule has the names of its parameters, as in the report', async () => {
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
