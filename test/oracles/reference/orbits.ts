import { isIndexed, isKeyed, List, Map, Record, Set } from 'immutable';
import type { ProtocolInstance } from '../../../checker/language/model/instance.ts';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { ProcessId } from '../../../checker/language/values/process-id.ts';
import { Rising } from '../../../checker/language/values/rising.ts';
import { transitionSystemOf } from '../../../checker/search/semantics/configured-system.ts';
import { sortInbox } from '../../../checker/search/semantics/inbox.ts';
import { isLinkCut, type ProtocolState } from '../../../checker/search/semantics/protocol-state.ts';
import type { ModelState } from '../../../checker/search/semantics/transition-system.ts';

type Names = ReadonlyMap<unknown, ProcessId>;

/** Returns a function that identifies the orbit of a state: by the least key of all renamed states. */
export function orbitsOf(configuration: Configuration): (state: ModelState) => string {
  const { key } = transitionSystemOf(configuration);
  const { model } = configuration;
  if (model.kind === 'system') {
    const all = namings(model.symmetricValues);
    // A renamed state belongs to the same system.
    return (state) => least(all.map((names) => key(inNames(state, names) as ModelState)));
  }
  const symmetricRoles = new globalThis.Set(
    model.processes.filter(({ symmetric }) => symmetric).map(({ roleName }) => roleName),
  );
  const classes = [...symmetricRoles].map((role) =>
    model.processes.filter(({ roleName }) => roleName === role).map(({ id }) => id),
  );
  const all = namings([...classes, ...model.symmetricValues]);
  return (state) =>
    least(
      all.map((names) => {
        const own = state as ProtocolState;
        return `${key(called(configuration, model, own, names))} ${cutLinks(model, own, names)}`;
      }),
    );
}

/** The links that a partition cuts, renamed. */
const cutLinks = ({ processes }: ProtocolInstance, { partition }: ProtocolState, names: Names) =>
  processes
    .flatMap(({ id: from }) =>
      processes.flatMap(({ id: to }) =>
        isLinkCut(partition, from, to) ? [`${names.get(from) ?? from}>${names.get(to) ?? to}`] : [],
      ),
    )
    .sort()
    .join();

/** A renamed state: each process moves to the place of its new name, and messages are sorted by the new names. */
const called = (
  { environment }: Configuration,
  { processes }: ProtocolInstance,
  { processes: own, history, ...rest }: ProtocolState,
  names: Names,
): ProtocolState => ({
  ...rest,
  partition: null,
  processes: processes.map(({ id }) => {
    const from = processes.findIndex((one) => (names.get(one.id) ?? one.id) === id);
    const renamed = inNames(own[from], names) as ProtocolState['processes'][number];
    const ends = renamed.ends && withRenamedKeys(renamed.ends, names);
    return { ...renamed, inbox: sortInbox(environment, renamed.inbox), ends };
  }),
  history: inNames(history, names),
});

/** The ends of connections are stored under the ids of the peers as strings, which `inNames` does not recognise. */
function withRenamedKeys<Value>(byId: { readonly [id: string]: Value }, names: Names) {
  const renamed = Object.fromEntries(Array.from(names, ([from, to]) => [String(from), String(to)]));
  return Object.fromEntries(Object.entries(byId).map(([id, value]) => [renamed[id] ?? id, value]));
}

const least = (keys: readonly string[]): string => keys.toSorted()[0] ?? '';

/** All permutations of names within the classes. */
const namings = (classes: readonly (readonly ProcessId[])[]): readonly Names[] =>
  classes.reduce<readonly Names[]>(
    (done, members) =>
      done.flatMap((names) =>
        shuffles(members).map(
          (order) =>
            new globalThis.Map([
              ...names,
              ...members.map((id, at): [ProcessId, ProcessId] => [id, order[at]!]),
            ]),
        ),
      ),
    [new globalThis.Map()],
  );

function shuffles<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const [first, ...rest] = items;
  if (first === undefined) return [[]];
  return shuffles(rest).flatMap((order) =>
    items.map((_, at) => [...order.slice(0, at), first, ...order.slice(at)]),
  );
}

/** A value with every id renamed. */
function inNames(value: unknown, names: Names): unknown {
  if (value instanceof ProcessId) return names.get(value) ?? value;
  if (typeof value !== 'object' || value === null || value instanceof Rising) return value;
  const inner = (item: unknown) => inNames(item, names);
  if (Record.isRecord(value)) return value.merge(Map(value.toObject()).map(inner));
  if (isKeyed(value)) return Map(value.toArray().map(([key, item]) => [inner(key), inner(item)]));
  if (isIndexed(value)) return List(value.map(inner));
  if (Set.isSet(value)) return value.map(inner);
  if (Array.isArray(value)) return value.map(inner);
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, inner(item)]));
}
