/** Builds and measures the rows of a sequence diagram, one for each step, so that the layout can position them. */

import type { DisplayStep } from '../../search/trace/display-steps.ts';
import { abstractLook, CHANGE, READ, SHARED, stepLook, TITLE } from './chart-style.ts';
import { type Flight, type Side, sideIn, sideOut } from './flight.ts';
import { type BoxLook, INSET, outerHeight } from './picture.ts';
import { type ArrowText, arrowText, stepText } from './step-text.ts';
import { heightOf, type Paragraph, paragraph, widthOfAll } from './text.ts';

/** One step: its boxes, its arrows and its height. */
export interface Row {
  readonly scene: DisplayStep;
  readonly lane: number;
  /** None for a loss, a duplication or an idle step. */
  readonly cells: readonly Cell[];
  readonly arrival: Arrival | undefined;
  /** The distance from the top to the arrow of the arrival. */
  readonly port: number;
  /** The arrows that leave its box, with their distance from the top. */
  readonly departures: readonly { readonly flight: Flight; readonly offset: number }[];
  readonly height: number;
}

/** A box in one lane: the step itself, its accesses to shared fields, or the matching step of the abstract system. */
export interface Cell {
  readonly name: 'step' | 'shared' | 'abstract';
  readonly lane: number;
  readonly text: readonly Paragraph[];
  readonly look: BoxLook;
}

/** The arrow of the message that a step receives, with its label and side. */
export interface Arrival {
  readonly flight: Flight;
  readonly text: ArrowText;
  readonly width: number;
  readonly side: Side;
}

/** The minimum distance from the top of a row to an arrow, which puts it beside the first line of the box. */
const PORT = 16;

/** Space between two arrows that leave a box. */
const APART = 9;

/** The maximum widths of the labels in boxes and beside arrows. */
export interface Widths {
  readonly box: number;
  readonly arrow: number;
}

/** The data that all rows share. */
interface Chart {
  /** The number of lanes without that of an abstract system, which is the last. */
  readonly lanes: number;
  readonly flights: readonly Flight[];
  readonly widths: Widths;
  readonly colourOf: (kind: string) => string;
}

export function rowOf(
  scene: DisplayStep,
  lane: number,
  { lanes, flights, widths, colourOf }: Chart,
): Row {
  const { number } = scene;
  const incoming = flights.find(({ toStep }) => toStep === number);
  const arrival = incoming && arrivalOf(incoming, scene, widths.arrow, colourOf);
  const port = Math.max(PORT, 4 + heightOf(arrival?.text.above ?? []));
  const departures = departuresOf(
    flights.filter(({ fromStep, fromMark }) => fromStep === number && !fromMark),
    port,
    arrival,
  );
  const cells = cellsOf(scene, lane, lanes, widths.box);
  const height = Math.max(
    0,
    ...cells.map(({ text }) => outerHeight(text)),
    arrival === undefined ? 0 : belowArrival(port, arrival),
    ...departures.map(({ offset }) => offset + APART),
  );
  return { scene, lane, cells, arrival, port, departures, height };
}

function cellsOf(scene: DisplayStep, lane: number, last: number, width: number): readonly Cell[] {
  const { transition, isIdle, shared, reads, abstract } = scene;
  const isMark = transition.kind === 'loss' || transition.kind === 'duplication';
  const changes = (lines: readonly string[]) => lines.map((line) => paragraph(line, CHANGE, width));
  const cells: Cell[] = [];
  if (!isMark && !isIdle)
    cells.push({ name: 'step', lane, text: stepText(scene, width), look: stepLook(transition) });
  if (shared.length > 0)
    cells.push({ name: 'shared', lane: 0, text: changes(shared), look: SHARED });
  else if (reads !== undefined)
    cells.push({ name: 'shared', lane: 0, text: changes([`read ${reads}`]), look: READ });
  if (abstract !== undefined && abstract.kind !== 'stutters') {
    const text = [paragraph(abstract.title, TITLE, width), ...changes(abstract.changes)];
    cells.push({ name: 'abstract', lane: last, text, look: abstractLook(abstract.kind) });
  }
  return cells;
}

function arrivalOf(
  flight: Flight,
  scene: DisplayStep,
  width: number,
  colourOf: (kind: string) => string,
): Arrival {
  const text = arrowText(flight, scene, colourOf(flight.journey.message.kind), width);
  return { flight, text, width: widthOfAll([...text.above, ...text.below]), side: sideIn(flight) };
}

/** The distance from the top of the row to the end of an arrival's text. */
const belowArrival = (port: number, { text }: Arrival): number =>
  port + heightOf(text.below) + INSET;

/** Arrows to far lanes leave above those to near ones, and all leave below an arrival on their side. */
function departuresOf(
  flights: readonly Flight[],
  port: number,
  arrival: Arrival | undefined,
): Row['departures'] {
  const far = ({ fromLane, toLane }: Flight) => Math.abs(toLane - fromLane);
  return (['left', 'right'] as const).flatMap((side) => {
    const first = arrival?.side === side ? belowArrival(port, arrival) + 2 : PORT;
    return flights
      .filter((flight) => sideOut(flight) === side)
      .toSorted((a, b) => far(b) - far(a) || b.toStep - a.toStep)
      .map((flight, index) => ({ flight, offset: first + index * APART }));
  });
}
