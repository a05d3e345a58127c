import type { JSX } from 'preact';
import type { SpecResult } from '../page-data.ts';
import { Enlargeable } from './enlargeable.tsx';

interface Props extends Pick<SpecResult, 'text' | 'fallback'> {
  /** Replaces the section by the explorer's panes. */
  readonly explore: () => void;
}

/** The section of a report on one spec. With a `fallback`, the page cannot run the spec, so this is all that it shows. */
export const SpecSection = ({ text, fallback, explore }: Props): JSX.Element => (
  <div class="document">
    {fallback ? (
      <p class="message">This spec has no explorer. {fallback.reason}</p>
    ) : (
      <nav class="milestones">
        <button type="button" onClick={explore}>
          Step through the model
        </button>
      </nav>
    )}
    <pre class="report">{text}</pre>
    {fallback?.diagrams.map((svg) => (
      <Enlargeable key={svg} svg={svg} />
    ))}
  </div>
);
