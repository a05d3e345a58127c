import type { JSX } from 'preact';
import { diagramElement } from '../html.ts';

/** A diagram as a page without scripts has it. The SVG is encoded in an address, so its text stays text. */
export const Enlargeable = ({ svg }: { readonly svg: string }): JSX.Element => (
  <div dangerouslySetInnerHTML={{ __html: diagramElement(svg) }} />
);
