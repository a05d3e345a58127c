/** Generates the pictures of the README and of the page on debugging, and tries that page's breakpoint. Vitest's `-u` rewrites the SVG files. */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pages } from '../../support/pages.ts';
import { started } from '../../unit/commands/cli/started.ts';
import { checkPayment, project, removeProject, TRACE } from './payment-project.ts';

beforeAll(checkPayment);
afterAll(removeProject);

test('the manual shows the diagram of the payment as Holds draws it', async () => {
  await expect(readFileSync(join(project, `${TRACE}.svg`), 'utf8')).toMatchFileSnapshot(
    resolve('docs/images/one-charge.svg'),
  );
});

test('the README shows the graph that its command draws', async () => {
  const [, trace = ''] = /replay -- (\S+) --output dot=/.exec(pages.get('README.md') ?? '') ?? [];
  const file = join(project, 'readme.svg');
  expect(await started([trace, '--output', `dot=${file}`], 'replay')).toMatchObject({ code: 0 });
  // An edit that only moves a line of the model must not change the picture.
  await expect(readFileSync(file, 'utf8').replaceAll(/(?<=\.ts):\d+/g, '')).toMatchFileSnapshot(
    resolve('docs/images/decides-alone-graph.svg'),
  );
});

/** A debugger that prints the bank's state at each stop. */
const DEBUGGER = `data:text/javascript,
  import { Session } from 'node:inspector';
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  session.on('Debugger.paused', ({ params: { callFrames: [{ callFrameId }] } }) =>
    session.post('Debugger.evaluateOnCallFrame', { callFrameId, expression: 'console.log(JSON.stringify(me))' }));`;

test('a debugger stops in the handler of step 5', () => {
  const args = ['--import', 'tsx', '--import', DEBUGGER, 'debug.ts'];
  const out = execFileSync(process.execPath, args, { cwd: project, encoding: 'utf8' });
  expect([...new Set(out.trim().split('\n'))]).toEqual(['{"charges":1,"seen":false}', 'VIOLATED']);
});
