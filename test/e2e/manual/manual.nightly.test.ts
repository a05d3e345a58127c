/**
 * Runs the commands of the manual in a shell, in a fresh clone and in a project that was set up from it. `examples.nightly.test.ts` compares their
 * output with the pages.
 */
import { execFileSync, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import {
  type Command,
  firstFiles,
  follow,
  isStrictPass,
  pages,
  wordsOf,
} from '../../support/pages.ts';
import { ended, folder } from '../../unit/commands/cli/started.ts';

const clone = join(folder, 'holds');
const firstProject = join(folder, 'my-project');

const SET_UP = ['npm install', 'npm run init -- ../my-project'];

/** The commands that this test does not run, and why. */
const SKIPPED: readonly (readonly [RegExp, string])[] = [
  [/COMMAND|OPTIONS|…|^npx holds replay$|^npm run check --$/, 'it is only part of a command'],
  [/^(cd|export) /, 'it only changes the shell'],
  [/^npm (test|ci|run check -- --all)$/, '.ci/run runs it'],
  [/^npm run bench(?! -- --help)/, 'it measures for minutes, and may rewrite a page'],
  [
    /--queue |^redis-server |bullmq/,
    'it needs Redis; queue.nightly.test.ts starts a server and workers',
  ],
  [
    /^docker /,
    'it needs Docker; reexecution/tutorial.nightly.test.ts starts PostgreSQL without it',
  ],
  [
    /^npx vitest /,
    'it needs Vitest and PostgreSQL; reexecution/tutorial.nightly.test.ts runs that test',
  ],
  [/ check pairs /, 'it needs PostgreSQL; reexecution/pairs-recipe.nightly.test.ts runs it'],
  [/^npx jest /, 'it needs a project with Jest, which package.nightly.test.ts has'],
];

/** Replaces placeholders by the first example, and long time budgets by short ones. */
function concrete(line: string): string {
  const filled = line
    .replace(/\b(NAME|SPEC)\b/, 'lock-server')
    .replace('$GITHUB_RUN_NUMBER', '1')
    .replace('$GITHUB_BASE_REF', 'main')
    .replace('FOLDER', '../my-project')
    .replace('FILE.ts', 'specs/lock-server.ts')
    .replace('FILE.json', 'counterexamples/lock-server/duplication.json');
  return filled.replace(/--for \S+/, '--for 5s');
}

/** Searches in the catalogue may take minutes, so they are stopped early. */
function limited(line: string): string {
  if (!/ check /.test(line) || /--for |--max-seconds /.test(line)) return line;
  return withOption(line, '--max-seconds 60');
}

function withOption(line: string, option: string): string {
  const separator = line.startsWith('npm run') && !line.includes(' -- ') ? ' --' : '';
  return `${line}${separator} ${option}`;
}

/** Runs a line in a shell. The explorer, which never ends, is interrupted once it has printed its address. */
function ran(line: string, cwd: string) {
  const own = Object.entries(process.env).filter(([name]) => !/^(npm_|VITEST)/.test(name));
  // Without the setting, npx would download a package if it did not find the command.
  const env = { ...Object.fromEntries(own), npm_config_yes: 'false' };
  const child = spawn(line, { cwd, env, shell: true, detached: true });
  return ended(child, ({ pid, exitCode }, { out }) => {
    if (pid && exitCode === null && out.includes(EXPLORER)) process.kill(-pid, 'SIGINT');
  });
}

const EXPLORER = 'http://127.0.0.1:';

/** The exit codes that fit what a page says about a command. */
function codesOf({ line, verdict, output }: Command): readonly number[] {
  if (verdict !== undefined) return [{ HOLDS: 0, INCONCLUSIVE: 3 }[verdict] ?? 1];
  if (output !== undefined) return [0, 1];
  return line.includes('--variant') ? [1] : [0];
}

beforeAll(async () => {
  execFileSync('git', ['clone', '--quiet', '.', clone]);
  for (const line of SET_UP) expect(await ran(line, clone)).toMatchObject({ code: 0 });
  expect(await ran('npx holds check --all --update', firstProject)).toMatchObject({ code: 0 });
}, 900_000);

/** The project of the reader of a page, with the files that the page has given so far. */
function projectOf(page: string, { files }: Command): string {
  const project = join(folder, 'readers', page);
  if (!existsSync(project)) {
    const filter = (path: string) => basename(path) !== 'node_modules';
    cpSync(firstProject, project, { recursive: true, filter });
    symlinkSync(join(firstProject, 'node_modules'), join(project, 'node_modules'));
  }
  for (const [path, text] of files) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  return project;
}

/** Whether a line is a script of the clone, or names a spec that only the catalogue has. */
function needsClone(line: string, project: string): boolean {
  const spec = `specs/${wordsOf(line)[3]}.ts`;
  const isInCatalogue = existsSync(spec) && !existsSync(join(project, spec));
  return line.startsWith('npm run') || isInCatalogue;
}

/** The commands of a page, without those of the set-up and those in the prose that a block repeats. */
function commandsOf(text: string): readonly Command[] {
  const { commands } = follow(text, firstFiles);
  const inBlocks = commands.filter(({ isInProse }) => !isInProse).map(({ line }) => line);
  return commands
    .filter(({ line, isInProse }) => !(isInProse && inBlocks.includes(line)))
    .flatMap((command) =>
      command.line.split(' && ').map((line) => ({ ...command, line: concrete(line) })),
    )
    .filter(({ line }) => !SET_UP.includes(line));
}

/** Makes a project a Git repository whose files are all on `origin/main`, as `--changed` assumes. */
function commitAll(project: string): void {
  const git = (...args: readonly string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
      cwd: project,
    });
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--allow-empty', '--no-gpg-sign', '--message', 'Add the files so far');
  git('update-ref', 'refs/remotes/origin/main', 'HEAD');
}

async function expectToRun(command: Command, project: string): Promise<void> {
  const { isInProse } = command;
  // Unlike in `examples.nightly.test.ts`, this includes the warnings of branch coverage.
  const line = isStrictPass(command) ? withOption(command.line, '--strict') : command.line;
  if (line === 'npx holds init') rmSync(join(project, 'specs/lock-server.ts'));
  // `npm ci` would follow the link, and delete the packages that the readers of all pages share.
  if (line.startsWith('npm ci')) unlinkSync(join(project, 'node_modules'));
  // A sentence about the comparison assumes that there are committed results.
  if (isInProse && line.endsWith(' --all')) await ran(`${line} --update`, project);
  if (line.includes('--changed')) commitAll(project);
  const isInClone = needsClone(line, project);
  const { code, out, err } = await (isInClone ? ran(limited(line), clone) : ran(line, project));
  if (line.includes(' explore ')) expect(out, err).toContain(EXPLORER);
  else expect([...codesOf(command), ...(isInClone ? [3] : [])], out + err).toContain(code);
}

/** Its commands are the suites of tests, including this one, and the steps of a release. */
const FOR_CONTRIBUTORS = 'docs/contributing.md';

for (const [page, text] of pages) {
  if (page === FOR_CONTRIBUTORS) continue;
  for (const command of commandsOf(text)) {
    test(`${page}: ${command.line}`, async ({ skip }) => {
      const [, reason] = SKIPPED.find(([pattern]) => pattern.test(command.line)) ?? [];
      skip(reason !== undefined, reason);
      await expectToRun(command, projectOf(page, command));
    });
  }
}

test('the report on Raft has the lines that the README quotes, and fits in 40 lines', async () => {
  const { out } = await ran('npm run --silent check raft', clone);
  const [, quoted = ''] = /^```text\n(.*?)\n```$/ms.exec(pages.get('README.md') ?? '') ?? [];
  for (const part of quoted.split(/\n|…/)) expect(out).toContain(part);
  expect(out).toContain('figure 8');
  expect(out.trimStart().split('\n').length).toBeLessThanOrEqual(40);
});
