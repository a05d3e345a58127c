import type { JSX } from 'preact';
import { groupBy } from '../../../language/collections.ts';
import { isFault } from '../../../search/semantics/configured-system.ts';
import { attemptedStep, type Transition } from '../../../search/semantics/transition.ts';
import {
  briefDescriptionOf,
  formatMessageFields,
  laneOf,
  taskOf,
} from '../../../search/semantics/transition-text.ts';
import { actorName } from '../../../search/trace/annotations/actors.ts';
import { withChoice } from '../path.ts';
import type { NextStep } from '../state-node.ts';
import type { PaneProps } from './pane-props.ts';

/**
 * The explorer's pane in which the user picks the next step. It lists the enabled transitions by process or task, and marks the one that comes next
 * on the user's path.
 */
export function Choices({ node, path, navigate }: PaneProps): JSX.Element {
  const { choices, offered: enabled } = node;
  const faults = enabled.filter(({ successor }) => isFault(successor.transition));
  const keyOf = (choice: NextStep) => {
    const key = enabled.indexOf(choice) + 1;
    return key < 10 ? key : undefined;
  };
  const list = (subset: readonly NextStep[]) =>
    [...groupBy(subset, ({ successor }) => actorOf(successor.transition))].map(
      ([process, group]) => (
        <section key={process}>
          {process !== '' && <h3>{process}</h3>}
          {group.map((choice) => (
            <button
              key={choice.number}
              type="button"
              aria-current={choice.number === path.choices[path.taken]}
              onClick={() => navigate(withChoice(path, choice.number))}
            >
              <kbd>{keyOf(choice)}</kbd>
              <span>
                <Description transition={choice.successor.transition} />
                <small>{choice.effects.join(', ')}</small>
              </span>
            </button>
          ))}
        </section>
      ),
    );
  const bounds =
    typeof choices === 'string' ? [] : choices.flatMap(({ prunedBy }) => prunedBy ?? []);
  return (
    <nav class="choices" aria-label="Possible next steps">
      {typeof choices === 'string' && <p class="message violated">{choices}</p>}
      {enabled.length === 0 && <p>None.</p>}
      {list(enabled.filter((choice) => !faults.includes(choice)))}
      {faults.length > 0 && <h2>Faults</h2>}
      {list(faults)}
      {bounds.length > 0 && (
        <p class="aside">
          {bounds.length} more would exceed a bound: {[...new Set(bounds)].join(', ')}
        </p>
      )}
      <p class="aside">
        <kbd>←</kbd> <kbd>→</kbd> back and forward, <kbd>1</kbd> to <kbd>9</kbd> choose
      </p>
    </nav>
  );
}

const actorOf = (transition: Transition): string =>
  actorName(taskOf(transition) ?? laneOf(transition) ?? '');

function Description({ transition }: { readonly transition: Transition }): JSX.Element {
  const step = attemptedStep(transition);
  if (!('message' in step)) return <>{briefDescriptionOf(transition)}</>;
  const { message, from } = step;
  return (
    <>
      {briefDescriptionOf(transition)} <b>{message.kind}</b> from {from}
      <small>{formatMessageFields(message)}</small>
    </>
  );
}
