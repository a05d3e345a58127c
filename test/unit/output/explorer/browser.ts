import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { missingProgram } from '../../../support/missing-program.ts';

/** The path of the browser for tests: from the environment variable CHROMIUM, or a browser on the path. */
export const chromiumPath: string | undefined =
  process.env['CHROMIUM'] ??
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) =>
      ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name)),
    )
    .find(existsSync);

if (chromiumPath === undefined)
  console.warn(
    missingProgram(
      'No Chromium is on the path, so the explorer is not tested in a browser. CHROMIUM=PATH names one.',
    ),
  );

/** A page, with the errors that it has recorded. */
export interface Watched {
  readonly page: Page;
  /** Errors of the console and of scripts, and requests to other machines. */
  readonly faults: readonly string[];
}

export const launched = (): Promise<Browser> =>
  chromium.launch({ executablePath: chromiumPath ?? '', args: ['--no-sandbox'] });

export async function watched(browser: Browser, address: string): Promise<Watched> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const faults: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) faults.push(message.text());
  });
  page.on('pageerror', (error) => faults.push(String(error)));
  page.on('request', (request) => {
    if (!/^(data:|file:|http:\/\/127\.0\.0\.1:)/.test(request.url())) faults.push(request.url());
  });
  await page.goto(address);
  return { page, faults };
}

/** Waits until the page shows this number of steps. */
export const isAt = (page: Page, steps: string): Promise<void> =>
  page.locator('header output').getByText(steps, { exact: true }).waitFor({ timeout: 60_000 });

/** Whether a part of a page that scrolls shows an element. */
export async function isVisible(page: Page, element: string, inside: string): Promise<boolean> {
  const [one, all] = [await edgesOf(page, element), await edgesOf(page, inside)];
  return one.top >= all.top && one.bottom <= all.bottom;
}

export async function edgesOf(
  page: Page,
  element: string,
): Promise<Record<'top' | 'bottom' | 'left' | 'right', number>> {
  const {
    x = NaN,
    y = NaN,
    width = NaN,
    height = NaN,
  } = (await page.locator(element).first().boundingBox()) ?? {};
  return { top: y, bottom: y + height, left: x, right: x + width };
}

/** Starts the explorer as a user does. */
export async function served(
  args: readonly string[],
  cwd = process.cwd(),
  env: Readonly<Record<string, string>> = {},
) {
  const child = spawn(
    process.execPath,
    [resolve('checker/commands/cli/holds.mjs'), 'explore', ...args],
    { cwd, env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] },
  );
  let errors = '';
  child.stderr?.on('data', (data) => {
    errors += data;
  });
  let said = '';
  const address = await new Promise<string>((found, failed) => {
    child.stdout?.on('data', (data) => {
      said += data;
      const [url] = /http:\S+/.exec(said) ?? [];
      if (url !== undefined) found(url);
    });
    child.on('exit', () => failed(new Error(`The explorer has ended: ${said}${errors}`)));
  });
  const end = async () => {
    child.kill();
    await once(child, 'exit');
  };
  return { address, end, errors: () => errors };
}
