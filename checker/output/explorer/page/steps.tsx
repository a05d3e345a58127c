import type { JSX } from 'preact';
import { stepTo } from '../path.ts';
import type { Navigation } from './pane-props.ts';

/** The explorer's step counter, with buttons that undo and redo the steps of the user's path. */
export function Steps({ path, navigate }: Navigation): JSX.Element {
  const { taken, choices } = path;
  const stepButton = (symbol: string, title: string, to: number) => (
    <button
      type="button"
      title={title}
      aria-label={title}
      disabled={stepTo(path, to).taken === taken}
      onClick={() => navigate(stepTo(path, to))}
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
