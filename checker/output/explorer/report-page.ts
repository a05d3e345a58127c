/** Builds the HTML file of `--report`: the explorer, preloaded with the counterexamples and witnesses of a check. */

import { groupBy } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { redactText } from '../../language/values/secrets.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { warningsOf } from '../../search/engine/diagnostic.ts';
import { runInMacrotask } from '../../search/limits/macrotask.ts';
import { type CheckReport, failureToShow } from '../report/outcome.ts';
import { headlineRemarks, VERDICT_LABELS, verdictOf, warningCountText } from '../report/verdict.ts';
import { type BundleModules, bundleSpecs } from './browser-specs.ts';
import { explorerPage, textPage } from './html.ts';
import type { PageData, SpecResult } from './page-data.ts';
import { type ExplorerPath, emptyPath } from './path.ts';
import { pathOfTrace } from './path-of-trace.ts';
import { recordAll } from './recording.ts';
import { PathReplayer } from './replayed-path.ts';
import { locateHandlers, type ReadFile } from './sources.ts';

/** A finished check. */
interface CheckedSpec {
  readonly spec: Spec;
  readonly report: CheckReport;
}

/** The results of one command. */
interface WholeCheck {
  readonly checks: readonly CheckedSpec[];
  /** The names of the specs and modules that have no verdict. */
  readonly unchecked: readonly string[];
  /** The section of the report on a spec or a module. */
  textOf(name: string): string;
  /** Draws the traces of a spec as SVG. */
  diagramsOf(name: string): Promise<readonly string[]>;
}

/**
 * The page opens on the spec that decides the verdict: on its counterexample, or else on its `normalRun`. A spec that cannot run in a
 * browser has only its text and its diagrams.
 * @param text the report, as the terminal shows it, with its checks in the order of `bySeverity`
 */
export async function reportPage(
  whole: WholeCheck,
  text: string,
  bundle: BundleModules,
  read: ReadFile,
): Promise<string> {
  const outcomes = outcomesOf(whole);
  const headline = headlineOf(outcomes);
  const diagrams = await Promise.all(outcomes.map(({ name }) => whole.diagramsOf(name)));
  const staticPage = async (reasons: Iterable<string>) => {
    const title = outcomes.find(({ check }) => check)?.name ?? LABELS['not checked'];
    const notes = Array.from(new Set(reasons), (reason) => `This page has no explorer. ${reason}`);
    const paragraphs = [`Report: ${headline}`, ...notes, text];
    return textPage((await bundle([])).style, title, paragraphs.join('\n\n'), diagrams.flat());
  };
  try {
    const specs = [...new Set(whole.checks.map((check) => check.spec))];
    const { script, runnable, obstacles } = await bundleSpecs(specs, bundle);
    if (runnable.length === 0) return staticPage(obstacles.values());
    const names = runnable.map(({ name }) => name);
    const checks = whole.checks.filter(({ spec }) => names.includes(spec.name));
    const found = await runInMacrotask(() => checks.flatMap(pathsOf));
    const results = outcomes.map((outcome, index): SpecResult => {
      const reason = outcome.check ? obstacles.get(outcome.name) : 'It could not be checked.';
      return {
        ...openingOf(outcome, found),
        text: whole.textOf(outcome.name),
        fallback: reason === undefined ? undefined : { reason, diagrams: diagrams[index]! },
      };
    });
    const paths = [...found, ...results.map(({ start }) => start)];
    const data: PageData = {
      start: results[0]!.start,
      found,
      recordings: await runInMacrotask(() => recordAll(new PathReplayer(runnable), paths)),
      sources: await runInMacrotask(() => locateHandlers(runnable, read)),
      report: { verdict: outcomes[0]!.verdict, headline, text, specs: results, runnable: names },
    };
    return explorerPage(script, data, diagrams.flat());
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    return staticPage([redactText(error.message)]);
  }
}

const LABELS = { ...VERDICT_LABELS, 'not checked': 'NOT CHECKED' } as const;

/** As for the exit code, only a violation counts for more than a spec that could not be checked. */
const VERDICTS_WORST_FIRST = ['violated', 'not checked', 'untested', 'inconclusive', 'holds'];

/** Orders checks by their verdicts, and then by their numbers of warnings. */
export function bySeverity({ report: a }: CheckedSpec, { report: b }: CheckedSpec): number {
  const rank = (report: CheckReport) => VERDICTS_WORST_FIRST.indexOf(verdictOf(report));
  return rank(a) - rank(b) || warningsOf(b.result).length - warningsOf(a.result).length;
}

/** The verdict on a spec or a module, and the check that gave it. */
interface Outcome {
  readonly name: string;
  readonly verdict: keyof typeof LABELS;
  readonly check?: CheckedSpec;
}

/** One outcome for each spec, with the worst first. With `--for`, a spec may have two checks. */
function outcomesOf({ checks, unchecked }: WholeCheck): readonly Outcome[] {
  const all: readonly Outcome[] = [
    ...checks
      .toSorted(bySeverity)
      .map((check) => ({ name: check.spec.name, verdict: verdictOf(check.report), check })),
    ...unchecked.map((name) => ({ name, verdict: 'not checked' as const })),
  ];
  const rank = ({ verdict }: Outcome) => VERDICTS_WORST_FIRST.indexOf(verdict);
  return uniqueBy(all, ({ name }) => name).toSorted((a, b) => rank(a) - rank(b));
}

/** Names every spec that does not hold: `VIOLATED (lock, queue); NOT CHECKED (cache)`. If all hold, it names those with remarks. */
function headlineOf(outcomes: readonly Outcome[]): string {
  const remarksOf = ({ check }: Outcome) =>
    check ? [...warningCountText(check.report), ...headlineRemarks(check.report)] : [];
  const textOf = (outcome: Outcome) => [LABELS[outcome.verdict], ...remarksOf(outcome)].join(', ');
  if (outcomes.length === 1) return textOf(outcomes[0]!);
  const failed = outcomes.filter(({ verdict }) => verdict !== 'holds');
  const named = failed.length > 0 ? failed : outcomes.filter((one) => remarksOf(one).length > 0);
  const groups = [...groupBy(named, textOf)].map(
    ([text, group]) => `${text} (${group.map(({ name }) => name).join(', ')})`,
  );
  return groups.join('; ') || LABELS.holds;
}

function openingOf(
  { name, verdict, check }: Outcome,
  found: readonly ExplorerPath[],
): Pick<SpecResult, 'start' | 'failure' | 'opensReport'> {
  const pathTo = (property: string | undefined) =>
    found.find((path) => path.spec === name && path.shows === property);
  const counterexample = check && pathTo(failureToShow(check.report)?.name);
  const initial = emptyPath({ ...check?.report.result, spec: name, scope: undefined });
  const failure = verdict === 'holds' ? undefined : LABELS[verdict];
  return {
    start: counterexample ?? pathTo(check?.spec.normalRun) ?? initial,
    failure,
    opensReport: failure !== undefined && counterexample === undefined,
  };
}

/** The explorer's paths to all violations and witnesses of a check. */
const pathsOf = ({ spec, report }: CheckedSpec): readonly ExplorerPath[] =>
  report.result.properties.flatMap((property) => {
    const trace = report.traceOf(property);
    if (trace === undefined) return [];
    const { result } = report;
    const scope = property.scope ?? result.scope;
    const configuration = configure(spec, { ...result, scope, selectedProperties: undefined });
    return pathOfTrace(configuration, trace) ?? [];
  });
