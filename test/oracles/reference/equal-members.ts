import fc from 'fast-check';
import { Map } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  reachable,
  type Spec,
  spec,
  system,
} from '../../../checker/index.ts';

/** Several similar members, with few values each: many states agree in most of what the functions of the model read. */
interface Members {
  readonly own: Map<ProcessId, number>;
  readonly shown: Map<ProcessId, number>;
  readonly common: number;
}

/** A value that is asked for or written; undefined stands for none. */
const value = (max: number) => fc.option(fc.nat(max), { nil: undefined, freq: 2 });

const rule = fc.record({
  /** What must be so before a member takes the step. */
  own: value(1),
  shown: value(1),
  common: value(2),
  /** How many of the other members must show the value 1. */
  others: fc.constantFrom('any', 'any', 'any', 'all', 'some', 'none'),
  writes: fc.record({ own: value(1), shown: value(1), common: value(2) }),
});
type Rule = typeof rule extends fc.Arbitrary<infer One> ? One : never;

const question = fc.record({
  field: fc.constantFrom('own', 'shown'),
  /** So many members have this value there. */
  count: fc.integer({ min: 1, max: 5 }),
  value: fc.nat(1),
  common: value(2),
  isInvariant: fc.boolean(),
});

/** Tables for `memberSpecOf`. */
export const memberTables = fc.record({
  members: fc.integer({ min: 3, max: 5 }),
  rules: fc.array(rule, { minLength: 3, maxLength: 7 }),
  questions: fc.array(question, { minLength: 1, maxLength: 4 }),
  isSymmetric: fc.boolean(),
});
type Tables = typeof memberTables extends fc.Arbitrary<infer One> ? One : never;

const isAsked = (wanted: number | undefined, found: number | undefined) =>
  wanted === undefined || wanted === found;

function mayStep(state: Members, id: ProcessId, { own, shown, common, others }: Rule): boolean {
  if (!isAsked(common, state.common)) return false;
  if (!isAsked(own, state.own.get(id)) || !isAsked(shown, state.shown.get(id))) return false;
  const showing = state.shown.remove(id).count((one) => one === 1);
  if (others === 'all') return showing === state.shown.size - 1;
  return others === 'any' || showing > 0 === (others === 'some');
}

const stepOf = (state: Members, id: ProcessId, { writes }: Rule): Partial<Members> => ({
  ...(writes.own !== undefined && { own: state.own.set(id, writes.own) }),
  ...(writes.shown !== undefined && { shown: state.shown.set(id, writes.shown) }),
  ...(writes.common !== undefined && { common: writes.common }),
});

/** A system of equal members whose actions and properties are in tables. */
export function memberSpecOf({ members, rules, questions, isSymmetric }: Tables): Spec {
  const ids = processes('member', members);
  const none = Map(ids.map((id): [ProcessId, number] => [id, 0]));
  const actions = rules.map((one, at) => [
    `step${at}`,
    forEach(
      ids,
      (state: Members, id: ProcessId) => mayStep(state, id, one) && stepOf(state, id, one),
    ),
  ]);
  const model = system({
    name: 'equal members',
    define: () =>
      behaviour<Members>(
        { own: none, shown: none, common: 0 },
        Object.fromEntries(actions),
        isSymmetric ? { symmetric: [ids] } : {},
      ),
  });
  return spec(model, {
    about: 'members that are alike',
    properties: questions.map(({ field, count, value: wanted, common, isInvariant }, at) => {
      const isSo = (state: Members) =>
        isAsked(common, state.common) && state[field].count((one) => one === wanted) >= count;
      return isInvariant
        ? invariant(`never ${at}`, (state: Members) => !isSo(state))
        : reachable(`once ${at}`, isSo);
    }),
  });
}
