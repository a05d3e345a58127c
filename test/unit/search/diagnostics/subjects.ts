import type { FindingCode } from '../../../../checker/language/findings/codes.ts';
import type { Finding } from '../../../../checker/language/findings/finding.ts';

type Found = readonly Pick<Finding, 'code' | 'subject'>[];

/** The distinct subjects of the findings with a code, in alphabetical order. */
export const subjectsOf = (
  code: FindingCode,
  result: { readonly diagnostics?: Found; readonly findings?: Found },
): readonly string[] => {
  const all = result.diagnostics ?? result.findings ?? [];
  return [...new Set(all.filter((one) => one.code === code).map(({ subject }) => subject))].sort();
};
