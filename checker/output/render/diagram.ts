/** The boxes and lines that diagrams are made of. Drawing code produces these, and the SVG writer serialises them. */

import { heightOf, type Paragraph } from './text.ts';

/** Space between the sides of a box and its text, in pixels. */
export const PADDING = 7;

/** Space above and below the text of a box, in pixels. */
export const INSET = 6;

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The outline and the fill of a box. */
export interface BoxStyle {
  readonly fill: string;
  readonly border: string;
  readonly thickness?: number;
  readonly dashed?: boolean;
}

/** A box with text in it. Without a style, only the text is drawn. */
export interface Box {
  readonly name: string;
  readonly centre: Point;
  readonly width: number;
  readonly height: number;
  readonly text: readonly Paragraph[];
  readonly align: 'left' | 'centre';
  readonly style?: BoxStyle | undefined;
}

/** The height of a box with this text; 0 without text. */
export const outerHeight = (text: readonly Paragraph[]): number =>
  text.length === 0 ? 0 : heightOf(text) + 2 * INSET;

/** Creates a box from its upper left corner and its size. */
export const boxAt = (
  name: string,
  { left, top, width, height }: Record<'left' | 'top' | 'width' | 'height', number>,
  text: readonly Paragraph[],
  style?: BoxStyle,
  align: Box['align'] = 'left',
): Box => ({
  name,
  centre: { x: left + width / 2, y: top + height / 2 },
  width,
  height,
  align,
  text,
  style,
});

/** A polyline, optionally with an arrowhead at its end. */
export interface Polyline {
  readonly name: string;
  readonly points: readonly Point[];
  readonly colour: string;
  readonly style: 'solid' | 'dashed' | 'dotted';
  readonly thickness: number;
  readonly arrow: boolean;
}

/** A drawing of boxes over lines. The unit is a point; the origin is the upper left corner, and y grows downward. */
export interface Diagram {
  readonly boxes: readonly Box[];
  readonly lines: readonly Polyline[];
}

/** A longer trace gets no diagram. Nobody could read it, and it would take longer to draw than the search took. */
export const MAX_DRAWN_STEPS = 5000;
