import { mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { follow, pages, write } from '../../support/pages.ts';
import { started } from '../../unit/commands/cli/started.ts';

export const project = resolve(mkdtempSync(join('test', '.docs-')));
export const TRACE = 'counterexamples/payment/one-charge';
const tutorial = pages.get('docs/tutorials/debugging-a-counterexample.md') ?? '';

export async function checkPayment(): Promise<void> {
  write(project, follow(tutorial.slice(0, tutorial.indexOf('## Confirm the fix'))).files);
  await started(['payment'], 'check', {}, project);
}

export const removeProject = () => rmSync(project, { recursive: true });
