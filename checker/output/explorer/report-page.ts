/** Builds the report of `--format html`: the explorer, preloaded with the counterexamples and witnesses of a check. */

import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { runInMacrotask } from '../../search/engine/limits/macrotask.ts';
import type { ReadFile } from '../render/formats/source-locator.ts';
import type { CheckError } from '../report/check-error.ts';
import { type CheckReport, failureToShow } from '../report/outcome.ts';
import { headlineRemarks, VERDICT_LABELS, verdictOf, warningCountText } from '../report/verdict.ts';
import { type Bundle, pageOf, textPage } from './html.ts';
import { sourcesOf } from './sources.ts';
import { beginningOf, type Walk } from './walk.ts';
import { walkOfTrace } from './walk-of-trace.ts';

/** A finished check. */
interface Checked {
  readonly spec: Spec;
  readonly answer: CheckReport;
}

/**
 * The page first shows the counterexample, or else the spec's `normalRun`.
 * @param errors the specs that could not be checked
 * @param text the report, as the terminal shows it
 */
export async function reportPage(
  checks: readonly Checked[],
  faults: readonly CheckError[],
  text: string,
  bundle: (modules: readonly string[]) => Promise<Bundle>,
  read: ReadFile,
): Promise<string> {
  const [first] = checks;
  if (first === undefined) return textPage(faults.map((fault) => fault.spec).join(', '), text);
  const { spec, answer } = first;
  const { result } = answer;
  const found = await runInMacrotask(() => checks.flatMap(walksOf));
  const walkTo = (property: string | undefined) => found.find(({ shows }) => shows === property);
  const left = faults.length === 0 ? [] : [`${faults.length} not checked`];
  const nothing = beginningOf({ ...result, scope: undefined });
  const specs = checks.map((one) => one.spec);
  return pageOf(await bundle(modulesOf(specs)), {
    start: walkTo(failureToShow(answer)?.name) ?? walkTo(spec.normalRun) ?? nothing,
    found,
    sources: await runInMacrotask(() => sourcesOf(specs, read)),
    report: {
      headline: [
        VERDICT_LABELS[verdictOf(answer)],
        ...warningCountText(answer),
        ...headlineRemarks(answer),
        ...left,
      ].join(', '),
      text,
    },
  });
}

/** The files that export some specs. */
export const modulesOf = (specs: readonly Spec[]): readonly string[] => [
  ...new Set(specs.flatMap(({ file }) => file ?? [])),
];

/** The walks to all violations and witnesses of a check. */
const walksOf = ({ spec, answer }: Checked): readonly Walk[] =>
  answer.result.properties.flatMap((property) => {
    const trace = answer.traceOf(property);
    if (trace === undefined) return [];
    const { result } = answer;
    const configuration = configure(spec, { ...result, scope: property.scope ?? result.scope });
    return walkOfTrace(configuration, trace) ?? [];
  });
