/** Writes the files that `--output` and `--report` request: reports for CI, traces for other tools, state graphs and the HTML page. */

import type { Configuration } from '../../language/spec/configuration.ts';
import { MAX_SUMMARY_BYTES, toAnnotations, toSummary } from '../../output/ci/github.ts';
import { toJUnit } from '../../output/ci/junit.ts';
import { toSarif } from '../../output/ci/sarif.ts';
import { mapPaths, type Suite } from '../../output/ci/suite.ts';
import { referenceStateGraph } from '../../output/display/state-graph.ts';
import { traceToItf } from '../../output/render/formats/itf.ts';
import { toLcov } from '../../output/render/formats/lcov.ts';
import { traceToMermaid } from '../../output/render/formats/mermaid.ts';
import { traceToShiViz } from '../../output/render/formats/shiviz.ts';
import { dotToSvg } from '../../output/render/graphviz-svg.ts';
import { stateGraphToDot } from '../../output/render/state-graph-dot.ts';
import { savedFileLines } from '../../output/report/terminal.ts';
import { coloursFor } from '../../output/text/colours.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { imageFormatOf, renderImage } from '../io/installed-graphviz.ts';
import type { Io } from '../io/io.ts';
import { saveFiles, traceToSvg } from '../result-files/counterexample-files.ts';
import { type Format, type OutputFile, STDOUT_PATH } from './option-values.ts';

/** The results of a command, for all output formats. */
interface CommandResults {
  /** The report of standard output in a format, without colours. */
  report(format: Format): string;
  /** The counterexamples and witnesses that are shown. */
  readonly traces: readonly Trace[];
  /** The page of `--report`. */
  page?(): Promise<string>;
  /** The checks as test suites, for the CI formats. */
  suites(): readonly Suite[];
  /** The results whose branch coverage is reported. */
  readonly results: readonly CheckResult[];
  /** The configuration of each scope; after a violation, that of its scope. */
  readonly configurations: readonly Configuration[];
}

type Renderer = (results: CommandResults, maxBytes?: number) => string | Promise<string>;

const RENDERERS: Readonly<Record<OutputFile['format'], Renderer>> = {
  text: ({ report }) => report('text'),
  json: ({ report }) => report('json'),
  svg: ({ traces }) => traceToSvg(onlyTrace(traces)),
  dot: async ({ traces }) =>
    (await import('../../output/render/formats/dot.ts')).traceToDot(onlyTrace(traces)),
  itf: ({ traces }) => traceToItf(onlyTrace(traces)),
  mermaid: ({ traces }) => traceToMermaid(onlyTrace(traces)),
  shiviz: ({ traces }) => traceToShiViz(onlyTrace(traces)),
  graph: ({ configurations }) =>
    stateGraphToDot(referenceStateGraph(onlyConfiguration(configurations))),
  junit: ({ suites }) => toJUnit(suites()),
  sarif: ({ suites }) => toSarif(suites()),
  github: ({ suites }) => toAnnotations(suites()),
  lcov: ({ results }) => toLcov(results),
  html: ({ page }) => page?.() ?? '',
  summary: ({ suites }, maxBytes) => toSummary(suites(), maxBytes),
};

function onlyConfiguration([configuration, second]: readonly Configuration[]): Configuration {
  if (configuration === undefined) throw new Error('nothing was searched');
  if (second !== undefined)
    throw new Error('several scopes were searched; choose one with --scope');
  return configuration;
}

function onlyTrace([trace, second]: readonly Trace[]): Trace {
  if (trace === undefined) throw new Error('there is no counterexample');
  if (second !== undefined) throw new Error('there are several counterexamples');
  return trace;
}

/** Writes the output files and lists them. If one fails, the list says why, and the others are still written. */
export async function writeOutputs(
  { outputs, format }: { readonly outputs: readonly OutputFile[]; readonly format: Format },
  results: CommandResults,
  { out, err, files, graphviz }: Io,
): Promise<void> {
  // GitHub reads paths from the root of the repository.
  const suites = () => mapPaths(results.suites(), files.inRepository);
  const outputFiles = outputs.map(({ format, path }) => ({
    path,
    text: async () => {
      const maxBytes = MAX_SUMMARY_BYTES - files.sizeOf(path);
      const text = await RENDERERS[format]({ ...results, suites }, maxBytes);
      const isDot = format === 'dot' || format === 'graph';
      const image = imageFormatOf(path);
      if (image === undefined || image === format) return text;
      if (isDot) return image === 'svg' ? dotToSvg(text, graphviz) : renderImage(text, image);
      throw new Error(`${format} is a text format; for an image, use --output dot=${path}`);
    },
  }));
  const hasCommands = outputs.some(
    (output) => output.format === 'github' && output.path === STDOUT_PATH,
  );
  // The commands of a GitHub job share one summary file, so it is appended to.
  const summaries = outputs.flatMap(({ format, path }) => (format === 'summary' ? path : []));
  const write = (path: string, text: string | Uint8Array) => {
    if (typeof text !== 'string') files.write(path, text);
    else if (path === STDOUT_PATH) out.write(text, hasCommands);
    else if (summaries.includes(path)) files.append(path, text);
    else files.write(path, text);
  };
  const saved = await saveFiles(outputFiles, { ...files, write });
  const listed = saved.filter(({ path, failure }) => path !== STDOUT_PATH || failure !== undefined);
  const stream = format === 'json' ? err : out;
  if (listed.length > 0) stream.write(savedFileLines(listed, coloursFor(stream)));
}
