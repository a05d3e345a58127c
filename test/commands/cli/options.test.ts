import { expect, test } from 'vitest';
import {
  buildCommand,
  COMMANDS,
  type CommandName,
  optionsConsumedByNpm,
} from '../../../checker/commands/cli/options.ts';
import { managerOf, withPackageCommands } from '../../../checker/loading/package-commands.mjs';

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

test('a setting in .npmrc is no option: the scope of a company, and all that npx passes on', () => {
  expect(optionsConsumedByNpm({ npm_config_scope: '@company' })).toEqual([]);
  expect(optionsConsumedByNpm({ npm_config_all: 'true', npm_command: 'exec' })).toEqual([]);
});

test.each([
  ['npm run check raft -- --set servers=4', 'npx holds check raft --set servers=4'],
  ['npm run check "two words" -- --scope a', 'npx holds check "two words" --scope a'],
  ['npm run check -- --all', 'npx holds check --all'],
  ['See npm run check raft.', 'See npx holds check raft.'],
  ['npm run replay a.json', 'npx holds replay a.json'],
])('in such a project, %s is %s', (own, command) => {
  expect(withPackageCommands(own, 'npx')).toBe(command);
  expect(withPackageCommands(own, 'yarn')).toBe(command.replace('npx', 'yarn'));
});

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
    const help = withPackageCommands(buildCommand(name).helpInformation(), 'npx');
    expect(help).toContain(`Usage: npx holds ${name} `);
    expect(help).not.toContain('npm run');
  },
);
