/** Builds the HTML file of `--report`: the explorer, preloaded with the counterexamples and witnesses of a check. */

import { ModelError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { redactText } from '../../language/values/secrets.ts';
import { warningsOf } from '../../search/engine/diagnostic.ts';
import { runInMacrotask } from '../../search/limits/macrotask.ts';
import { type CheckReport, failureToShow } from '../report/outcome.ts';
import { headlineRemarks, VERDICT_LABELS, verdictOf, warningCountText } from '../report/verdict.ts';
import { pluralise } from '../text/numbers.ts';
import { type Bundle, explorerPage, textPage } from './html.ts';
import { type ExplorerPath, emptyPath } from './path.ts';
import { pathOfTrace } from './path-of-trace.ts';
import { locateHandlers, type ReadFile } from './sources.ts';

/** A finished check. */
interface CheckedSpec {
  readonly spec: Spec;
  readonly report: CheckReport;
}

/** The results of one command. */
interface WholeCheck {
  readonly checks: readonly CheckedSpec[];
  /** The number of specs and modules that have no verdict. */
  readonly uncheckedCount: number;
  /** Draws its traces as SVG. */
  diagrams(): Promise<readonly string[]>;
}

/**
 * The page opens on the spec that decides the verdict: on its counterexample, or else on its `normalRun`. If the models cannot run in a
 * browser, it has only the text and the diagrams.
 * @param text the report, as the terminal shows it
 */
export async function reportPage(
  { checks, uncheckedCount, diagrams }: WholeCheck,
  text: string,
  bundle: (modules: readonly string[]) => Promise<Bundle>,
  read: ReadFile,
): Promise<string> {
  const staticPage = async (title: string, ...paragraphs: readonly string[]) =>
    textPage((await bundle([])).style, title, paragraphs.join('\n\n'), await diagrams());
  const [worst] = checks.toSorted(bySeverity);
  if (worst === undefined) return staticPage(NOT_CHECKED, text);
  const { spec, report } = worst;
  const specs = [...new Set(checks.map((check) => check.spec))];
  const { verdict, headline } = overallVerdict(worst, specs.length > 1, uncheckedCount);
  try {
    const live = specs.find(({ model }) => model.isLive);
    if (live)
      throw new ModelError(`The code of ${live.name} is re-executed, and stores no states.`);
    const found = await runInMacrotask(() => checks.flatMap(pathsOf));
    const pathTo = (property: string | undefined) =>
      found.find((path) => path.spec === spec.name && path.shows === property);
    const counterexample = pathTo(failureToShow(report)?.name);
    const initial = emptyPath({ ...report.result, scope: undefined });
    return explorerPage(await bundle(modulesOf(specs)), {
      start: counterexample ?? pathTo(spec.normalRun) ?? initial,
      found,
      sources: await runInMacrotask(() => locateHandlers(specs, read)),
      report: { verdict, headline, text, isOpen: verdict !== 'holds' && !counterexample },
    });
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    const reason = `This page has no explorer. ${redactText(error.message)}`;
    return staticPage(spec.name, `Report: ${headline}`, reason, text);
  }
}

const NOT_CHECKED = 'NOT CHECKED';

const VERDICTS_WORST_FIRST = ['violated', 'untested', 'inconclusive', 'holds'];

/** Orders checks by their verdicts, and then by their numbers of warnings. */
function bySeverity({ report: a }: CheckedSpec, { report: b }: CheckedSpec): number {
  const rank = (report: CheckReport) => VERDICTS_WORST_FIRST.indexOf(verdictOf(report));
  return rank(a) - rank(b) || warningsOf(b.result).length - warningsOf(a.result).length;
}

/** As for the exit code, only a violation counts for more than a spec that could not be checked. */
function overallVerdict(
  { spec, report }: CheckedSpec,
  isOneOfSeveral: boolean,
  uncheckedCount: number,
) {
  const verdict = verdictOf(report);
  const unchecked = uncheckedCount === 0 ? [] : [`${uncheckedCount} not checked`];
  if (uncheckedCount > 0 && verdict !== 'violated')
    return {
      verdict: 'not checked',
      headline: `${NOT_CHECKED}, ${pluralise(uncheckedCount, 'spec')} without a verdict`,
    };
  const remarks = [...warningCountText(report), ...headlineRemarks(report)];
  const isNamed = isOneOfSeveral && (verdict !== 'holds' || remarks.length > 0);
  const headline = [VERDICT_LABELS[verdict], ...remarks, ...unchecked].join(', ');
  return { verdict, headline: isNamed ? `${headline} (${spec.name})` : headline };
}

/** The files that export some specs. */
export const modulesOf = (specs: readonly Spec[]): readonly string[] => [
  ...new Set(specs.flatMap(({ file }) => file ?? [])),
];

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
