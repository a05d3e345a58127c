import type { JSX } from 'preact';
import { isFault } from '../../../search/semantics/configured-system.ts';
import type { Transition } from '../../../search/semantics/transition.ts';
import {
  briefDescriptionOf,
  formatMessageFields,
  laneOf,
} from '../../../search/semantics/transition-text.ts';
import type { Choice } from '../position.ts';
import { withChoice } from '../walk.ts';
import type { View } from './view.ts';

/**
 * The explorer's pane in which the user picks the next step. It lists the enabled transitions by process, and marks the one that the trace
 * takes next.
 */
export function Choices({ position, walk, go }: View): JSX.Element {
  const { choices, possible } = position;
  const faults = possible.filter(({ successor }) => isFault(successor.transition));
  const keyOf = (choice: Choice) => {
    const key = possible.indexOf(choice) + 1;
    return key < 10 ? key : undefined;
  };
  const list = (some: readonly Choice[]) =>
    [...grouped(some)].map(([process, group]) => (
      <section key={process}>
        {process !== '' && <h3>{process}</h3>}
        {group.map((choice) => (
          <button
            key={choice.number}
            type="button"
            aria-current={choice.number === walk.choices[walk.taken]}
            onClick={() => go(withChoice(walk, choice.number))}
          >
            <kbd>{keyOf(choice)}</kbd>
            <span>
              <Description transition={choice.successor.transition} />
              <small>{choice.effects.join(', ')}</small>
            </span>
          </button>
        ))}
      </section>
    ));
  const cuts = typeof choices === 'string' ? [] : choices.flatMap(({ cut }) => cut ?? []);
  return (
    <nav class="choices" aria-label="Possible next steps">
      {typeof choices === 'string' && <p class="message violated">{choices}</p>}
      {possible.length === 0 && <p>None.</p>}
      {list(possible.filter((one) => !faults.includes(one)))}
      {faults.length > 0 && <h2>Faults</h2>}
      {list(faults)}
      {cuts.length > 0 && (
        <p class="aside">
          {cuts.length} more would exceed a bound: {[...new Set(cuts)].join(', ')}
        </p>
      )}
      <p class="aside">
        <kbd>←</kbd> <kbd>→</kbd> back and forward, <kbd>1</kbd> to <kbd>9</kbd> choose
      </p>
    </nav>
  );
}

function Description({ transition }: { readonly transition: Transition }): JSX.Element {
  if (!('message' in transition)) return <>{briefDescriptionOf(transition)}</>;
  const { message, from } = transition;
  return (
    <>
      {briefDescriptionOf(transition)} <b>{message.kind}</b> from {from}
      <small>{formatMessageFields(message)}</small>
    </>
  );
}

function grouped(choices: readonly Choice[]): ReadonlyMap<string, readonly Choice[]> {
  const groups = new Map<string, readonly Choice[]>();
  for (const choice of choices) {
    const process = laneOf(choice.successor.transition) ?? '';
    groups.set(process, [...(groups.get(process) ?? []), choice]);
  }
  return groups;
}
