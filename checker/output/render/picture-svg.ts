/** Serialises a laid-out diagram as SVG, for counterexample files and the explorer, without needing Graphviz. */

import { type Box, INSET, type Line, PADDING, type Picture, type Point } from './picture.ts';
import { heightOf, LINE_HEIGHT, type Paragraph } from './text.ts';

/** Space around a diagram, in points. */
const MARGIN = 22;

/** A complete SVG document. */
export function pictureToSvg(picture: Picture): string {
  const corners = [
    ...picture.lines.flatMap(({ points }) => points),
    ...picture.boxes.flatMap(cornersOf),
  ];
  const xs = corners.map(({ x }) => x);
  const ys = corners.map(({ y }) => y);
  const [left, top] = [least(xs) - MARGIN, least(ys) - MARGIN];
  const [width, height] = [greatest(xs) + MARGIN - left, greatest(ys) + MARGIN - top].map(number);
  const area = `x="${number(left)}" y="${number(top)}" width="${width}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}pt" height="${height}pt" viewBox="${number(left)} ${number(top)} ${width} ${height}" font-family="Helvetica, Arial, sans-serif">`,
    `<rect ${area} fill="white"/>`,
    drawingOf(picture),
    '</svg>',
    '',
  ].join('\n');
}

/** The lines and boxes of a diagram, as the contents of an SVG element. */
export const drawingOf = ({ boxes, lines }: Picture): string =>
  [...lines.flatMap(strokesOf), ...boxes.flatMap(labelOf)].join('\n');

const least = (all: readonly number[]): number => all.reduce((one, other) => Math.min(one, other));
const greatest = (all: readonly number[]): number =>
  all.reduce((one, other) => Math.max(one, other));

const cornersOf = ({ centre: { x, y }, width, height }: Box): readonly Point[] => [
  { x: x - width / 2, y: y - height / 2 },
  { x: x + width / 2, y: y + height / 2 },
];

const DASHES = { solid: '', dashed: ' stroke-dasharray="5 3"', dotted: ' stroke-dasharray="1 3"' };

function strokesOf({ points, colour, style, thickness, arrow }: Line): readonly string[] {
  const path = points.map(({ x, y }) => `${number(x)},${number(y)}`).join(' ');
  const line = `<polyline points="${path}" fill="none" stroke="${colour}" stroke-width="${number(thickness)}"${DASHES[style]}/>`;
  return arrow ? [line, headOf(points, colour)] : [line];
}

/** The head of an arrow, at the end of its line. */
function headOf(points: readonly Point[], colour: string): string {
  const [from, to] = points.slice(-2) as [Point, Point];
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const place = `translate(${number(to.x)},${number(to.y)}) rotate(${number(angle)})`;
  return `<path d="M0,0 L-8,-3.2 L-8,3.2 Z" fill="${colour}" transform="${place}"/>`;
}

function labelOf(box: Box): readonly string[] {
  const { centre, width, height, text, align, look } = box;
  const [left, upper] = [centre.x - width / 2, centre.y - height / 2];
  const slack = height - heightOf(text);
  const x = align === 'left' ? left + PADDING : centre.x;
  let top = upper + (align === 'left' ? Math.min(slack, 2 * INSET) : slack) / 2;
  const texts = text.flatMap(({ lines, style }) =>
    lines.map((line) => {
      top += style.size * LINE_HEIGHT;
      // The baseline is a quarter of the size above the lower edge of a line.
      return textOf(line, style, { x, y: top - style.size / 4 }, align);
    }),
  );
  if (look === undefined) return texts;
  const place = `x="${number(left)}" y="${number(upper)}" width="${number(width)}" height="${number(height)}" rx="4"`;
  const border = `stroke="${look.border}" stroke-width="${number(look.thickness ?? 1)}"`;
  const dashes = look.dashed ? DASHES.dashed : '';
  return [`<rect ${place} fill="${look.fill}" ${border}${dashes}/>`, ...texts];
}

const textOf = (
  line: string,
  { size, colour, bold = false }: Paragraph['style'],
  { x, y }: Point,
  align: Box['align'],
): string =>
  `<text x="${number(x)}" y="${number(y)}" font-size="${number(size)}" fill="${colour}"${
    align === 'left' ? '' : ' text-anchor="middle"'
  }${bold ? ' font-weight="bold"' : ''}>${escaped(line)}</text>`;

const number = (value: number): string => String(Math.round(value * 100) / 100 + 0);

/** Escapes a line for XML. Its control characters are already escaped. */
const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
