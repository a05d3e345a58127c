import type { JSX } from 'preact';
import { isLiveness } from '../../../language/property/property.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { reasonSummary } from '../../../search/trace/trace.ts';
import type { PropertyStatus } from '../state-node.ts';
import type { PaneProps } from './pane-props.ts';

const SYMBOLS: Readonly<Record<PropertyStatus['result'], string>> = {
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
export function Properties({ node, trace, canFind, find }: PaneProps): JSX.Element {
  const { evaluations, configuration } = node;
  const isNamed = (name: string) => name === trace.property.name && trace.property.reason !== '';
  const list = (heading: string, group: readonly PropertyStatus[]) =>
    group.length > 0 && (
      <>
        <h2>{heading}</h2>
        <ul>
          {group.map(({ name, result, reason }) => (
            <li key={name} class={result.replaceAll(' ', '-')} aria-current={isNamed(name)}>
              <span title={result}>{SYMBOLS[result]}</span>
              {canFind(name) ? (
                <button type="button" onClick={() => find(name)}>
                  {name}
                  {name === configuration.violates && !isNamed(name) && (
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
  const witnesses = evaluations.filter(({ kind }) => isWitness(kind));
  const liveness = evaluations.filter(({ kind }) => isLiveness(kind));
  const safety = evaluations.filter(
    (item) => !witnesses.includes(item) && !liveness.includes(item),
  );
  return (
    <section class="properties" aria-label="Properties">
      {list('Safety properties', safety)}
      {list('Witnesses', witnesses)}
      {list('Liveness properties', liveness)}
    </section>
  );
}
