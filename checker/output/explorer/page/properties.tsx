import type { JSX } from 'preact';
import { formatLocation } from '../../../language/findings/source-location.ts';
import { isLiveness } from '../../../language/property/property.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';
import { reasonSummary } from '../../../search/trace/trace.ts';
import type { PropertyStatus } from '../state-node.ts';
import type { PaneProps } from './pane-props.ts';

type Result = PropertyStatus['result'];

const FAILURES: readonly Result[] = ['violated', 'throws'];

const SYMBOLS: Readonly<Record<Result, string>> = {
  holds: '✓',
  violated: '✗',
  reached: '★',
  'not reached': '☆',
  'true here': '●',
  'false here': '○',
  undecided: '–',
  throws: '!',
};

/**
 * The explorer's pane that shows each property's result in the current state, with a button that jumps to a counterexample or a witness.
 */
export function Properties({ node, trace, path, data, canFind, find }: PaneProps): JSX.Element {
  const { configuration } = node;
  const isNamed = (name: string) => name === trace.property.name && trace.property.reason !== '';
  // The steps that repeat forever violate a liveness property, whatever its predicate says in one state.
  const isInLoop = trace.loop !== undefined && path.taken >= trace.loop;
  // Beside a verdict such as INCONCLUSIVE, a tick would look like the result of the check.
  const isUndecided = data.report?.specs.some(
    ({ start, opensReport }) => start.spec === path.spec && opensReport,
  );
  const evaluations = node.evaluations.map((status): PropertyStatus => {
    if (isInLoop && isNamed(status.name)) return { ...status, result: 'violated' };
    return isUndecided && status.result === 'holds' ? { ...status, result: 'true here' } : status;
  });
  const named = evaluations.filter(({ name }) => isNamed(name));
  // The pane scrolls to this one.
  const current =
    evaluations.find(({ result }) => result === 'throws') ??
    [...named, ...evaluations].find(({ result }) => result === 'violated') ??
    named[0];
  const locationOf = (name: string, result: Result) => {
    const location = data.sources.properties?.[`${configuration.spec} ${name}`];
    return location && FAILURES.includes(result) && <small>{formatLocation(location)}</small>;
  };
  const list = (heading: string, group: readonly PropertyStatus[]) =>
    group.length > 0 && (
      <>
        <h2>{heading}</h2>
        <ul>
          {group.map(({ name, result, reason }) => (
            <li
              key={name}
              class={result.replaceAll(' ', '-')}
              aria-current={name === current?.name}
            >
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
              {locationOf(name, result)}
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
      {list('Safety properties, in this state', safety)}
      {list('Witnesses', witnesses)}
      {list('Liveness properties', liveness)}
    </section>
  );
}
