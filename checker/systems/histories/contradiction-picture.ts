import { escapeInvisible } from '../../language/values/escape.ts';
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
import { paragraph, type TextStyle, widthOf } from '../../output/render/text.ts';
import { clip } from '../../output/report/layout.ts';
import { formatCall, formatCompletedCall } from '../../search/linearizability/format-call.ts';
import type { RecordedCall } from './called-object.ts';
import { during } from './contradictions.ts';
import { endOf } from './timeline.ts';

const LANE = 30;
const TOP = 42;
const HEADING: TextStyle = { ...UNLINEARIZABLE, size: 13 };

const LONGEST = 60;

/**
 * Draws a non-linearizable history as an SVG diagram, with one lane per client and time to the right. The contradicting calls are coloured
 * bars, and concurrent calls are grey. The axis shows only the order of invocations and completions, spaced to fit the labels.
 */
export function picture(
  title: string,
  contradiction: readonly RecordedCall[],
  history: readonly RecordedCall[],
): string {
  const start = Math.min(...contradiction.map(({ from }) => from));
  const end = Math.max(...contradiction.map(endOf));
  const all = history
    .filter((one) => contradiction.some((call) => during([call], [one]).length > 0))
    .toSorted((one, other) => one.from - other.from);
  const clients = [...new Set(all.map(({ client }) => client))];
  const names = Math.max(...clients.map((client) => widthOf(escapeInvisible(client), LANE_NAME)));
  const columns = columnsOf(all, start, end, names + 3 * PADDING);
  const x = (time: number) => columns.get(Math.min(Math.max(time, start), end))!;
  const bottom = TOP + clients.length * LANE;
  const bars = all.map((call, index) => {
    const isOne = contradiction.includes(call);
    // A bar extends past the edge if its call began earlier or ended later.
    const left = x(call.from) - (call.from < start ? PADDING : 0);
    const width = x(endOf(call)) + (endOf(call) > end ? PADDING : 0) - left;
    const top = TOP + clients.indexOf(call.client) * LANE + 4;
    const look = { ...callStyle(isOne ? 'misfit' : 'pending'), dashed: call.to === undefined };
    const text = [paragraph(textOf(call), isOne ? TITLE : CHANGE, Infinity)];
    return boxAt(`call_${index + 1}`, { left, top, width, height: LANE - 8 }, text, look);
  });
  const lines = [...columns.values()].map((at, index): Polyline => {
    const points = [TOP - 8, bottom + 4].map((y) => ({ x: at, y }));
    return { name: `time_${index + 1}`, points, ...GUIDE, arrow: false };
  });
  const heading = `${title.charAt(0).toUpperCase()}${title.slice(1)}`;
  return diagramToSvg({
    lines,
    boxes: [
      label(heading, 0, 0, HEADING),
      ...clients.map((client, lane) => label(client, 0, TOP + lane * LANE + 5, LANE_NAME)),
      ...[...columns].map(([time, at]) => {
        const place = { left: at - LANE / 2, top: bottom + 4, width: LANE, height: 16 };
        const text = [paragraph(String(time), SMALL, Infinity)];
        return boxAt('time', place, text, undefined, 'centre');
      }),
      ...bars,
    ],
  });
}

const label = (text: string, left: number, top: number, style: TextStyle): Box =>
  boxAt('label', { left, top, width: widthOf(text, style) + 2 * PADDING, height: 20 }, [
    paragraph(text, style, Infinity),
  ]);

/** The x coordinate of each invocation and completion, far enough apart for the labels of the bars. */
function columnsOf(
  calls: readonly RecordedCall[],
  start: number,
  end: number,
  left: number,
): ReadonlyMap<number, number> {
  const within = (time: number) => Math.min(Math.max(time, start), end);
  const times = new Set(calls.flatMap((one) => [within(one.from), within(endOf(one))]));
  const columns = new Map<number, number>();
  let next = left;
  for (const time of [...times].sort((one, other) => one - other)) {
    const room = calls
      .filter((one) => within(endOf(one)) === time && one.from < time)
      .map((one) => columns.get(within(one.from))! + widthOf(textOf(one), TITLE) + 2 * PADDING);
    const at = Math.ceil(Math.max(next, ...room));
    columns.set(time, at);
    next = at + 8 + widthOf(String(time), TITLE);
  }
  return columns;
}

const textOf = ({ call, to, answer }: RecordedCall): string =>
  clip(
    escapeInvisible(to === undefined ? `${formatCall(call)} …` : formatCompletedCall(call, answer)),
    LONGEST,
  );
