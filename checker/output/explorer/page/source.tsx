import type { JSX } from 'preact';
import { formatLocation } from '../../../language/findings/source-location.ts';
import { handlerName } from '../../../search/semantics/handlers.ts';
import { descriptionOf } from '../../../search/semantics/transition-text.ts';
import type { PaneProps } from './pane-props.ts';

/** The explorer's caption for the current step, with a link that shows the source code of its handler. */
export function LastStep({
  node: { configuration, execution },
  data: { sources },
}: PaneProps): JSX.Element {
  const step = execution.steps.at(-1)?.transition;
  if (step === undefined) return <span>The initial state</span>;
  const location = sources.handlers[`${configuration.spec} ${handlerName(step, configuration)}`];
  const title = <span>{`${execution.steps.length}. ${descriptionOf(step)}`}</span>;
  if (!location) return title;
  const reveal = () => document.querySelector('#source mark')?.scrollIntoView({ block: 'center' });
  return (
    <>
      {title}
      <button type="button" class="link" popovertarget="source">
        {formatLocation(location)}
      </button>
      <ol id="source" popover="auto" onToggle={reveal}>
        {sources.files[location.file]?.split('\n').map((text, index) => (
          <li key={index}>{index + 1 === location.line ? <mark>{text}</mark> : text}</li>
        ))}
      </ol>
    </>
  );
}
