import { type Box, type Diagram, INSET, PADDING, type Point, type Polyline } from './diagram.ts';
import { heightOf, type Paragraph, type TextStyle } from './text.ts';

/**
 * Serialises a laid-out diagram for the `.dot` file of a counterexample. It uses the engine neato, with all nodes pinned. Lines are edges
 * between nodes of size 0. Each paragraph of a box is a node, since a Graphviz built without an XML parser cannot mix styles in a label.
 */
export function diagramToDot({ boxes, lines }: Diagram): string {
  return [
    'digraph trace {',
    '  graph [layout=neato, inputscale=72, splines=line, outputorder=edgesfirst, bgcolor=white, pad=0.3];',
    '  node [shape=box, fixedsize=shape, margin=0, fontname="Helvetica", width=0, height=0, label=""];',
    '  edge [arrowsize=0.8, headclip=false, tailclip=false];',
    '',
    ...lines.flatMap(lineText),
    '',
    ...boxes.flatMap(boxText),
    '}',
    '',
  ].join('\n');
}

function lineText({ name, points, colour, style, thickness, arrow }: Polyline): readonly string[] {
  const names = points.map((_, index) => `${name}_${index}`);
  const ends = points.map((point, index) => `  ${names[index]} [${position(point)}, style=invis];`);
  const attributes = `color=${quote(colour)}, style=${style}, penwidth=${formatNumber(thickness)}`;
  const segments = names.slice(1).map((end, index) => {
    const head = arrow && index === names.length - 2 ? '' : ', arrowhead=none';
    return `  ${names[index]} -> ${end} [${attributes}${head}];`;
  });
  return [...ends, ...segments];
}

function boxText({ name, centre, width, height, text, align, style }: Box): readonly string[] {
  const shape =
    style === undefined
      ? []
      : [
          `  ${name} [${position(centre)}, ${size(width, height)}, style=${quote(`filled,rounded${style.dashed ? ',dashed' : ''}`)}, fillcolor=${quote(style.fill)}, color=${quote(style.border)}, penwidth=${formatNumber(style.thickness ?? 1)}];`,
        ];
  const slack = height - heightOf(text);
  let top = centre.y - height / 2 + (align === 'left' ? Math.min(slack, 2 * INSET) : slack) / 2;
  const labels = text.map((paragraph, index) => {
    const textHeight = heightOf([paragraph]);
    const middle = { x: centre.x, y: top + textHeight / 2 };
    top += textHeight;
    const label = labelOf(paragraph, align);
    const extent = size(width - 2 * PADDING, textHeight);
    return `  ${name}_text_${index} [${position(middle)}, ${extent}, shape=none, ${font(paragraph.style)},\n    label=${label}];`;
  });
  return [...shape, ...labels];
}

const labelOf = ({ lines }: Paragraph, align: Box['align']): string =>
  `"${lines.map((line) => `${escapeDot(line)}${align === 'left' ? '\\l' : '\\n'}`).join('')}"`;

const font = ({ size, colour, bold }: TextStyle): string =>
  `fontname="Helvetica${bold ? '-Bold' : ''}", fontsize=${formatNumber(size)}, fontcolor=${quote(colour)}`;

const size = (width: number, height: number): string =>
  `width=${formatNumber(width / 72)}, height=${formatNumber(height / 72)}`;

/** In Graphviz y grows upward. */
const position = ({ x, y }: Point): string => `pos="${formatNumber(x)},${formatNumber(-y)}!"`;

const formatNumber = (value: number): string => String(Math.round(value * 1000) / 1000 + 0);

const quote = (text: string): string => `"${escapeDot(text)}"`;

/** Graphviz interprets backslashes and character entities in labels. */
export const escapeDot = (text: string): string =>
  text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('&', '&amp;');
