import { afterEach, expect, test } from 'vitest';
import { optionsConsumedByNpm } from '../../../../checker/commands/cli/npm-options.ts';
import {
  buildCommand,
  COMMANDS,
  type CommandName,
} from '../../../../checker/commands/cli/options.ts';
import { managerOf } from '../../../../checker/loading/package-commands.mjs';
import {
  commandLine,
  manualPage,
  setPackageRunner,
} from '../../../../checker/output/report/command-line.ts';

afterEach(() => setPackageRunner(undefined));

test('finds options of a check in what npm leaves in the environment', () => {
  const environment = {
    npm_config_all: 'true',
    npm_config_max_states: 'true',
    npm_config_variant: 'no-quorum',
    npm_config_format: '',
    npm_config_cache: '/somewhere',
    PATH: '/bin',
  };
  expect(optionsConsumedByNpm(environment)).toEqual([
    '--variant=no-quorum',
    '--all',
    '--max-states',
  ]);
});

test('a setting in .npmrc is no option: the scope of a company', () => {
  expect(optionsConsumedByNpm({ npm_config_scope: '@company' })).toEqual([]);
});

test.each([
  [
    undefined,
    'npm run check raft -- --set servers=4',
    'npm run replay a.json',
    'docs/how-to/tests-and-ci.md',
  ],
  [
    'yarn',
    'yarn holds check raft --set servers=4',
    'yarn holds replay a.json',
    'node_modules/holds/docs/how-to/tests-and-ci.md',
  ],
])(
  'commands and pages of the manual if the package runner is %s',
  (runner, check, replay, page) => {
    setPackageRunner(runner);
    expect(commandLine('check', 'raft', '--set servers=4')).toBe(check);
    expect(commandLine('replay', 'a.json')).toBe(replay);
    expect(manualPage('how-to/tests-and-ci')).toBe(page);
  },
);

test.each([
  ['npm/12.2.3 node/v24.21.0 linux x64', 'npx holds', 'npm install', 'npm install bullmq'],
  ['pnpm/12.30.1 npm/? node/v24.21.0 linux x64', 'pnpm holds', 'pnpm install', 'pnpm add bullmq'],
  ['yarn/4.18.1 npm/? node/v24.21.0 linux x64', 'yarn holds', 'yarn install', 'yarn add bullmq'],
  ['bun/1.5.2 npm/? node/v24.3.0 linux x64', 'bunx holds', 'bun install', 'bun add bullmq'],
  [undefined, 'npx holds', 'npm install', 'npm install bullmq'],
])('%s: commands are %s, %s, %s', (userAgent, command, install, adding) => {
  const { run, add, ...others } = managerOf(userAgent);
  expect([`${run} holds`, others.install, `${add} bullmq`]).toEqual([command, install, adding]);
});

// They are the names of the commands.
test.each(Object.keys(COMMANDS) as CommandName[])(
  'in a project that has installed Holds, the help of %s names the command that the user has',
  (name) => {
    setPackageRunner('npx');
    const help = buildCommand(name).helpInformation();
    expect(help).toContain(`Usage: npx holds ${name} `);
    expect(help).not.toContain('npm run');
  },
);
