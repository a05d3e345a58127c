/** The explorer's panes that show the current state as tables of processes, faults and messages in flight. */

import type { JSX } from 'preact';
import { addCount, groupBy } from '../../../language/collections.ts';
import { type Json, stringifyJson } from '../../../language/values/canonical.ts';
import { formatJson } from '../../../language/values/format.ts';
import { decodeJson, isJsonObject, isList } from '../../../language/values/json.ts';
import type { StateJson } from '../../../search/semantics/transition.ts';
import { formatMessage } from '../../../search/semantics/transition-text.ts';
import { decodeProcess } from '../../../search/trace/process-json.ts';
import { messagesIn } from '../../display/message-lifetimes.ts';
import type { StateNode } from '../state-node.ts';

/** Formatted values, by field name. */
type Fields = ReadonlyMap<string, string>;

/** The changes of the last step are highlighted. */
export function States({ node }: { readonly node: StateNode }): JSX.Element {
  const { model } = node.configuration;
  const { json } = node;
  const before = node.previous?.json ?? json;
  if (model.kind === 'system')
    return (
      <section class="states" aria-label="State">
        <Table columns={[{ name: 'state', now: fieldsOf(json), before: fieldsOf(before) }]} />
      </section>
    );
  const roles = groupBy(model.processes, ({ roleName }) => roleName);
  return (
    <section class="states" aria-label="State">
      {[...roles].map(([role, processes]) => (
        <Table
          key={role}
          columns={processes.map(({ id }) => ({
            name: String(id),
            now: fieldsOfProcess(json[String(id)]),
            before: fieldsOfProcess(before[String(id)]),
          }))}
        />
      ))}
      <Table columns={[{ name: 'connections', now: endsOf(json), before: endsOf(before) }]} />
      <Table columns={[{ name: 'faults so far', now: faultsOf(json), before: faultsOf(before) }]} />
      <Table columns={[{ name: 'history', now: historyOf(json), before: historyOf(before) }]} />
    </section>
  );
}

/** One column of a table: a process, the faults, the history or the whole state. */
interface Column {
  readonly name: string;
  readonly now: Fields;
  readonly before: Fields;
}

function Table({ columns }: { readonly columns: readonly Column[] }): JSX.Element | null {
  const names = [...new Set(columns.flatMap(({ now }) => [...now.keys()]))];
  if (names.length === 0) return null;
  const isNamed = names.some((name) => name !== '');
  const isSingle = columns.length === 1;
  return (
    <table>
      <thead>
        <tr>
          {isNamed && !isSingle && <th />}
          {columns.map(({ name }) => (
            <th key={name} colSpan={isNamed && isSingle ? 2 : 1}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names.map((name) => (
          <tr key={name}>
            {isNamed && <th>{name}</th>}
            {columns.map(({ name: column, now, before }) => {
              const [value, old] = [now.get(name) ?? '', before.get(name) ?? ''];
              return value === old ? (
                <td key={column}>{value}</td>
              ) : (
                <td key={column} class="changed" title={`before: ${old}`}>
                  {value}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The messages in flight, each with the number of its copies. They have a pane of their own, so that a large state cannot hide them. */
export function InFlight({ node }: { readonly node: StateNode }): JSX.Element {
  const [messages, old] = [messagesOf(node.json), messagesOf((node.previous ?? node).json)];
  return (
    <section class="in-flight" aria-label="In flight">
      <table>
        <tbody>
          {[...messages].map(([key, count]) => {
            const [route = '', message = ''] = key.split('\n');
            return (
              <tr key={key} class={count > (old.get(key) ?? 0) ? 'changed' : undefined}>
                <th>{route}</th>
                <td>
                  {message}
                  {count > 1 && ` ×${count}`}
                </td>
              </tr>
            );
          })}
          {messages.size === 0 && (
            <tr>
              <td colSpan={2}>nothing</td>
            </tr>
          )}
        </tbody>
      </table>
    </section>
  );
}

function messagesOf({ network }: StateJson): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { from, to, message } of messagesIn(network))
    addCount(counts, `${from} → ${to}\n${formatMessage(message)}`);
  return counts;
}

/** The formatted fields of a record. Any other value is a single field without a name. */
function fieldsOf(json: Json): Fields {
  const shape = decodeJson(json);
  return shape.kind === 'record'
    ? new Map(Object.entries(shape.fields).map(([name, value]) => [name, formatJson(value)]))
    : new Map([['', formatJson(json)]]);
}

function fieldsOfProcess(json: Json | undefined): Fields {
  const { status, local, timers, skew, clock } = decodeProcess(json);
  return new Map([
    ...(status === undefined ? [] : [['is', status] as const]),
    ...fieldsOf(local),
    ...Object.entries(timers).map(
      ([name, ticks]) => [`timer ${name}`, stringifyJson(ticks)] as const,
    ),
    ...(skew === 0 ? [] : [['clock ahead', stringifyJson(skew)] as const]),
    ...(clock === null ? [] : [['clock', stringifyJson(clock)] as const]),
  ]);
}

/** The faults that have happened, and the partition. */
function faultsOf({ faults, partition }: StateJson): Fields {
  const counts = isJsonObject(faults)
    ? Object.entries(faults).filter(([, count]) => count !== 0)
    : [];
  return new Map([
    ...counts.map(([fault, count]) => [fault, String(count)] as const),
    ...(isJsonObject(partition) ? [['partition', formatJson(partition)] as const] : []),
  ]);
}

/** The connections as each of their ends sees them. */
function endsOf({ connectionEnds = [] }: StateJson): Fields {
  const ends = isList(connectionEnds) ? connectionEnds.filter(isJsonObject) : [];
  return new Map(
    ends.map(({ from, to, isOpen, isStale, isClosed, superseded }) => {
      const status = isOpen && !isStale ? 'open' : isClosed ? 'closed' : 'ended';
      const old = Number(superseded) === 1 ? 'the old one' : `${superseded} old ones`;
      const unknown = [isStale ? 'this one' : [], superseded ? old : []].flat().join(' and ');
      return [
        `${from} → ${to}`,
        unknown ? `${status}; has yet to learn that ${unknown} ended` : status,
      ];
    }),
  );
}

const historyOf = ({ history }: StateJson): Fields =>
  history === undefined ? new Map() : fieldsOf(history);
