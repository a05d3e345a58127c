/** Releases before 1.5 showed a variable with the number that the bundler had added to its name, and users copied that key. */
import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

function counterAccepting(subject: string) {
  let calls = 0;
  const add = ({ n }: { n: number }) => ++calls > 0 && n < 3 && { n: n + 1 };
  return spec(system({ name: 'counter', define: () => behaviour({ n: 0 }, { add }) }), {
    about: 'a counter whose action counts its calls',
    accept: { [`hidden-state: ${subject}`]: 'it counts calls for debugging' },
    properties: [invariant('at most 3', ({ n }) => n <= 3)],
  });
}

test.each([
  ['calls', 0],
  ['calls3', 0],
  ['calls3x', 1],
  ['call', 1],
])('with the key %s, --strict has the exit code %i', async (subject, code) => {
  expect((await checkCommand(counterAccepting(subject), '--strict')).code).toBe(code);
});

test('a numbered key is not reported as unused', async () => {
  const { text } = await checkCommand(counterAccepting('calls3'), '--details');
  expect(text).toContain('it counts calls for debugging');
  expect(text).not.toContain('matches no warning');
});

test.each([
  ['calls', 0],
  ['table', 1],
])('if the key calls3 becomes %s, --all has the exit code %i', async (subject, expected) => {
  const { files } = await run(['check', '--all', '--update'], [counterAccepting('calls3')]);
  const { code, out } = await run(['check', '--all'], [counterAccepting(subject)], { files });
  expect(out.includes('a new exemption')).toBe(expected === 1);
  expect(code).toBe(expected);
});
