/**
 * Takes the screenshots of the explorer. Pixels differ between machines, so a screenshot is taken only if its file has been deleted.
 * That needs `pngquant` on the path, which keeps the package small.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { pages } from '../../support/pages.ts';
import {
  chromiumPath,
  isAt,
  launched,
  served,
  watched,
} from '../../unit/output/explorer/browser.ts';
import { checkPayment, project, removeProject, TRACE } from './payment-project.ts';

beforeAll(checkPayment);
afterAll(removeProject);

/** Opens a trace in the explorer, and goes back from its last step to an earlier one. */
async function explored(trace: string, step: number, steps: number, cwd?: string): Promise<Page> {
  const browser = await launched();
  onTestFinished(() => browser.close());
  const { address, end } = await served([trace], cwd);
  onTestFinished(end);
  const { page } = await watched(browser, address);
  await isAt(page, `step ${steps} of ${steps}`);
  for (let at = steps; at > step; at--) await page.keyboard.press('ArrowLeft');
  await isAt(page, `step ${step} of ${steps}`);
  return page;
}

async function saveIfMissing(page: Page, path: string): Promise<void> {
  if (existsSync(path)) return;
  const input = await page.screenshot();
  writeFileSync(path, execFileSync('pngquant', ['--nofs', '--speed=1', '128', '-'], { input }));
}

describe.skipIf(chromiumPath === undefined)('the explorer', () => {
  test('shows the state of the payment after step 3', async () => {
    const page = await explored(`${TRACE}.json`, 3, 5, project);
    expect(await page.locator('.states').textContent()).toMatch(/charges\s*1.*seen\s*false/s);
    await saveIfMissing(page, 'docs/images/explorer.png');
  });

  test("shows Raft's server without its vote", async () => {
    const tour = pages.get('docs/tutorials/a-tour-of-raft.md') ?? '';
    const [, trace = ''] = /^npm run explore (\S+)/m.exec(tour) ?? [];
    const page = await explored(trace, 5, 8);
    expect(await page.locator('.states').textContent()).toMatch(/votedFor\s*server-1\s*none/);
    // A page of the manual is narrow, and would shrink the text of a wider picture.
    await page.setViewportSize({ width: 1040, height: 930 });
    await page.locator('summary', { hasText: 'Watch' }).click();
    await saveIfMissing(page, 'docs/images/explorer-raft.png');
  });
});
