import type { JSX } from 'preact';
import { stepTo } from '../walk.ts';
import type { Navigation } from './pane-props.ts';

/** The explorer's step counter, with buttons that move the current step (`taken`) along the path that the user has chosen (`walk`). */
export function Steps({ walk, navigate: go }: Navigation): JSX.Element {
  const { taken, choices } = walk;
  const stepButton = (symbol: string, title: string, to: number) => (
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
      {stepButton('«', 'To the start (Home)', 0)}
      {stepButton('‹', 'Back (←)', taken - 1)}
      <output>
        step {taken} of {choices.length}
      </output>
      {stepButton('›', 'Forward (→)', taken + 1)}
      {stepButton('»', 'To the end (End)', choices.length)}
    </nav>
  );
}
