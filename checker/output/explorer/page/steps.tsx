import type { JSX } from 'preact';
import { stepTo } from '../walk.ts';
import type { Navigation } from './pane-props.ts';

/** The explorer's step counter, with buttons that move the current step (`taken`) along the path that the user has chosen (`walk`). */
export function Steps({ walk, go }: Navigation): JSX.Element {
  const { taken, choices } = walk;
  const jump = (symbol: string, title: string, to: number) => (
    <button
      type="button"
      title={title}
      aria-label={title}
      disabled={stepTo(walk, to).taken === taken}
      onClick={() => go(stepTo(walk, to))}
    >
      {symbol}
    </button>
  );
  return (
    <nav aria-label="Steps">
      {jump('«', 'To the start (Home)', 0)}
      {jump('‹', 'Back (←)', taken - 1)}
      <output>
        step {taken} of {choices.length}
      </output>
      {jump('›', 'Forward (→)', taken + 1)}
      {jump('»', 'To the end (End)', choices.length)}
    </nav>
  );
}
