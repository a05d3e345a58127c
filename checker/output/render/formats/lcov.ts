import type { Probe, Span } from '../../../loading/user-code.mjs';
import { hitsIn } from '../../../search/diagnostics/coverage/branches.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { instrumentation } from '../../../search/probes/instrumentation.ts';

/**
 * Formats the branch coverage that checks reached in the user's model as an LCOV tracefile, for coverage viewers. Every count is 0 or 1,
 * because the engine memoises calls.
 * @throws Error if a search did not measure its coverage
 */
export function toLcov(checks: readonly CheckResult[]): string {
  // Variants are left out unless nothing else was checked, since they reach code that the model itself does not.
  const originals = checks.filter(({ variant }) => variant === undefined);
  const results = (originals.length > 0 ? originals : checks).flatMap(
    (result) => result.scopes ?? result,
  );
  const { code, sink } = instrumentation() ?? {};
  if (!code || !sink || results.some(({ coverage }) => coverage === undefined))
    throw new Error('branch coverage was not measured');
  const hits = new Set(hitsIn(results));
  const probes = code.moduleProbes([...hits]);
  // Some functions are called
  // by no search, but declare the model or create its initial states.
  const setupProbes = probes.filter(({ id, parent }) => !hits.has(parent) && sink.hits[id] === 1);
  const executed = new Set([...hits, ...setupProbes.map(({ id }) => id)]);
  const locatedProbes = probes.flatMap((probe) => {
    const span = probe.span();
    return span ? { ...probe, ...span } : [];
  });
  const files = [...new Set(locatedProbes.map(({ file }) => file))].sort();
  return files
    .flatMap((file) => {
      const fileProbes = locatedProbes.filter((probe) => probe.file === file);
      return fileRecord(file, code.linesWithCode(file), fileProbes, executed);
    })
    .map((line) => `${line}\n`)
    .join('');
}

/** The LCOV record of one file. A line counts as executed unless it lies in a block whose probe never ran. */
function fileRecord(
  file: string,
  linesWithCode: readonly number[],
  probes: readonly (Probe & Span)[],
  executed: ReadonlySet<number>,
): readonly string[] {
  const counts = new Map(linesWithCode.map((line) => [line, 1]));
  for (const { line, isFirstInLine, lastLine } of probes.filter(({ id }) => !executed.has(id)))
    for (let inner = isFirstInLine ? line : line + 1; inner <= lastLine; inner++)
      if (counts.has(inner)) counts.set(inner, 0);
  for (const { id, line } of probes) if (executed.has(id)) counts.set(line, 1);
  const branches = probes.flatMap(({ id, parent, kind, condition, line: probeLine }, block) => {
    if (!executed.has(parent)) return [];
    const { line } = condition()?.location ?? { line: kind === 'branch' ? probeLine : 0 };
    if (counts.get(line) !== 1) return [];
    // If the branch never ran, the path around it did. genhtml rejects an executed line without any branch taken.
    return (executed.has(id) ? [1] : [0, 1]).map((taken, arm) => ({ line, block, arm, taken }));
  });
  const lines = [...counts].sort(([a], [b]) => a - b);
  return [
    'TN:',
    `SF:${file}`,
    ...branches.map(({ line, block, arm, taken }) => `BRDA:${line},${block},${arm},${taken}`),
    `BRF:${branches.length}`,
    `BRH:${branches.filter(({ taken }) => taken > 0).length}`,
    ...lines.map(([line, count]) => `DA:${line},${count}`),
    `LF:${lines.length}`,
    `LH:${lines.filter(([, count]) => count > 0).length}`,
    'end_of_record',
  ];
}
