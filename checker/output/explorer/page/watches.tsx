/** The explorer's pane of watch expressions: JavaScript that the user types, evaluated over the state after each step of the trace. */

import { Map as ImmutableMap, Set as ImmutableSet, isSeq } from 'immutable';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { thrownMessage } from '../../../language/errors.ts';
import { Cloner } from '../../../language/purity/clones.ts';
import { jsonOfAnything } from '../../../language/values/canonical.ts';
import { formatJson } from '../../../language/values/format.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { ProcessId } from '../../../language/values/process-id.ts';
import { lastStateOf } from '../../../search/trace/execution.ts';
import { stepTo } from '../path.ts';
import type { StateNode } from '../state-node.ts';
import type { PaneProps } from './pane-props.ts';
import { useSession } from './session.ts';

/** Shows a row for each step of the user's path, and marks the last one taken. Changed values are highlighted. */
export function Watches({ nodes, path, navigate }: PaneProps): JSX.Element {
  const [watches, setWatches] = useSession('watches');
  const valuesOf = (expression: string) => nodes.map((node) => valueAt(node, expression));
  const columns = useMemo(() => watches.map(valuesOf), [watches, nodes.at(-1)]);
  const add = (input: HTMLInputElement) => {
    if (input.value.trim() !== '') setWatches([...new Set([...watches, input.value.trim()])]);
    input.value = '';
  };
  const remove = (expression: string) => () =>
    setWatches(watches.filter((watch) => watch !== expression));
  const names = Object.keys(variablesAt(nodes[0]!)).filter(
    (name) => !name.startsWith(HIDDEN_FIELD),
  );
  return (
    <section class="watches">
      <input
        aria-label="Watch expression"
        placeholder={`An expression over ${names.join(', ')}`}
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && add(currentTarget)}
      />
      <table hidden={watches.length === 0}>
        <tr>
          <th>step</th>
          {watches.map((expression) => (
            <td key={expression}>
              <input
                type="button"
                class="link"
                title="Remove"
                value="×"
                onClick={remove(expression)}
              />
              <code>{expression}</code>
            </td>
          ))}
        </tr>
        {nodes.map((_, step) => (
          <tr
            key={step}
            aria-current={step === path.taken}
            onClick={() => navigate(stepTo(path, step))}
          >
            <th>{step}</th>
            {columns.map((values, index) => (
              <td
                key={index}
                class={step > 0 && values[step] !== values[step - 1] ? 'changed' : ''}
              >
                {values[step]}
              </td>
            ))}
          </tr>
        ))}
      </table>
    </section>
  );
}

/** The variables of an expression: the state as a property sees it, but copied, so that the expression cannot change the trace. */
function variablesAt({ execution }: StateNode): object {
  const { view, world } = execution.system.view(
    execution.system.copy(lastStateOf(execution), new Cloner()),
  );
  return { ...Object(view), state: view, ...(world ? { world, id: ProcessId.known } : {}) };
}

// Copies share the empty collections with the trace, and `votes.size = 1` is a likely typo.
for (const empty of [ImmutableMap(), ImmutableSet()])
  Object.defineProperty(empty, 'size', { writable: false });

function valueAt(node: StateNode, expression: string): string {
  try {
    const strict = `(function () { 'use strict'; return (${expression}\n); })()`;
    const evaluate = new Function(`with (arguments[0]) return ${strict};`);
    const value: unknown = evaluate(Object.freeze(variablesAt(node)));
    return formatJson(jsonOfAnything(isSeq(value) ? value.toArray() : value));
  } catch (error) {
    return thrownMessage(error);
  }
}
