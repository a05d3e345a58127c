// Only the command instruments a model, and so can quote its conditions.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folderWithSpecs, started } from '../../unit/commands/cli/started.ts';

/** The blocked steps of each report, unwrapped, and with the label of each source line in place of its location. */
async function blockedSteps(name: string, ...args: readonly string[]): Promise<readonly string[]> {
  const file = resolve('test/unit/search/trace/causes', name);
  const source = readFileSync(file, 'utf8').split('\n');
  const { out } = await started([file, '--workers', '1', ...args], 'check', {}, folderWithSpecs());
  expect(out).toContain('VIOLATED');
  return Array.from(out.matchAll(/^ {2}- (.*(?:\n {4}.*)*)/gm), ([, text = '']) =>
    text
      .replaceAll(/\n +/g, ' ')
      .replaceAll(
        /\(\S+\.ts:(\d+)\)/g,
        (_, line) => `<${source[line - 1]?.split('// ')[1] ?? ''}>`,
      ),
  );
}

test('a deadlock, a starved action and a stuck protocol name their causes', async () => {
  expect(await blockedSteps('stuck-models.ts')).toMatchInlineSnapshot(`
    [
      "receive ask (replica in step 1) makes no progress: \`isReady\` is false <ready>, with replica false",
      "boot (replica) changes nothing, with replica true",
      "takeRight (0 and 1) is not enabled: \`free.has(1 - seat)\` is false <right>, with at [left, left], free {}",
      "takeLeft (0 and 1) is not enabled: \`at.get(seat) !== 'idle'\` is true <>, with at [left, left], free {}",
      "eat (0 and 1) is not enabled: \`at.get(seat) === 'both'\` is false <>, with at [left, left]",
      "write is repeatedly disabled: \`s.readers === 0\` is false <write>, with isWritten false, readers 1",
    ]
  `);
});

test('a rule that a variant changes is shown with its parameters', async () => {
  expect(await blockedSteps('refused-step.ts', '--variant', 'strict')).toEqual([
    'learn is not enabled: accepts(claim: 2, seen: 3) returns false instead of true; `rules.accepts(2, s.seen)` is false <learn>, with seen 3',
  ]);
});

test('a step with an effect is not blocked by skipping a branch without one', async () => {
  expect(await blockedSteps('blocked-steps-wrong-step.ts')).toEqual([]);
});
