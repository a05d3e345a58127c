/**
 * Returns the reason for which the tests that need a program are skipped.
 * @throws Error under `.ci/run`, which requires the programs, so that a pass there always includes these tests
 */
export function missingProgram(reason: string): string {
  if (process.env['HOLDS_REQUIRES_PROGRAMS']) throw new Error(reason);
  return reason;
}
