import { formatCall, formatResult } from '../../language/linearizability/format-call.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { redactText } from '../../language/values/secrets.ts';
import {
  CHANGE,
  callStyle,
  GUIDE,
  LANE_NAME,
  SMALL,
  TITLE,
  UNLINEARIZABLE,
} from '../../output/render/chart-style.ts';
import { type Box, boxAt, PADDING, type Polyline } from '../../output/render/diagram.ts';
import { diagramToSvg } from '../../output/render/diagram-svg.ts';
import { type TextStyle, textWidth, wrapText } from '../../output/render/text.ts';
import { clip } from '../../output/text/layout.ts';
import { overlappingCalls } from './contradiction-finder.ts';
import type { RecordedCall } from './recorded-call.ts';
import { completionTime } from './timeline.ts';

const LANE = 30;
const TOP = 42;
const HEADING: TextStyle = { ...UNLINEARIZABLE, size: 13 };

const MAX_LABEL_LENGTH = 60;

/**
 * Draws a non-linearizable history as an SVG diagram, with one lane per client and time to the right. The calls whose responses
 * contradict one another are coloured bars, and concurrent calls are grey. The axis shows only the order of invocations and completions,
 * spaced to fit the labels.
 */
export function drawContradiction(
  title: string,
  contradiction: readonly RecordedCall[],
  history: readonly RecordedCall[],
): string {
  const start = Math.min(...contradiction.map(({ from }) => from));
  const end = Math.max(...contradiction.map(completionTime));
  const visibleCalls = history
    .filter((candidate) =>
      contradiction.some((call) => overlappingCalls([call], [candidate]).length > 0),
    )
    .toSorted((a, b) => a.from - b.from);
  const clients = [...new Set(visibleCalls.map(({ client }) => client))];
  const nameWidth = Math.max(
    ...clients.map((client) => textWidth(escapeInvisible(redactText(client)), LANE_NAME)),
  );
  const axis = layOutTimeAxis(visibleCalls, start, end, nameWidth + 3 * PADDING);
  const x = (time: number) => axis.get(Math.min(Math.max(time, start), end))!;
  const bottom = TOP + clients.length * LANE;
  const bars = visibleCalls.map((call, index) => {
    const isCulprit = contradiction.includes(call);
    // A bar extends past the edge if its call began earlier or ended later.
    const left = x(call.from) - (call.from < start ? PADDING : 0);
    const width = x(completionTime(call)) + (completionTime(call) > end ? PADDING : 0) - left;
    const top = TOP + clients.indexOf(call.client) * LANE + 4;
    const style = {
      ...callStyle(isCulprit ? 'unlinearizable' : 'pending'),
      dashed: call.to === undefined,
    };
    const text = [wrapText(barLabel(call), isCulprit ? TITLE : CHANGE, Infinity)];
    return boxAt(`call_${index + 1}`, { left, top, width, height: LANE - 8 }, text, style);
  });
  const lines = [...axis.values()].map((position, index): Polyline => {
    const points = [TOP - 8, bottom + 4].map((y) => ({ x: position, y }));
    return { name: `time_${index + 1}`, points, ...GUIDE, arrow: false };
  });
  const heading = `${title.charAt(0).toUpperCase()}${title.slice(1)}`;
  return diagramToSvg({
    lines,
    boxes: [
      label(heading, 0, 0, HEADING),
      ...clients.map((client, lane) =>
        label(redactText(client), 0, TOP + lane * LANE + 5, LANE_NAME),
      ),
      ...[...axis].map(([time, position]) => {
        const bounds = { left: position - LANE / 2, top: bottom + 4, width: LANE, height: 16 };
        const text = [wrapText(String(time), SMALL, Infinity)];
        return boxAt('time', bounds, text, undefined, 'centre');
      }),
      ...bars,
    ],
  });
}

const label = (text: string, left: number, top: number, style: TextStyle): Box =>
  boxAt('label', { left, top, width: textWidth(text, style) + 2 * PADDING, height: 20 }, [
    wrapText(text, style, Infinity),
  ]);

/** The x coordinate of each invocation and completion, far enough apart for the labels of the bars. */
function layOutTimeAxis(
  calls: readonly RecordedCall[],
  start: number,
  end: number,
  left: number,
): ReadonlyMap<number, number> {
  const clamp = (time: number) => Math.min(Math.max(time, start), end);
  const times = new Set(calls.flatMap((call) => [clamp(call.from), clamp(completionTime(call))]));
  const axis = new Map<number, number>();
  let next = left;
  for (const time of [...times].sort((a, b) => a - b)) {
    const minPositions = calls
      .filter((call) => clamp(completionTime(call)) === time && call.from < time)
      .map((call) => axis.get(clamp(call.from))! + textWidth(barLabel(call), TITLE) + 2 * PADDING);
    const position = Math.ceil(Math.max(next, ...minPositions));
    axis.set(time, position);
    next = position + 8 + textWidth(String(time), TITLE);
  }
  return axis;
}

const barLabel = ({ call, to, answer: response }: RecordedCall): string =>
  clip(
    escapeInvisible(
      redactText(to === undefined ? `${formatCall(call)} …` : formatResult(call, response)),
    ),
    MAX_LABEL_LENGTH,
  );
