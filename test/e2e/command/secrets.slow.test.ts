import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { type Ended, folder, started } from '../../unit/commands/cli/started.ts';
import { chromiumPath, isAt, launched, watched } from '../../unit/output/explorer/browser.ts';

const SPEC = `import { inEveryOrder, invariant, spec } from '${resolve('checker/index.ts')}';

const url = 'postgres://app:made-up-pw-0815@db.invalid/app';
const { SHOP_KEY } = process.env;

class Api {
  charges: Record<string, number> = {};
  async connect(to: string, region: string) { return to; }
  async charge({ authorization }: { authorization: string }) {
    this.charges[authorization] = (this.charges[authorization] ?? 0) + 1;
  }
}

async function pay({ api }: { api: Api }) {
  await api.connect(url, 'a-region-far-away');
  await api.charge({ authorization: \`Bearer \${process.env['PAY_KEY']}\` });
}

export const paying = spec(inEveryOrder({ name: 'pay', world: { api: new Api() }, tasks: { ann: pay, bob: pay } }), {
  about: \`one charge for \${SHOP_KEY}\`,
  properties: [invariant('charged once', ({ api }) => Object.values(api.charges).every((n) => n < 2))],
});
`;

const ENV = {
  PAY_KEY: 'made-up-key-4711abc',
  SHOP_KEY: 'made-up-shop-4711',
  UNREAD: 'a-region-far-away',
};
const FORMATS = ['json', 'junit', 'sarif', 'github', 'summary', 'itf', 'mermaid', 'graph', 'text'];
const TRACE = 'counterexamples/pay/charged-once.json';

const project = mkdtempSync(join(folder, 'secrets-'));
let checked: Ended;

beforeAll(async () => {
  writeFileSync(join(project, 'pay.ts'), SPEC);
  const outputs = FORMATS.flatMap((format) => ['--output', `${format}=out.${format}`]);
  const args = ['pay.ts', '--workers', '1', '--report', 'report.html', ...outputs];
  checked = await started(args, 'check', ENV, project);
});

test('the report hides passwords and the variables that were read, and no other', () => {
  expect(checked.code).toBe(1);
  expect(checked.out).toContain('one charge for $SHOP_KEY');
  expect(checked.out).toContain("'postgres://app:…@db.invalid/app'");
  expect(checked.out).toContain("'a-region-far-away'");
  expect(checked.out).toContain("{ authorization: 'Bearer $PAY_KEY' }");
  expect(checked.out + checked.err).not.toContain('made-up');
});

test('no file contains a secret', () => {
  const files = readdirSync(project, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.includes('.') && !name.startsWith('node_modules'),
  );
  expect(files).toEqual(
    expect.arrayContaining([TRACE, 'report.html', ...FORMATS.map((format) => `out.${format}`)]),
  );
  const hasSecret = (name: string) => readFileSync(join(project, name), 'utf8').includes('made-up');
  expect(files.filter(hasSecret)).toEqual(['pay.ts']);
});

test('the trace replays with another value, and names the variable if it is unset', async () => {
  const other = await started([TRACE], 'replay', { PAY_KEY: 'made-up-and-different' }, project);
  expect(other).toMatchObject({ code: 0, out: expect.not.stringContaining('made-up') });
  expect(await started([TRACE], 'replay', {}, project)).toMatchObject({
    code: 1,
    out: expect.stringContaining('the environment variable PAY_KEY, which is not set'),
  });
});

test('an error in a module hides the value, too', async () => {
  const elsewhere = mkdtempSync(join(folder, 'secrets-'));
  writeFileSync(join(elsewhere, 'bad.ts'), 'throw new Error("bad key " + process.env.PAY_KEY);');
  const { code, out, err } = await started(['bad.ts', '--format', 'json'], 'check', ENV, elsewhere);
  expect([code, out + err]).toEqual([2, expect.stringContaining('bad key $PAY_KEY')]);
  expect(out + err).not.toContain('made-up');
});

test.skipIf(chromiumPath === undefined)('the page runs the code with placeholders', async () => {
  const browser = await launched();
  onTestFinished(() => browser.close());
  const { page, faults } = await watched(browser, `file://${join(project, 'report.html')}`);
  await isAt(page, 'step 4 of 4');
  expect(await page.locator('main').textContent()).toContain('Bearer $PAY_KEY');
  expect(faults).toEqual([]);
});
