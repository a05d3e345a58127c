import { execFileSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import {
  commandLine,
  setPlatform,
  shellQuote,
} from '../../../../checker/output/report/command-line.ts';
import { run } from './fake-io.ts';
import { mildSpec } from './small-specs.ts';

const WORDS = [
  'a=1',
  'a=1,b=2',
  "a leader's crash",
  'specs\\a.ts',
  '$x isn\'t "y"',
  'done!',
  '@a',
  '',
];

test.skipIf(process.platform === 'win32')('a Unix shell receives each word unchanged', () => {
  const printed = execFileSync('sh', ['-c', `printf '%s|' ${WORDS.map(shellQuote).join(' ')}`]);
  expect(String(printed)).toBe(`${WORDS.join('|')}|`);
  // An interactive shell would expand this in double quotes.
  expect(shellQuote('done!')).toBe("'done!'");
});

test('on Windows, -- is quoted and a backslash is not', () => {
  setPlatform('win32');
  onTestFinished(() => setPlatform('linux'));
  expect(commandLine('check', 'raft', WORDS.map(shellQuote).join(' '))).toBe(
    `npm run check raft "--" a=1 "a=1,b=2" "a leader's crash" specs\\a.ts '$x isn''t "y"' "done!" "@a" ""`,
  );
});

test('on Windows, typographic quotes count as quotes', () => {
  setPlatform('win32');
  onTestFinished(() => setPlatform('linux'));
  expect(['the “leader” is alive', 'costs $5, isn’t free'].map(shellQuote)).toEqual([
    "'the “leader” is alive'",
    "'costs $5, isn’’t free'",
  ]);
});

test('--mutate suggests a command that finds a spec outside specs/', async () => {
  const outside = { ...mildSpec, file: 'my specs/mild.ts' };
  const { err } = await run(['check', 'mild', '--mutate'], [outside]);
  expect(err).toContain('npm run check "my specs/mild.ts"');
});
