/** The explorer's main pane: a zoomable message sequence chart of the user's path. A click on a step makes it the current one. */

import type { JSX } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Box, Diagram } from '../../render/diagram.ts';
import { svgElements } from '../../render/diagram-svg.ts';
import { drawSequenceDiagram } from '../../render/sequence-diagram.ts';
import { heightOf } from '../../render/text.ts';
import { stepTo } from '../path.ts';
import type { PaneProps } from './pane-props.ts';
import { useSession } from './session.ts';
import { LastStep } from './source.tsx';

/** The widths of labels, in order of preference. Narrower labels wrap more often, but let more lanes fit in the window. */
const WIDTHS = [
  { box: 165, arrow: 90 },
  { box: 140, arrow: 78 },
  { box: 112, arrow: 76 },
];

/** Space around the drawing, for the arrow of a cycle. */
const MARGIN = 30;

/** The height of the band with the names of the lanes. */
const NAME_HEIGHT = 25;

/** The part of the drawing that shows one step. */
interface Row {
  readonly number: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Steps that were undone are drawn pale. */
export function Chart(props: PaneProps): JSX.Element {
  const { trace, path, navigate } = props;
  const { taken: currentStep } = path;
  const { drawing, names, states, body, header, rows } = useMemo(() => {
    let drawing = drawSequenceDiagram(trace, 0, WIDTHS[0]);
    for (const widths of WIDTHS.slice(1))
      if (drawing.right + 2 * MARGIN > innerWidth) drawing = drawSequenceDiagram(trace, 0, widths);
    return { drawing, ...splitHeaders(drawing), rows: rowsOf(drawing) };
  }, [trace]);
  const currentRef = useRef<SVGRectElement>(null);
  const [zoom, setZoom] = useSession('zoom');
  const isMounted = useRef(false);
  useEffect(() => {
    // What follows the last step, such as the end of a cycle, belongs to the verdict.
    if (currentStep === trace.steps.length)
      document.querySelector('.chart .steps')?.scrollIntoView({ block: 'end' });
    // The initial state has no row.
    else if (currentStep === 0) document.querySelector('.chart')?.scrollTo({ top: 0 });
    currentRef.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    // On a narrow screen this also scrolls the page, which opens with the violation at its top.
    if (!isMounted.current) scrollTo(0, 0);
    isMounted.current = true;
  }, [trace, currentStep, zoom]);
  const last = rows.find(({ number }) => number === currentStep);
  const from = last?.bottom ?? header;
  const [width, height] = [drawing.right + 2 * MARGIN, drawing.bottom + 16];
  // The style sheet scales the chart, and places the other panes, by these measures.
  const measures = {
    '--width': `${width}px`,
    '--ratio': width / height,
    '--zoom': zoom,
    '--processes': trace.processes.length,
  };
  const zoomBy = (factor: number) => () =>
    setZoom((factor * document.querySelector('.chart .steps')!.clientWidth) / width);
  const viewBox = (top: number, bottom: number) => `${-MARGIN} ${top} ${width} ${bottom - top}`;
  const toggleFit = () => setZoom(zoom === 'fit' ? 'legible' : 'fit');
  return (
    <>
      <nav class="toolbar">
        <LastStep {...props} />
        <input type="button" title="Zoom out" value="−" onClick={zoomBy(0.8)} />
        <input type="button" title="Zoom in" value="+" onClick={zoomBy(1.25)} />
        <input type="button" aria-pressed={zoom === 'fit'} value="Fit" onClick={toggleFit} />
      </nav>
      <div class="chart" tabIndex={-1} data-zoom={zoom} style={measures}>
        <svg class="names" role="img" aria-label="names" viewBox={viewBox(-2, NAME_HEIGHT)}>
          {names}
        </svg>
        <svg role="img" aria-label="initial state" viewBox={viewBox(NAME_HEIGHT, header)}>
          {states}
        </svg>
        <svg class="steps" role="img" aria-label="steps" viewBox={viewBox(header, height - 8)}>
          {body}
          {currentStep < trace.steps.length && (
            <rect class="later" x={-MARGIN} y={from + 5} width="100%" height={drawing.bottom} />
          )}
          {last && (
            <rect
              ref={currentRef}
              class="current"
              x={last.left - 5}
              y={last.top - 5}
              width={last.right - last.left + 10}
              height={last.bottom - last.top + 10}
            />
          )}
          {rows.map(({ number, top, bottom }) => (
            // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard has the arrow keys instead.
            <rect
              key={number}
              class="row"
              x={-MARGIN + 2}
              y={top - 5}
              width={width - 4}
              height={bottom - top + 10}
              onClick={() => navigate(stepTo(path, number))}
            />
          ))}
        </svg>
      </div>
    </>
  );
}

/** Renders part of the diagram. The SVG writer escapes all its text. */
const svgGroup = (boxes: readonly Box[], lines: Diagram['lines'] = []): JSX.Element => (
  <g dangerouslySetInnerHTML={{ __html: svgElements({ boxes, lines }) }} />
);

/** Splits a diagram into the names of the lanes, which stay in view while the user scrolls, their initial states, and the steps. */
function splitHeaders({ boxes, lines }: Diagram) {
  const isHeader = ({ name }: Box) => /^(lane|calls)_\d+$/.test(name);
  const headers = boxes.filter(isHeader);
  const steps = boxes.filter((box) => !isHeader(box));
  const names = headers.map(({ text, ...box }) => {
    const centre = { ...box.centre, y: NAME_HEIGHT / 2 - 1 };
    return { ...box, centre, height: NAME_HEIGHT - 2, text: text.slice(0, 1) };
  });
  const states = headers.map(({ text: [, ...text], style, ...box }) => {
    const centre = { ...box.centre, y: NAME_HEIGHT + heightOf(text) / 2 };
    return { ...box, centre, text };
  });
  const header = Math.max(...headers.map(({ height }) => height));
  return { header, names: svgGroup(names), states: svgGroup(states), body: svgGroup(steps, lines) };
}

/** The rows of the steps, from the boxes that are named after them. */
function rowsOf({ boxes }: Diagram): readonly Row[] {
  const rows = new Map<number, Row>();
  for (const { name, centre, width, height } of boxes) {
    const [, digits] = /^(?:step|shared|above|below|mark)_(\d+)$/.exec(name) ?? [];
    if (digits === undefined) continue;
    const number = Number(digits);
    const [left, right] = [centre.x - width / 2, centre.x + width / 2];
    const [top, bottom] = [centre.y - height / 2, centre.y + height / 2];
    const bounds = rows.get(number) ?? { left, right, top, bottom };
    rows.set(number, {
      number,
      left: Math.min(left, bounds.left),
      right: Math.max(right, bounds.right),
      top: Math.min(top, bounds.top),
      bottom: Math.max(bottom, bounds.bottom),
    });
  }
  return [...rows.values()];
}
