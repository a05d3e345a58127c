/** Lets the text of a recorded history name the steps of a trace. Their numbers are known only once the log has been folded. */

import { addTo } from '../../../language/collections.ts';
import type { HistoryCitations, WordingOfCalls } from '../../runtime/runtime.ts';

export class Citations implements HistoryCitations {
  /** The lines of the log at which the cited calls begin and end. A trace shows them all. */
  readonly lines = new Set<number>();
  readonly #linesOfCalls = new Map<object, number[]>();
  readonly #wordings = new Map<string, (stepAt: (line: number) => number) => string>();
  readonly #log: readonly unknown[];

  constructor(log: readonly unknown[]) {
    this.#log = log;
  }

  note(call: object): void {
    addTo(this.#linesOfCalls, call, this.#log.length - 1);
  }

  cite(text: string, calls: readonly object[], wording: WordingOfCalls): void {
    const spans = calls.map((call) => this.#linesOfCalls.get(call) ?? []);
    if (spans.some(({ length }) => length === 0)) return;
    for (const line of spans.flat()) this.lines.add(line);
    this.#wordings.set(text, (stepAt) => wording(spans.map((span) => stepsText(span.map(stepAt)))));
  }

  /** @param stepAt returns 0 for a line of the set-up */
  reword(reason: string, stepAt: (line: number) => number): string {
    let result = reason;
    for (const [text, wording] of this.#wordings)
      result = result.replace(text, () => wording(stepAt));
    return result;
  }
}

export const stepsText = ([from, to]: readonly number[]): string =>
  from === to ? `step ${from}` : `steps ${from}–${to}`;
