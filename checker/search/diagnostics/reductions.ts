import type { Finding } from '../../language/findings/finding.ts';
import { joinNames } from '../../language/values/format.ts';
import type { CheckResult } from '../engine/result.ts';

/**
 * Memoisation assumes that a model is pure, and symmetry reduction that it is symmetric. These findings report where an assumption was
 * wrong, or was tested only on a sample.
 */
export const reductionFindings = (results: readonly CheckResult[]): readonly Finding[] => [
  ...wrongSymmetry(results),
  ...sampledPurity(results),
];

function wrongSymmetry(results: readonly CheckResult[]): readonly Finding[] {
  const report = results.find(({ asymmetry }) => asymmetry !== undefined)?.asymmetry;
  if (report === undefined) return [];
  return [
    {
      code: 'wrong-symmetry',
      subject: 'symmetry',
      seen: `The declared symmetry is wrong: ${report.split('\n', 1)[0]}`,
      why: 'All states were searched without it, so the result is right but took longer.',
      remedy:
        'If the real system treats all processes alike, let the function do so too. Otherwise, remove the declaration.',
    },
  ];
}

function sampledPurity(results: readonly CheckResult[]): readonly Finding[] {
  const calls = new Set(results.flatMap(({ sampledCalls = [] }) => sampledCalls));
  if (calls.size === 0) return [];
  const names = Array.from(calls, (call) => call.replace(/^.*?: /, ''));
  return [
    {
      code: 'sampled-purity',
      subject: 'purity',
      seen: `Purity was tested only in a sample of the calls of ${joinNames(names, 'conjunction', 1)}.`,
      why: 'A function that is impure only in rare states may have gone unnoticed.',
      remedy: 'A smaller scope is tested in full.',
    },
  ];
}

/** A pass rests on a sample of the states only if the user has asked for that. One of the permutations is all that a large group allows. */
export function sampledSymmetry(results: readonly CheckResult[]): readonly Finding[] {
  const sampledReports = results.flatMap(({ complete, symmetry }) =>
    complete && symmetry !== false && !symmetry.isProven ? symmetry : [],
  );
  if (sampledReports.length === 0) return [];
  const areStatesSampled = sampledReports.some(({ sampled }) => sampled !== undefined);
  const group = Math.max(...sampledReports.map((report) => report.group)).toLocaleString('en');
  return [
    {
      code: 'sampled-symmetry',
      subject: 'symmetry',
      seen: `Symmetry was tested on a sample of the ${areStatesSampled ? 'states' : `${group} permutations`}.`,
      why: 'A rare asymmetry could hide a violation.',
      remedy: areStatesSampled
        ? "To test every state, leave out --symmetry on, or symmetry: 'on' in the library."
        : 'A scope with up to five interchangeable processes is tested in full, and --symmetry off needs no test.',
      ...(results.some(({ trustsSymmetry }) => trustsSymmetry) && { isNote: true }),
    },
  ];
}
