import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { isAt } from './browser.ts';

/** Uses a page with a counterexample of Raft like a user. */
export async function walkThrough(page: Page): Promise<void> {
  await isAt(page, 'step 8 of 8');
  await page.getByText('Violated: at most one leader is elected in a term').waitFor();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await isAt(page, 'step 6 of 8');
  // Leaves the path of the counterexample.
  await page
    .getByRole('button', { name: /clientRequest/ })
    .first()
    .click();
  await isAt(page, 'step 7 of 7');
  const state = await page.locator('.states').textContent();
  await page.reload();
  await isAt(page, 'step 7 of 7');
  expect(await page.locator('.states').textContent()).toBe(state);
  await page.goBack();
  await isAt(page, 'step 6 of 8');
}
