import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { emptyPath, pathToText } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { allSpecs } from '../../../support/all-specs.ts';
import { folder, started } from '../../commands/cli/started.ts';
import { chromiumPath, isAt, launched, served, watched } from './browser.ts';
import { walkThrough } from './raft-walk.ts';

const goTo = (page: Page, property: string) =>
  page.locator('.properties').getByText(property).first().click();

describe.skipIf(chromiumPath === undefined)('in a browser', { timeout: 120_000 }, () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launched();
  }, 60_000);
  afterAll(() => browser?.close());

  test('the explorer finds a counterexample of Raft, leaves its path, and finds a split vote', async () => {
    const { address, end } = await served(['raft', '--variant', 'vote-not-durable']);
    try {
      const { page, faults } = await watched(browser, address);
      await isAt(page, 'step 0 of 0');
      await goTo(page, 'at most one leader is elected in a term');
      await isAt(page, 'step 8 of 8');
      await walkThrough(page);
      await goTo(page, 'a vote is split');
      await page.getByText('Reached: a vote is split').waitFor({ timeout: 60_000 });
      expect(faults).toEqual([]);
    } finally {
      await end();
    }
  });

  test('the report of a spec that holds has the walks to all witnesses, and is small', async () => {
    const file = join(folder, 'holds.html');
    const scope = ['--scope', 'elections that overlap'];
    await started(['raft', ...scope, '--report', file]);
    expect(statSync(file).size).toBeLessThan(2 * 2 ** 20);
    const { page, faults } = await watched(browser, `file://${file}`);
    await readPass(page);
    expect(faults).toEqual([]);
    const walk = await watched(browser, `file://${file}#${longWalk(120)}`);
    await walk.page.locator('.chart').waitFor();
  });
});

/** Goes to a witness of Raft, and then opens the text of the report. */
async function readPass(page: Page): Promise<void> {
  await goTo(page, 'a vote is split');
  await page.getByText('Reached: a vote is split').waitFor();
  await page.getByRole('button', { name: 'Report: HOLDS' }).click();
  await page.getByText('No execution within these bounds violates a property').waitFor();
}

/** The address of a walk of Raft that takes the last possible transition in each step. */
function longWalk(steps: number): string {
  const walk = { ...emptyPath({ spec: 'raft' }), set: { maxTerm: '900', maxLog: '900' } };
  const replayed = new PathReplayer(allSpecs).replay(walk);
  if (typeof replayed === 'string') throw new Error(replayed);
  const choices: number[] = [];
  for (let at = replayed.nodes[0]; at !== undefined && choices.length < steps; ) {
    const choice = at.enabled.at(-1)?.number ?? 0;
    choices.push(choice);
    at = at.after(choice);
  }
  return pathToText({ ...walk, choices, taken: steps });
}
