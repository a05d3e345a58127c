import type { JSX } from 'preact';
import { formatLocation } from '../../../language/findings/source-location.ts';
import type { Transition } from '../../../search/semantics/transition.ts';
import { descriptionOf, laneOf } from '../../../search/semantics/transition-text.ts';
import type { PaneProps } from './pane-props.ts';

/** The explorer's caption for the current step, with a link that shows the source code of its handler. */
export function LastStep({
  node: { configuration, execution },
  data: { sources },
}: PaneProps): JSX.Element {
  const step = execution.steps.at(-1)?.transition;
  if (step === undefined) return <span>The initial state</span>;
  const process = configuration.model.processes.find(({ id }) => String(id) === laneOf(step));
  const location = sources.handlers[`${configuration.spec} ${handlerOf(step, process?.roleName)}`];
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

/** The name that `locateHandlers` gives to the function that a transition runs. */
function handlerOf(step: Transition, role = ''): string {
  if ('action' in step) return step.kind === 'act' ? `${role} act ${step.action}` : step.action;
  if (step.kind === 'timer') return `${role} timer ${step.timer}`;
  return step.kind === 'deliver' ? `${role} deliver ${step.message.kind}` : `${role} ${step.kind}`;
}
