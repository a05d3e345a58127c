import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { MAX_DRAWN_STEPS } from '../../render/diagram.ts';
import { diagramToSvg } from '../../render/diagram-svg.ts';
import { traceToDiagram } from '../../render/trace-diagram.ts';
import { traceToText } from '../../render/trace-text.ts';
import type { PageData } from '../page-data.ts';
import type { Comparison } from './comparison.ts';
import { Enlargeable } from './enlargeable.tsx';
import type { Navigation } from './pane-props.ts';
import { useSearch } from './search.ts';

type Props = Comparison & Navigation & { readonly data: PageData };

/** Replaces the explorer's panes if the browser's run differs from that of Node.js. It shows the trace of Node.js, and runs no model. */
export function RecordedTrace(props: Props): JSX.Element {
  const { trace, properties } = props.recording;
  const { status, known, canFind, find } = useSearch(props.data, props);
  const { length } = trace.steps;
  const diagram = useMemo(
    () => length > 0 && length <= MAX_DRAWN_STEPS && diagramToSvg(traceToDiagram(trace)),
    [trace],
  );
  const start = props.departure ? `step ${props.departure}` : 'the initial state';
  return (
    <div class="document">
      <p class="message changed">
        The browser's run of this model differs from the run in Node.js, beginning with {start}, so
        you cannot step through it here. The usual cause is code that uses Buffer, process or an
        environment variable. This is the trace from Node.js.
      </p>
      <nav class="milestones" aria-label="Traces">
        {[...new Set([...known, ...properties.filter(canFind)])].map((name) => (
          <button key={name} type="button" onClick={() => find(name)}>
            {name}
          </button>
        ))}
      </nav>
      {status && <p class="message changed">{status}</p>}
      <pre class="report">{traceToText(trace)}</pre>
      {diagram && <Enlargeable svg={diagram} />}
    </div>
  );
}
