import { runInThisContext } from 'node:vm';
import { expect } from 'vitest';
import type { Checked, CheckOptions } from '../../../checker/commands/library/check.ts';
import type { Spec } from '../../../checker/index.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';

const EXIT_CODES = { HOLDS: 0, VIOLATED: 1, UNTESTED: 1, INCONCLUSIVE: 3 };

/** Asserts the verdict that the command prints, and that its exit code follows it. Returns the report on one line. */
export async function expectVerdict(
  subject: Spec,
  verdict: Checked['verdict'],
  options: Pick<CheckOptions, 'scope' | 'set'> = {},
): Promise<string> {
  const { scope, set = {} } = options;
  const flags = Object.entries(set).map(([name, value]) => `--set=${name}=${value}`);
  const { code, text } = await checkCommand(
    subject,
    ...flags,
    ...(scope ? ['--scope', scope] : []),
  );
  expect(text.match(/HOLDS|VIOLATED|UNTESTED|INCONCLUSIVE/)?.[0], text).toBe(verdict);
  expect(code).toBe(EXIT_CODES[verdict]);
  return text;
}

/** The spec with the `accept` line of its report, evaluated as if it had been pasted. */
export function withPrintedAccept(subject: Spec, report: string): Spec {
  const [line] = report.match(/accept: \{.*?'the reason' \},/) ?? [];
  expect(line, report).toBeDefined();
  return { ...subject, ...runInThisContext(`({ ${line} })`) };
}
