import { thrownMessage } from '../../errors.ts';
import { VirtualSources } from '../../sources/sources.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { toStateValue } from '../../values/state-value.ts';
import { markAsWrapper, unwrapFunction } from '../../values/wrappers.ts';
import { Step } from '../effects.ts';
import type { AnyContext, Role } from '../role.ts';
import { bindCurrentRules } from '../rules.ts';
import { callOf, during, type HandlerCall, type Script } from './call.ts';
import type { ConstantRegistry } from './constants.ts';
import type { CopyGuard } from './copy-guard.ts';
import { type FormFields, formField, reject } from './form.ts';
import { toPlainData } from './plain-data.ts';
import {
  type AnyMutableRole,
  type HandlerTable,
  type Input,
  type Life,
  Storage,
} from './storage.ts';

/** The hidden field that counts the steps whose results depended on random numbers. It survives crashes, so that no id is drawn twice. */
const DRAWS = '~ draws';

/** Set while a function of a role runs: by a search, which tests the role, or by a service. */
export const activeCaller: { guard?: CopyGuard | undefined; isService?: boolean } = {};

const definitions = new WeakMap<object, AnyMutableRole>();

/** The definition of a mutable role; undefined for a pure one. */
export const definitionOf = (role: Role<unknown>) => definitions.get(unwrapFunction(role.initial));

/** Turns a mutable role into a pure one: each function restores the object, runs the user's function on it, and stores it again. */
export function pureRole(role: AnyMutableRole, common: ConstantRegistry): Role<FormFields> {
  const { view, replay, unordered, constants, durable = [], ...plain } = role;
  const { initial, recover, timers, ...others } = plain;
  if (replay && !view) reject('mutableRole: replay needs a view, which is what properties read.');
  if (view && durable !== 'everything' && durable.length > 0 && !recover)
    reject('mutableRole: with a view, add recover(object, context, saved) for the durable fields.');
  definitions.set(initial, role);
  const storage = new Storage(role, common);
  const each = (table: HandlerTable) => {
    const pure = (name: string) => (local: FormFields, first: object, second?: object) =>
      stepsOf(storage, Object(second ?? first), local, [table, name, second && { ...first }]);
    const all = Object.entries(role[table] ?? {}).filter(([, own]) => own);
    return Object.fromEntries(
      all.map(([name, own]) => [name, markAsWrapper(pure(name), Object(own))]),
    );
  };
  const restart = (local: FormFields, context: AnyContext) => {
    const saved = Object.entries(local).filter(([name]) => !/^~ \w/.test(name));
    return stepsOf(storage, context, local, [
      'recover',
      'recover',
      view && Object.fromEntries(saved),
    ]);
  };
  return {
    ...others,
    durable: durable === 'everything' ? durable : [...durable, ...durable.map(formField), DRAWS],
    initial: markAsWrapper((context) => stepsOf(storage, context), initial),
    on: each('on'),
    actions: each('actions'),
    ...(timers && { timers: each('timers') }),
    ...(recover && { recover: markAsWrapper(restart, recover) }),
  };
}

/** The steps of a function, one for each combination of its choices. Without a local state, the function is `initial`. */
function stepsOf(storage: Storage, context: AnyContext, given?: FormFields, input?: Input) {
  const [local, { guard, isService }] = [toStateValue(given), activeCaller];
  const options = { time: () => guard?.noteClock() ?? 0, onChoice: guard?.choices.note };
  const sourcesFor = isService
    ? undefined
    : (seed: string) => new VirtualSources({ ...options, seed });
  const draws = Number(local?.[DRAWS] ?? 0);
  const steps: Step<FormFields>[] = [];
  for (let picks: Script['picks'] | undefined = []; picks; ) {
    const call = callOf({ context, picks, draws, sourcesFor, freezeMessage: storage.message });
    const next = nextOf(storage, call, local, toStateValue(input));
    const choice = toPlainData(call.chosen.length > 1 ? call.chosen : call.chosen[0]);
    if (next) steps.push(new Step(next, call.sends, call.timers, choice));
    picks = nextPicks(call);
  }
  if (!local) return steps.length > 0 ? steps : reject('initial has abandoned every state.');
  const effective = steps.filter(
    ({ next, sends, timers }) =>
      sends[0] || timers[0] || canonicalKey(next) !== canonicalKey(local),
  );
  return input?.[0] === 'actions' || effective.length === 0 ? effective : steps;
}

/** The local state after a call. The guard is told how to repeat the call on a living object. */
function nextOf(
  storage: Storage,
  call: HandlerCall,
  local?: FormFields,
  input?: Input,
): FormFields | undefined {
  const run = (one: HandlerCall) => during(one, () => storage.after(one, local, input));
  let { draws } = call;
  const relive = bindCurrentRules((life: Life) => {
    const again = callOf(call);
    const stored = during(again, () => storage.lived(life, again, local, input));
    return resultOf(again, stored && { ...stored, [DRAWS]: draws });
  });
  const guard = storage.role.replay ? undefined : activeCaller.guard;
  try {
    const stored = run(call);
    // Numbers that leave no trace, such as the seed of a hash table, must not keep states from repeating.
    const other = call.sources?.hasDrawn && callOf({ ...call, draws: call.draws + 1 });
    const isRandom =
      other && canonicalKey(resultOf(other, run(other))) !== canonicalKey(resultOf(call, stored));
    if (isRandom) draws++;
    const next = stored && toStateValue(Object.assign(stored, { [DRAWS]: draws }));
    guard?.note({ call, local, input, next, result: resultOf(call, stored), relive });
    return next;
  } catch (error) {
    guard?.note({ call, local, input, result: { exception: thrownMessage(error) }, relive });
    throw error;
  }
}

/** The next combination of choices, as on an odometer; undefined after the last. */
function nextPicks({ widths, picks }: HandlerCall): readonly number[] | undefined {
  const all = widths.map((_, at) => picks[at] ?? 0);
  const last = all.findLastIndex((pick, at) => pick + 1 < widths[at]!);
  return last < 0 ? undefined : [...all.slice(0, last), all[last]! + 1];
}

const resultOf = (
  { sends, timers, widths: choices }: HandlerCall,
  stored: FormFields | undefined,
): FormFields => (stored ? { state: stored, sends, timers, choices } : { choices });
