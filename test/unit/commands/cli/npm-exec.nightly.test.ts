import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { optionsConsumedByNpm } from '../../../../checker/commands/cli/npm-options.ts';
import { ended, folder, started } from './started.ts';

/** Runs the real npm in a project whose `holds` only prints the arguments and variables that it gets. */
async function passedOnBy(line: string, npmrc = '') {
  const project = mkdtempSync(join(folder, 'npm-'));
  const programs = join(project, 'node_modules/.bin');
  mkdirSync(programs, { recursive: true });
  writeFileSync(join(project, 'package.json'), '{}');
  writeFileSync(join(project, '.npmrc'), `offline=true\nupdate-notifier=false\n${npmrc}`);
  const print = 'console.log(JSON.stringify({ args: process.argv.slice(3), env: process.env }))';
  writeFileSync(join(programs, 'holds'), `#!/usr/bin/env node\n${print}`, { mode: 0o755 });
  const [program = '', ...words] = line.split(' ');
  const environment = { PATH: process.env['PATH'], HOME: project };
  const { out } = await ended(spawn(program, words, { cwd: project, env: environment }));
  const passed: { args: string[]; env: Record<string, string> } = JSON.parse(out);
  return passed;
}

const withNpm = test.skipIf(process.platform === 'win32');

withNpm('npm exec holds check --all is rejected', async () => {
  const { args, env } = await passedOnBy('npm exec holds check --all');
  const { code, err } = await started(args, 'check', env);
  expect(err).toContain('npm consumed --all instead of passing it on');
  expect(code).toBe(2);
});

withNpm.each([
  ['npm exec holds check door --set=a=1 -- --set b=2', '', ['--set=a=1']],
  ['npx --yes holds check --all', '', []],
  ['npm exec --all --set=a=1 -- holds check --all --set a=1', '', []],
  ['npx holds check', 'all = true\r\nworkers=3\r\nscope=company\r\n', []],
  ['npm exec holds check --all', '; all=true\nworkers=3', ['--all']],
])('%s, with %j in .npmrc, loses %j', async (line, npmrc, lost) => {
  const { args, env } = await passedOnBy(line, npmrc);
  expect(optionsConsumedByNpm(env, args)).toEqual(lost);
});

test('pnpm exec takes no options', () => {
  const environment = {
    npm_command: 'exec',
    npm_config_user_agent: 'pnpm/9.0.0 npm/? node/v22.0.0',
    npm_config_all: 'true',
  };
  expect(optionsConsumedByNpm(environment)).toEqual([]);
});
