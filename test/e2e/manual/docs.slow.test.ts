import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { buildCommand } from '../../../checker/commands/cli/options.ts';
import {
  fileNameOf,
  folderOf,
} from '../../../checker/commands/result-files/counterexample-files.ts';
import { allSpecs } from '../../support/all-specs.ts';
import { anchorsIn, firstFiles, pages } from '../../support/pages.ts';
import { entriesIn } from '../../support/source-files.ts';

test.each([
  ...new Set([
    ...pages.keys(),
    'ARCHITECTURE.md',
    'counterexamples/textbook-claims-checked.md',
    ...entriesIn('checker').filter((path) => path.endsWith('.md')),
  ]),
])('%s links to files and headings that exist', (page) => {
  const prose = readFileSync(page, 'utf8').replaceAll(/^```.*?^```$|`[^`\n]*`/gms, '');
  const links = prose.matchAll(/\]\((?!https:)([^)#]*)(?:#([^)]*))?\)/g);
  const broken = [...links].filter(([, path, anchor]) => {
    const target = path ? join(dirname(page), path) : page;
    if (!existsSync(target)) return true;
    return anchor !== undefined && !anchorsIn(readFileSync(target, 'utf8')).includes(anchor);
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});

test.each([...firstFiles])('%s fits on a screen, as the protocol tutorial says', (_, code) => {
  expect(code.trim().split('\n').length).toBeLessThanOrEqual(40);
});

const manual = [...pages].filter(([path]) => /^docs\/(?!skills\/).*\//.test(path));

test('the indexes of the manual and of the API link to every page', () => {
  const index = `${pages.get('docs/README.md')}${pages.get('docs/reference/api-reference.md')}`;
  expect(
    manual.map(([path]) => basename(path)).filter((name) => !index.includes(`${name})`)),
  ).toEqual([]);
});

test.each(manual)('%s is named after its title', (path, text) => {
  expect(basename(path, '.md')).toBe(fileNameOf(text.split('\n', 1).join()));
});

/** The ways in which a report, a source file or the skill names a page, and perhaps one of its sections. */
const MENTIONS = [
  /manualPage\(\s*'(?<page>.*?)',?\s*\)(?:\}#(?<anchor>[\w-]+))?/g,
  /(?:"(?<title>[^"$]+)" in )?\bdocs\/(?<page>[\w/-]+)\.md(?:#(?<anchor>[\w-]+))?/g,
];
const MENTION_IN_SKILL = /(?:"(?<title>[^"]+)" in )?`(?<page>[\w-]+\/[\w-]+)\.md`/g;

/** The pages and sections that a text names, but that the manual lacks. */
const missingIn = (text: string, mention: RegExp): readonly string[] =>
  [...text.matchAll(mention)].flatMap(({ groups: { page, title, anchor } = {} }) => {
    const path = `docs/${page}.md`;
    const content = pages.get(path);
    if (content === undefined) return [path];
    const section = title === undefined ? anchor : anchorsIn(`# ${title}`)[0];
    return section === undefined || anchorsIn(content).includes(section)
      ? []
      : `${path}#${section}`;
  });

test('the pages and sections that the skill names exist', () => {
  expect(missingIn(pages.get('docs/skills/holds/SKILL.md') ?? '', MENTION_IN_SKILL)).toEqual([]);
});

test('the pages and sections that reports and sources name exist', () => {
  const missing = ['checker', 'models', 'specs', 'counterexamples']
    .flatMap(entriesIn)
    .filter((path) => /\.(ts|mjs|md)$/.test(path))
    .map((path) => readFileSync(path, 'utf8'))
    .flatMap((text) => MENTIONS.flatMap((mention) => missingIn(text, mention)));
  // The exception is a page of the user's own project.
  expect([...new Set(missing)]).toEqual(['docs/specs.md']);
});

test('docs/reference/command-line-reference.md has every option, and no other', () => {
  // The first cell of a row, and the options in it.
  const cells = [
    ...(pages.get('docs/reference/command-line-reference.md') ?? '').matchAll(/^\| (`--.*?) \|/gm),
  ];
  const told = cells.flatMap(([, cell = '']) => [...cell.matchAll(/`(.*?)`/g)]);
  const real = buildCommand('check')
    .options.filter(({ hidden }) => !hidden)
    .map(({ flags }) => flags.replace('|', '\\|'));
  expect(told.map(([, flags]) => flags).sort()).toEqual(real.sort());
});

test('the catalogue links to every spec once', () => {
  const page = pages.get('docs/reference/catalogue.md') ?? '';
  expect(page.match(/\[\S+\]\(\S+\/counterexamples\/.*?\)/g)?.sort()).toEqual(
    allSpecs.map(({ name }) => `[${name}](../../${folderOf(name)})`).sort(),
  );
});
