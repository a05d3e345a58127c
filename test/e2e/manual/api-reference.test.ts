/** Compares the API reference with the exports and their doc comments. `examples.nightly.test.ts` compiles and runs its examples. */
import { readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import { anchorsIn, MODULES, pages, referencePages, words } from '../../support/pages.ts';

const index = pages.get('docs/reference/api-reference.md') ?? '';

/** An entry has a heading, a signature and a purpose, and ends at the next heading. */
const ENTRY = /^### `(\w+)`\n\n```typescript\n(.*?)\n```\n\n([^\n]+)/s;

/** Related exports share a section, with a row each in this table. The first sentence of a description is the purpose. */
const TABLE = /^\| Export \| Description \|\n.*?\n\n/ms;
const ROW = /^\| `(?=(\w+))(.*?)` \| (.*?\.) .*/gm;

/** An entry, or a row, may name the section of a guide as its example. */
const EXAMPLE = /^Example: \[.*?\]\(\.\.\/(.*?)#(.*?)\)/m;
const EXAMPLE_OF_ROW = /\[Example\]\(\.\.\/(.*?)#(.*?)\)/;

const entries = [...referencePages].flatMap(([page, content]) =>
  content.split(/^(?=#+ )/m).flatMap((text) => {
    const own = ENTRY.exec(text);
    const matches = own ? [own] : [...(TABLE.exec(text)?.[0] ?? '').matchAll(ROW)];
    return matches.map(([whole, name = '', signature = '', purpose = '']) => ({
      page,
      name,
      signature,
      purpose,
      text,
      example: EXAMPLE_OF_ROW.exec(whole) ?? EXAMPLE.exec(text),
    }));
  }),
);

/** The code of an entry, or of the section of a guide that it names as its example. */
function examplesOf(text: string, example: RegExpExecArray | null): string {
  const [, path = '', anchor] = example ?? [];
  const sections = pages.get(`docs/${path}`)?.split(/^(?=##+ )/m);
  const section = sections?.find((one) => anchorsIn(one)[0] === anchor) ?? text;
  return section.match(/^```ts\n.*?^```$/gms)?.join('\n') ?? '';
}

/** The exported values and the matchers by name, each with the file that has its doc comment. */
const exported = new Map<string, { readonly file: string; readonly value?: unknown }>(
  Object.keys(matchers).map((name) => [name, { file: 'checker/commands/library/matchers.ts' }]),
);
for (const module of new Set(Object.values(MODULES))) {
  const source = readFileSync(module, 'utf8');
  for (const [name, value] of Object.entries(await import(resolve(module)))) {
    const [, from] =
      new RegExp(`export \\{[^}]*\\b${name}\\b[^}]*\\} from '(.*)'`).exec(source) ?? [];
    exported.set(name, { file: from ? join(dirname(module), from) : module, value });
  }
}

/** The doc comment of an export or of a matcher's declaration, on one line. */
function docComment(file: string, name: string): string {
  const prefix = name in matchers ? '  ' : 'export (?:async )?\\w+ ';
  const pattern = new RegExp(`/\\*\\*((?:(?!\\*/).)*)\\*/\n${prefix}${name}\\b`, 's');
  const [, comment = ''] = pattern.exec(readFileSync(file, 'utf8')) ?? [];
  return comment.replaceAll(/\n *\*/g, '');
}

/** The parameters of a signature without their types, as `name`, `name?` or `...name`. */
function parametersOf(signature: string): readonly string[] {
  const innermostBrackets = /[({][^(){}]*[)}]/;
  let [, list = ''] = /\((.*)\)/s.exec(signature) ?? [];
  while (innermostBrackets.test(list)) list = list.replace(innermostBrackets, '');
  return list.match(/[\w.?]+(?=:)/g) ?? [];
}

test('every export and matcher has one entry, and nothing else has', () => {
  expect(entries.map(({ name }) => name).sort()).toEqual([...exported.keys()].sort());
});

test('the index links to every entry, and to the types that models and specs use', () => {
  const links = [
    ...entries.map(
      ({ page, name, text }) => `[\`${name}\`](${basename(page)}#${anchorsIn(text)[0]})`,
    ),
    ...words.map(({ word }) => `[\`${word}\`](`),
  ];
  expect(links.filter((link) => !index.includes(link))).toEqual([]);
});

test('no example overwrites another', () => {
  const paths = [...referencePages.values()].join('\n').match(/^\/\/ \S+\.ts$/gm) ?? [];
  expect(paths).toEqual([...new Set(paths)]);
});

describe.each(entries)('the entry of $name', ({ name, signature, purpose, text, example }) => {
  const { file = '', value } = exported.get(name) ?? {};

  test('shows an example that uses it', () => {
    const code = examplesOf(text, example).replaceAll(/^import [^;]*;|\/\/.*|'.*?'/gm, '');
    expect(code).toMatch(new RegExp(`\\b${name}\\b`));
  });

  test('has the purpose and the parameters of its declaration', () => {
    const comment = docComment(file, name);
    const parameters = parametersOf(signature);
    expect(comment).toContain(purpose.replaceAll(/\[(.*?)\]\(.*?\)/g, '$1'));
    expect(comment.match(/(?<=@param )\w+/g) ?? []).toEqual(
      parameters.map((parameter) => parameter.replaceAll(/\W/g, '')),
    );
    if (typeof value === 'function')
      expect(parameters.filter((parameter) => /^\w+$/.test(parameter))).toHaveLength(value.length);
  });
});
