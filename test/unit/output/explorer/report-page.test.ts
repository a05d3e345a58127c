import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import type { PageData } from '../../../../checker/output/explorer/page-data.ts';
import { type Outside, run } from '../../commands/cli/fake-io.ts';

const counter = (name: string, end: number) =>
  system({ name, define: () => behaviour({ n: 0 }, { add: ({ n }) => n < end && { n: n + 1 } }) });

const below = (name: string, end: number, limit: number, wanted = 1): Spec =>
  spec(counter(name, end), {
    about: 'a counter',
    properties: [
      invariant('it is small', ({ n }) => n < limit),
      reachable('it counts', ({ n }) => n === wanted),
    ],
  });

const SPECS = {
  holds: below('holds', 2, 3),
  violated: below('violated', 2, 2),
  worse: below('worse', 2, 1),
  untested: below('untested', 2, 3, 7),
  inconclusive: below('inconclusive', Infinity, Infinity),
  broken: spec(system({ name: 'broken', define: () => JSON.parse('{') }), {
    about: 'no model',
    properties: [],
  }),
};

async function reportOf(line: string, outside: Outside = {}): Promise<string> {
  const args = `check ${line} --max-states 100 --report a.html`.split(' ');
  const { files } = await run(args, Object.values(SPECS), outside);
  return files.get('a.html') ?? '';
}

const dataOf = (page = ''): PageData => JSON.parse(/json">(.*)<\/script>/.exec(page)?.[1] ?? '');

test.each([
  ['holds', 'holds', /^HOLDS/, false],
  ['holds violated', 'violated', /^VIOLATED \(violated\)$/, false],
  ['holds inconclusive', 'inconclusive', /^INCONCLUSIVE.* \(inconclusive\)$/, true],
  [
    'inconclusive untested holds',
    'untested',
    /^UNTESTED.* \(untested\); INCONCLUSIVE.* \(inconclusive\)$/,
    true,
  ],
  ['holds broken', 'broken', /^NOT CHECKED \(broken\)$/, true],
  ['violated holds worse', 'violated', /^VIOLATED \(violated, worse\)$/, false],
  [
    'untested broken violated',
    'violated',
    /^VIOLATED \(violated\); NOT CHECKED \(broken\); UNTESTED.* \(untested\)$/,
    false,
  ],
])('the report of "%s" opens on the spec %s', async (line, first, headline, isOpen) => {
  const { start, report } = dataOf(await reportOf(line));
  expect(start.spec).toBe(first);
  expect(report?.headline).toMatch(headline);
  expect(report?.specs[0]?.opensReport).toBe(isOpen);
});

test('each spec has its own section of the report', async () => {
  const { report } = dataOf(await reportOf('violated inconclusive broken untested'));
  const verdicts = report?.specs.map(({ text }) => text.match(/^ {2}[A-Z][A-Z ]+ {2}\w+/gm));
  expect(verdicts).toEqual([
    ['  VIOLATED  violated'],
    ['  NOT CHECKED  broken'],
    ['  UNTESTED  untested'],
    ['  INCONCLUSIVE  inconclusive'],
  ]);
});

test('a spec whose file needs Node.js has its text and diagram, and the others keep the explorer', async () => {
  const bundle = async (modules: readonly string[]) => {
    if (modules.some((file) => file !== 'plain.ts')) throw new ModelError('It imports node:fs.');
    return { script: modules.join(), style: '' };
  };
  const modules = { 'node.ts': () => [SPECS.worse], 'plain.ts': () => [SPECS.violated] };
  const args = 'check node.ts plain.ts --report a.html'.split(' ');
  const files = new Map(Object.keys(modules).map((file) => [file, '']));
  await run(args, modules, { bundle, files });
  const { report, found } = dataOf(files.get('a.html'));
  expect(report?.runnable).toEqual(['violated']);
  expect(new Set(found.map((path) => path.spec))).toEqual(new Set(['violated']));
  expect(report?.specs.map(({ fallback }) => fallback)).toEqual([
    { reason: 'It imports node:fs.', diagrams: [expect.stringContaining('<svg')] },
    undefined,
  ]);
});

test('an old report does not survive a command that ends without a verdict', async () => {
  const files = new Map([['a.html', await reportOf('holds')]]);
  const page = await reportOf('missing', { files });
  expect(page).toContain('Report: NOT CHECKED');
  expect(page).not.toContain('HOLDS');
});

test('it is gone before the search begins, which may be killed', async () => {
  const files = new Map([['a.html', await reportOf('holds')]]);
  let duringSearch: string | undefined;
  const check = () => {
    duringSearch = files.get('a.html');
    throw new Error('killed');
  };
  await reportOf('holds', { files, check });
  expect(duringSearch).toContain('Report: NOT CHECKED');
});

test('such a command leaves any other file alone', async () => {
  const own = '<!doctype html>\n<title>My page</title>\n';
  expect(await reportOf('missing', { files: new Map([['a.html', own]]) })).toBe(own);
});
