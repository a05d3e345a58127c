/** The root component of the interactive explorer, in which the user steps through a model in the browser. It lays out the panes. */

import type { ComponentType, JSX } from 'preact';
import { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { ignoringErrors, thrownMessage } from '../../../language/errors.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { markNeedlessFaults } from '../../../search/trace/needless-faults.ts';
import { reasonSummary } from '../../../search/trace/trace.ts';
import { displayStepsOf } from '../../display/display-steps.ts';
import { describeEnding, describeFairness } from '../../display/phrases.ts';
import { describeFrames, shownFrames } from '../../display/storyboard-notes.ts';
import { blockedToText } from '../../render/blocked-text.ts';
import { describeVariant, numberingNote, verdictLine } from '../../render/heading.ts';
import { frameHeading } from '../../render/storyboard-frames.ts';
import type { PageData, SpecResult } from '../page-data.ts';
import { type ExplorerPath, emptyPath, stepTo } from '../path.ts';
import { pathKey } from '../recording.ts';
import type { PathReplayer, ReplayedPath } from '../replayed-path.ts';
import { describeLostVerdict, traceOfPath } from '../trace-of-path.ts';
import { cutBeforeException } from '../unconfirmed-exception.ts';
import { usePathInUrl } from './address.ts';
import { Chart } from './chart.tsx';
import { Choices } from './choices.tsx';
import { type Comparison, useComparison } from './comparison.ts';
import { useKeys } from './keyboard.ts';
import { useLiveReload, WAITING } from './live-reload.ts';
import { ModelChoice } from './model-choice.tsx';
import type { Navigation, PaneProps } from './pane-props.ts';
import { Properties } from './properties.tsx';
import { RecordedTrace } from './recorded-trace.tsx';
import { SaveTrace } from './save-trace.tsx';
import { useSearch } from './search.ts';
import { session } from './session.ts';
import { SpecSection } from './spec-section.tsx';
import { InFlight, States } from './states.tsx';
import { Steps } from './steps.tsx';
import { Watches } from './watches.tsx';

interface Props {
  readonly replayer: PathReplayer;
  readonly specs: readonly Spec[];
  readonly data: PageData;
}

export function Explorer({ replayer, specs, data }: Props): JSX.Element {
  const address = usePathInUrl(replayer, data.start);
  const results = data.report?.specs ?? [];
  const [isReportOpen, setReportOpen] = useState(false);
  const [exploredSpec, setExploredSpec] = useState<string>();
  // The browser's Back button can change the spec too.
  useLayoutEffect(() => setReportOpen(false), [address.path.spec]);
  // The page must survive an exception in the model, so that it can reload when the user fixes it.
  const [error, retry] = useErrorBoundary();
  const navigate = (next: ExplorerPath) => {
    setReportOpen(false);
    setExploredSpec(next.spec);
    retry();
    address.setPath(next);
  };
  const openSpec = (spec: string) => {
    navigate(results.find(({ start }) => start.spec === spec)?.start ?? emptyPath({ spec }));
    setExploredSpec(undefined);
  };
  const reloadStatus = useLiveReload(data.served);
  const isOutdated = reloadStatus !== undefined && reloadStatus !== WAITING;
  const { mismatch, path, result } = useBrowserRun(replayer, data, address, error);
  const section = sectionToShow(results, specs, path, exploredSpec);
  const replayed = typeof result === 'string' ? undefined : result;
  const content = () => {
    if (section) return <SpecSection {...section} explore={() => setExploredSpec(path.spec)} />;
    if (mismatch) return <RecordedTrace {...mismatch} {...{ path, navigate, data }} />;
    return <BrowserRun notice={address.notice} {...{ result, path, navigate, data }} />;
  };
  return (
    <>
      <header>
        <h1>{path.spec}</h1>
        <ModelChoice {...{ path, navigate, specs, results, openSpec, replayed }} />
        {data.report && (
          <button
            type="button"
            data-verdict={data.report.verdict}
            onClick={() => setReportOpen(!isReportOpen)}
          >
            Report: {data.report.headline}
          </button>
        )}
        {result && !section && <Steps path={path} navigate={navigate} />}
        {replayed && !section && !isOutdated && <SaveTrace replayed={replayed} path={path} />}
      </header>
      {isReportOpen && <pre class="report">{data.report?.text}</pre>}
      {reloadStatus && <p class={isOutdated ? 'message violated' : 'message'}>{reloadStatus}</p>}
      {!isReportOpen && !isOutdated && content()}
    </>
  );
}

/**
 * Replays the path of the URL, as far as the browser's run can be trusted.
 * @param error what the panes have thrown, if anything
 */
function useBrowserRun(
  replayer: PathReplayer,
  data: PageData,
  { path, original }: Readonly<Record<'path' | 'original', ExplorerPath>>,
  error: unknown,
): Pick<RunProps, 'path' | 'result'> & { readonly mismatch?: Comparison | undefined } {
  const { mismatch, isPending, isRecorded, isAwaited } = useComparison(
    replayer,
    data,
    path,
    original,
  );
  if (mismatch || isPending) return { mismatch, path, result: undefined };
  const result = error ? thrownMessage(error) : replayer.replay(path);
  if (typeof result === 'string' || isRecorded) return { path, result };
  // The panes evaluate the same states, and report any error of that.
  const cut = ignoringErrors(() => cutBeforeException(result, path, data.recordings));
  if (cut === undefined) return { path, result };
  return isAwaited ? { path, result: undefined } : { path: cut.path, result: cut.replayed };
}

/** The text that replaces the panes: for a spec that the page cannot run, and at first for one whose verdict no trace explains. */
function sectionToShow(
  results: readonly SpecResult[],
  specs: readonly Spec[],
  path: ExplorerPath,
  exploredSpec: string | undefined,
): Pick<SpecResult, 'text' | 'fallback'> | undefined {
  const result = results.find(({ start }) => start.spec === path.spec);
  if (result?.fallback && !specs.some(({ name }) => name === path.spec)) return result;
  if (!result?.opensReport || exploredSpec === path.spec) return undefined;
  return pathKey(path) === pathKey(result.start) ? { text: result.text } : undefined;
}

interface RunProps extends Navigation {
  /** The replayed path or an error message; undefined until the path is compared with the run in Node.js. */
  readonly result: ReplayedPath | string | undefined;
  readonly notice: string | undefined;
  readonly data: PageData;
}

const BrowserRun = ({ result, notice, ...props }: RunProps): JSX.Element | null =>
  result === undefined ? null : (
    <>
      {notice && <p class="message changed">{notice}</p>}
      {typeof result === 'string' ? (
        <p class="message violated">{result}</p>
      ) : (
        <Panes {...result} {...props} />
      )}
    </>
  );

type PanesProps = Navigation & ReplayedPath & { data: PageData };

/**
 * The panes for the current step: the diagram, the state, the properties and the enabled transitions. The transitions come first while the
 * user builds a trace, and give way to the diagram once it ends in a violation or a witness.
 */
function Panes(props: PanesProps): JSX.Element {
  const { spec, nodes, problem, path, navigate, data } = props;
  const end = nodes[nodes.length - 1]!;
  const node = nodes[path.taken] ?? end;
  const { shows, loop, otherDraws } = path;
  const trace = useMemo(
    () => markNeedlessFaults(traceOfPath(end, path), spec),
    [end, shows, loop, otherDraws?.join()],
  );
  useKeys(path, node, navigate);
  useEffect(() => {
    for (const element of document.querySelectorAll('[aria-current=true]'))
      if (isScrolling(element.closest('details')!)) element.scrollIntoView({ block: 'nearest' });
  }, [node, trace]);
  const { status, ...search } = useSearch(data, props);
  const paneProps: PaneProps = { ...props, ...search, node, trace };
  const lostVerdict = useMemo(() => describeLostVerdict(props, trace, shows), [trace]);
  const isProtocol = node.configuration.model.kind !== 'system';
  const hasVerdict = trace.property.reason !== '';
  const choices = <Pane title="Possible next steps" Content={Choices} paneProps={paneProps} />;
  return (
    <div class="panes">
      {!hasVerdict && <aside class="left">{choices}</aside>}
      <div class="workspace">
        <div class="run">
          {problem && <p class="message changed">{problem}</p>}
          {status && <p class="message changed">{status}</p>}
          {lostVerdict && <p class="message changed">{lostVerdict}</p>}
          {hasVerdict && <Verdict {...paneProps} />}
          <Milestones {...paneProps} />
          <Chart {...paneProps} />
          {nodes.length === 1 && !hasVerdict && <StartHint {...paneProps} />}
        </div>
        <aside class="inspector">
          <div>
            <Pane title="State" Content={States} paneProps={paneProps} />
            {isProtocol && <Pane title="In flight" Content={InFlight} paneProps={paneProps} />}
            <Pane title="Properties" Content={Properties} paneProps={paneProps} />
            {hasVerdict && choices}
            <Pane title="Watch" Content={Watches} paneProps={paneProps} />
          </div>
        </aside>
      </div>
    </div>
  );
}

const isScrolling = (pane: Element): boolean => pane.scrollHeight > pane.clientHeight;

type FrameProps = { title: string; Content: ComponentType<PaneProps>; paneProps: PaneProps };

/** A collapsible pane. */
function Pane({ title, Content, paneProps }: FrameProps): JSX.Element {
  const onToggle = ({ newState }: ToggleEvent) => {
    session.folded[title] = newState === 'closed';
  };
  return (
    <details open={!session.folded[title]} onToggle={onToggle}>
      <summary>{title}</summary>
      <Content {...paneProps} />
    </details>
  );
}

const BROWSER_ONLY =
  'Only the browser has run these steps. To confirm them, save the trace and pass it to replay.';

/** The property that the whole trace violates or reaches. It turns grey while the user steps back, and stays, so that the chart does not move. */
function Verdict({ trace, path, data }: PaneProps): JSX.Element {
  const { property, steps } = trace;
  const kind = property.shows === 'witness' ? 'reached' : 'violated';
  const text = [reasonSummary(property.reason), describeEnding(trace) ?? []].flat().join('; ');
  const notes = [describeVariant(trace), describeFairness(trace) ?? [], numberingNote(trace) ?? []];
  if (!data.served && !data.recordings.some(({ key }) => key === pathKey(path)))
    notes.push(BROWSER_ONLY);
  return (
    <p class={`message verdict ${path.taken < steps.length ? '' : kind}`}>
      <b>{verdictLine(trace)}</b> <span>{text}</span>
      {blockedToText(trace, { width: Infinity }).trimEnd()}
      <small>{notes.flat().join(' ')}</small>
    </p>
  );
}

/** Buttons that go to the key steps of a long trace, which the spec's storyboard names. */
function Milestones({ trace, path, navigate }: PaneProps): JSX.Element {
  const steps = displayStepsOf(trace);
  return (
    <nav class="milestones" aria-label="Milestones">
      {shownFrames(trace).map((frame) => (
        <button key={frame.step} type="button" onClick={() => navigate(stepTo(path, frame.step))}>
          {frameHeading(frame, steps[frame.step - 1]!)}
        </button>
      ))}
      {Boolean(trace.frames?.length) && <small>{describeFrames(trace)}</small>}
    </nav>
  );
}

/** The hint in the initial state: choose a step, or jump to a counterexample or a witness. */
function StartHint({ node, known, canFind, find }: PaneProps): JSX.Element {
  const expected = node.evaluations
    .filter(({ kind, name }) => name === node.configuration.violates || isWitness(kind))
    .map(({ name }) => name)
    .filter(canFind);
  const properties = [...new Set([...known, ...expected])];
  return (
    <section class="start-hint" aria-label="Getting started">
      <p>
        This is the initial state. Choose the next step
        {properties.length > 0 && ', or jump to a trace for one of these'}:
      </p>
      {properties.map((name) => (
        <button key={name} type="button" onClick={() => find(name)}>
          {name}
        </button>
      ))}
    </section>
  );
}
