import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { entriesIn } from './source-files.ts';

/** The exported words, and whether each is a type. */
export const words = [
  ...readFileSync('checker/index.ts', 'utf8').matchAll(/^export (type )?\{(.*?)\}/gms),
].flatMap(([, isType, names = '']) =>
  names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
    .map((name) => ({
      word: name.replace('type ', ''),
      isType: isType ?? name.startsWith('type '),
    })),
);

/** What examples without a file import: every word. @param module the name of the module that exports the words */
export const importsFrom = (module: string): string =>
  [
    `import { ${words.map(({ word, isType }) => `${isType ? 'type ' : ''}${word}`).join(', ')} } from '${module}';`,
    "import { List, Map, Record, Set } from 'immutable';",
    '',
  ].join('\n');

/** The first line of an example that is only a part of a spec, and the fields of that spec. */
const FRAGMENTS: Readonly<Record<string, (code: string) => string>> = {
  '// Properties of the lock server:': (code) => `properties: [\n${code}],`,
  "// Fields of the lock server's spec:": (code) =>
    `properties: [reachable('all finish', ({ client }) => client.every((at) => at === 'done'))],\n${code}`,
};

/** Turns each fragment of a page into a complete file with a name of its own. */
function withWholeExamples(page: string, path: string): string {
  const [imports = ''] = importsFrom('holds').split('\n');
  return page.replaceAll(/^```ts\n(.*?)\n(.*?)^```$/gms, (block, first, code, offset) => {
    const fields = FRAGMENTS[first]?.(code);
    if (fields === undefined) return block;
    const name = `${basename(path, '.md')}-${offset}`;
    return [
      '```ts',
      `// specs/${name}.ts`,
      imports,
      "import { lockServer } from '../models/lock-server.ts';",
      `export const example = spec(lockServer, { name: '${name}', about: 'an example', ${fields} });`,
      '```',
    ].join('\n');
  });
}

/** A line with a link whose text is the reader's path of a file, and the excerpt of that file that may follow. */
const LINKED_FILE =
  /^(.*\[`((?:specs|src)\/\S+\.ts)`\]\(((?:\.\.\/recipes\/)?[\w-]+\.ts)\).*\n)(?:\n```typescript\n([^`]*)```\n)?/gm;

/** Inserts the files of the manual that a page links to. @throws Error if an excerpt differs from its file */
const withLinkedFiles = (page: string, folder: string): string =>
  page.replaceAll(LINKED_FILE, (_, line: string, path: string, link: string, excerpt = '') => {
    const code = readFileSync(join(folder, link), 'utf8');
    if (!code.includes(excerpt)) throw new Error(`${link} lacks these lines:\n${excerpt}`);
    return `${line}\n\`\`\`ts\n// ${path}\n${code}\`\`\`\n`;
  });

/** The pages that users read, by their paths. */
export const pages: ReadonlyMap<string, string> = new Map(
  ['README.md', ...entriesIn('docs').filter((path) => path.endsWith('.md'))].map((path) => [
    path,
    withWholeExamples(withLinkedFiles(readFileSync(path, 'utf8'), dirname(path)), path),
  ]),
);

/** The pages of the API reference, without its index. */
export const referencePages: ReadonlyMap<string, string> = new Map(
  [...pages].filter(
    ([path]) => path.startsWith('docs/reference/api-') && !path.endsWith('/api-reference.md'),
  ),
);

/** Whether an example connects to a real server. `test/e2e/reexecution/tutorial.nightly.test.ts` runs those. */
export const needsServer = (code: string): boolean => /\b(DATABASE|REDIS)_URL\b/.test(code);

/** The anchors that GitHub generates for the headings of a page. */
export const anchorsIn = (page: string): readonly string[] =>
  [...page.replaceAll(/^```.*?^```$/gms, '').matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** The files that a reader has, by their paths. */
export type Files = ReadonlyMap<string, string>;

/** The modules that examples import, by the names that a project has for them. */
export const MODULES: Readonly<Record<string, string>> = {
  '../checker/index.ts': 'checker/index.ts',
  holds: 'checker/index.ts',
  'holds/check': 'checker/commands/library/check.ts',
  'holds/core': 'checker/systems/service/core-of.ts',
  'holds/vitest': 'checker/commands/library/vitest.ts',
};

/** Writes the files of a reader into a folder of this repository, whose modules they import in place of the package. */
export function write(root: string, files: Files): void {
  for (const [path, code] of files) {
    const file = join(root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(
      file,
      code.replaceAll(/(?<= from '|^import ')[^']+(?=')/gm, (name) =>
        Object.hasOwn(MODULES, name)
          ? relative(dirname(file), MODULES[name] ?? '').replaceAll(sep, '/')
          : name,
      ),
    );
  }
}

/** A command of a page, with the expected verdict and output. */
export interface Command {
  readonly line: string;
  /** The files at this point of the page. */
  readonly files: Files;
  /** The verdict in the comment behind the command: `# HOLDS`, or `# add a fault: VIOLATED`. */
  readonly verdict: string | undefined;
  /** The output that follows the command; `…` stands for omitted text. */
  readonly output: string | undefined;
  /** Whether a sentence mentions it, perhaps before the page has given its files. */
  readonly isInProse: boolean;
}

/** Whether a command must also pass with `--strict`: it is a check that holds, and the page shows no warning of it. */
export const isStrictPass = ({ line, verdict, output = '' }: Command): boolean =>
  line.includes(' check ') &&
  (verdict === 'HOLDS' || output.includes('HOLDS')) &&
  !/^ *! /m.test(output);

/** Splits `npx holds COMMAND …` or `npm run COMMAND …` into arguments, dropping the `--` that npm consumes. */
export const wordsOf = (line: string): readonly string[] =>
  [...line.matchAll(/'[^']*'|\S+/g)]
    .map(([word]) => word.replaceAll("'", ''))
    .filter((word) => word !== '--');

/** The files and commands of a reader who has followed a page. */
interface Followed {
  readonly files: Files;
  readonly commands: readonly Command[];
}

/** The file of all code that has no path. */
export const EXAMPLES = 'examples.ts';

/** The file of all lines of a log. */
const LOG = 'system.log';

const PATH = /^\/\/ (\S+\.ts)\n/;

/** A block of code with the output that follows it, or else a command in the prose. */
const CODE =
  /^```(\w*)\n(.*?)^```$(?:\n\n```text\n(.*?)^```$)?|`((?:npx |npm run |check [^`\n]*--)[^`\n]+)`/gms;

/**
 * Follows a page like its reader: writes the files in `ts` blocks that begin with a path, applies the changes in `diff` blocks, saves
 * the log in a `jsonl` block, and collects the commands in `sh` blocks, in workflows and in the prose.
 */
export function follow(page: string, before: Files = new Map()): Followed {
  const files = new Map(before);
  const commands = [...page.matchAll(CODE)].flatMap(([, language, code = '', output, inProse]) => {
    const [, path = EXAMPLES] = PATH.exec(code) ?? [];
    const known = files.get(path) ?? '';
    if (language === 'ts') files.set(path, path === EXAMPLES ? `${known}\n${code}` : code);
    if (language === 'jsonl') files.set(LOG, code);
    if (language === 'diff') files.set(path, patched(known, code.replace(PATH, '')));
    const lines = inProse ? [inProse.replace(/^check/, 'npx holds $&')] : linesOf(language, code);
    return lines.map((one): Command => {
      const [line = '', comment = ''] = one.split(/ +# /);
      const verdict = /(?:^|: )([A-Z]+)$/.exec(comment)?.[1];
      return { line, files: new Map(files), verdict, output, isInProse: inProse !== undefined };
    });
  });
  return { files, commands };
}

/** The commands in a block of code. */
function linesOf(language: string | undefined, code: string): readonly string[] {
  if (language === 'sh') return code.trim().split('\n');
  return language === 'yaml' ? (code.match(/(?<=- run: ).*/g) ?? []) : [];
}

/** The model and spec that `npx holds init` writes. Every page may assume that the reader has them. */
export const firstFiles: Files = new Map(
  ['models/lock-server.ts', 'specs/lock-server.ts'].map((path) => [
    path,
    readFileSync(path, 'utf8').replace("'../checker/index.ts'", "'holds'"),
  ]),
);

/** The rows of `counterexamples/textbook-claims-checked.md`. A command has only the words after `check`, and may link to a diagram. */
export const claims = readFileSync('counterexamples/textbook-claims-checked.md', 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('| ') && !line.startsWith('| Claim |'))
  .map((line) => {
    const [, claim = '', verdict, command = '', link] =
      /^\| (.+) \| \*\*(.+)\*\*.* \| \[?`(.+)`(?:\]\((.+)\))? \|$/.exec(line) ?? [];
    return { claim, verdict, command, link };
  });

/** Applies a diff to a text. The parts of the diff are separated by `@@`; each applies at the first place with its old lines. */
function patched(text: string, diff: string): string {
  return diff.split(/^@@.*\n/m).reduce((before, part) => {
    const without = (sign: string) =>
      part
        .split(/^/m)
        .filter((line) => !line.startsWith(sign))
        .map((line) => line.slice(1) || '\n')
        .join('');
    const old = without('+');
    if (!before.includes(old)) throw new Error(`no file has these lines:\n${old}`);
    return before.replace(old, () => without('-'));
  }, text);
}
