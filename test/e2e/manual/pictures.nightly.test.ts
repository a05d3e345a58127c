import { existsSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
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

// Pixels differ between machines, so the screenshot is taken only if it has been deleted.
test.skipIf(chromiumPath === undefined)('the explorer shows the state after step 3', async () => {
  const browser = await launched();
  onTestFinished(() => browser.close());
  const { address, end } = await served([`${TRACE}.json`], project);
  onTestFinished(end);
  const { page } = await watched(browser, address);
  await isAt(page, 'step 5 of 5');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await isAt(page, 'step 3 of 5');
  expect(await page.locator('.states').textContent()).toMatch(/charges\s*1.*seen\s*false/s);
  const path = 'docs/images/explorer.png';
  if (!existsSync(path)) await page.screenshot({ path });
});
