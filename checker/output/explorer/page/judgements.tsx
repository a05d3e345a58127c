import type { JSX } from 'preact';
import { isLiveness } from '../../../language/property/property.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { reasonSummary } from '../../../search/trace/phrases.ts';
import type { Judgement } from '../position.ts';
import type { View } from './view.ts';

const SIGNS: Readonly<Record<Judgement['result'], string>> = {
  holds: '✓',
  violated: '✗',
  reached: '★',
  'not reached': '☆',
  'true here': '●',
  'false here': '○',
};

/**
 * The explorer's pane that shows each property's result in the current state, with a button that jumps to a counterexample or a witness.
 */
export function Judgements({ position, canFind, find }: View): JSX.Element {
  const { judgements, configuration } = position;
  const list = (heading: string, some: readonly Judgement[]) =>
    some.length > 0 && (
      <>
        <h2>{heading}</h2>
        <ul>
          {some.map(({ name, answer, reason }) => (
            <li key={name} class={answer.replaceAll(' ', '-')}>
              <span title={answer}>{SIGNS[answer]}</span>
              {canFind(name) ? (
                <button type="button" onClick={() => find(name)}>
                  {name}
                  {name === configuration.violates && answer !== 'violated' && (
                    <small>show this variant's counterexample</small>
                  )}
                </button>
              ) : (
                name
              )}
              {reason !== undefined && <small>{reasonSummary(reason)}</small>}
            </li>
          ))}
        </ul>
      </>
    );
  const ofWitness = judgements.filter(({ kind }) => isWitness(kind));
  const ofRuns = judgements.filter(({ kind }) => isLiveness(kind));
  const others = judgements.filter((one) => !ofWitness.includes(one) && !ofRuns.includes(one));
  return (
    <section class="judgements" aria-label="Properties">
      {list('Safety properties', others)}
      {list('Witnesses', ofWitness)}
      {list('Liveness properties', ofRuns)}
    </section>
  );
}
