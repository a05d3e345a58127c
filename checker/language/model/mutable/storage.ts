import { ModelError } from '../../errors.ts';
import { currentInspector } from '../../inspector.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { toStateValue } from '../../values/state-value.ts';
import type { Message } from '../effects.ts';
import {
  CONTEXT,
  callOf,
  during,
  type HandlerCall,
  invoke,
  isAbandoned,
  type Script,
} from './call.ts';
import { ConstantRegistry } from './constants.ts';
import type { MutableRole } from './definition.ts';
import { type FormFields, type FormPath, reject, USE_REPLAY } from './form.ts';
import { Freezer } from './freeze.ts';
import { byPath, formIn, type ObjectsByPath, Thawer } from './thaw.ts';

export type AnyMutableRole = MutableRole<object, object, Message, string, unknown>;

/** The function of a role that runs, with the message or the saved view that it receives. */
export type Input = readonly [
  table: HandlerTable | 'recover',
  name: string,
  data?: FormFields | undefined,
];
export type HandlerTable = 'on' | 'actions' | 'timers';

/** The object of a process. The functions that `initial` has created are obtained by calling it again with the same choices. */
interface Instance {
  readonly live: object;
  readonly closures: Map<object, FormPath>;
  readonly picks: readonly number[];
}

export type Life = { instance?: Instance };

/** A call to replay. `idle` counts the actions in a row that have neither changed the view nor sent a message. */
type Entry = Pick<Script, 'picks' | 'draws'> & { readonly input?: Input; readonly idle: number };

const MOST_IDLE = 10;
const ENDLESS = `${MOST_IDLE} actions in a row have no visible effect. With replay, each call leads to a new state, so the search would never end. Disable the action with when(condition).`;

/** The hidden fields for the form of an object with a view, the choices of an `initial` that creates functions, and the calls to replay. */
const [OBJECT, PICKS, CALLS] = ['~ object', '~ picks', '~ calls'];

/** Keeps the object of a process in its local state: as a frozen copy, or with `replay` as its calls. The methods run `during` a call. */
export class Storage {
  readonly role: AnyMutableRole;
  /** The constants of messages and views, which all roles share. */
  readonly #common: ConstantRegistry;
  readonly #constants: ConstantRegistry;
  readonly #examined = new Set<string>();

  constructor(role: AnyMutableRole, common: ConstantRegistry) {
    [this.role, this.#common] = [role, common.add(role)];
    this.#constants = new ConstantRegistry().add(role).add({ constants: [CONTEXT] });
  }

  readonly message = (live: object): Message =>
    Object(toStateValue(new Freezer('message', this.#common, !this.role.unordered).record(live)));

  /** The next local state; undefined if the call is abandoned. Without a local state, the function is `initial`. */
  after(call: HandlerCall, local?: FormFields, input?: Input): FormFields | undefined {
    if (this.role.replay) return this.#replayed(call, local, input);
    if (!local || !input) return this.lived({}, call);
    const { instance, paths } = this.#thawed(local, call);
    const received = this.#apply(instance.live, input);
    if (isAbandoned(call)) return undefined;
    try {
      const { local: next, parts } = this.#frozen(instance);
      if ([...parts.keys()].every((one) => paths.has(one) || received.has(one))) return next;
    } catch (error) {
      // A new part that cannot be copied may turn out to be a constant.
      if (!(error instanceof ModelError)) throw error;
    }
    const { live } = this.#thawed(local, call).instance;
    during(callOf(call), () => this.#apply(live, input));
    this.#constants.learn(instance.live, live);
    return this.#frozen(instance).local;
  }

  /** The same on one object that lives through several calls, and is thawed at most once. */
  lived(life: Life, call: HandlerCall, local?: FormFields, input?: Input): FormFields | undefined {
    if (!local || !input) {
      const live = this.#create();
      return isAbandoned(call) ? undefined : Object.assign(life, this.#born(call, live)).local;
    }
    life.instance ??= this.#thawed(local, call).instance;
    this.#apply(life.instance.live, input);
    return isAbandoned(call) ? undefined : this.#frozen(life.instance).local;
  }

  #replayed(call: HandlerCall, local?: FormFields, input?: Input): FormFields | undefined {
    if (!call.sourcesFor) reject('holds/core cannot use replay, which stores every input forever.');
    const entries: readonly Entry[] = Object(local?.[CALLS] ?? []);
    const get = () => reject('with replay, a role cannot read its timers or its clock.');
    const timeless = { ...call.context, remaining: get, isRunning: get };
    const context = Object.defineProperty(timeless, 'now', { get });
    let live = {};
    const take = (one?: Input) => {
      if (one) this.#apply(live, one);
      else live = this.#create();
    };
    for (const one of entries) during(callOf({ ...call, ...one, context }), () => take(one.input));
    take(input);
    if (isAbandoned(call)) return undefined;
    const view = this.#viewOf(live);
    const isIdle = !call.sends[0] && canonicalKey({ ...local, ...view }) === canonicalKey(local);
    const idle = isIdle && input?.[0] === 'actions' ? (entries.at(-1)?.idle ?? 0) + 1 : 0;
    if (idle > MOST_IDLE) reject(ENDLESS);
    return {
      ...view,
      [CALLS]: [...entries, { picks: call.picks, draws: call.draws, input, idle }],
    };
  }

  readonly #create = (): object => Object(invoke(this.role.initial, CONTEXT));

  /** Runs a function on a live object. Returns the objects of its input. */
  #apply(live: object, [table, name, data]: Input): ReadonlyMap<object, FormPath> {
    const received = new Thawer(this.#common, !this.role.unordered).thaw(data && formIn(data));
    const [input] = received.keys();
    const handler = Reflect.get(table === 'recover' ? this.role : Object(this.role[table]), name);
    invoke(handler, live, ...(table === 'on' ? [input, CONTEXT] : [CONTEXT, input]));
    return received;
  }

  #viewOf(live: object): FormFields {
    const { unordered, view, durable } = this.role;
    return new Freezer('view', this.#common, !unordered).record(Object(view?.(live)), durable);
  }

  /** @param isNew whether `initial` has just returned the object, so that it has created all functions in it */
  #frozen({ live, closures, picks }: Instance, isNew = false) {
    const freezer = new Freezer('state', this.#constants, !this.role.unordered);
    freezer.closureAt = (one, path) =>
      (isNew && !closures.has(one) ? closures.set(one, path) : closures).get(one);
    const local = this.role.view
      ? { [OBJECT]: freezer.formOf(live, []), ...this.#viewOf(live) }
      : freezer.record(live, this.role.durable);
    if (closures.size > 0) Object.assign(local, { [PICKS]: picks });
    return { local, parts: freezer.paths };
  }

  #born(call: HandlerCall, live = this.#create()) {
    const key = `${call.context.self} ${call.picks}`;
    const twin = this.#examined.has(key) ? undefined : during(callOf(call), this.#create);
    if (twin === live) reject('initial must create a new object each time: () => new Server().');
    if (twin) this.#constants.learn(live, twin);
    const survey = (object: object) => {
      const instance: Instance = { live: object, closures: new Map(), picks: call.picks };
      const { local, parts } = this.#frozen(instance, true);
      return { instance, local, parts: byPath([...parts, ...instance.closures]) };
    };
    const own = survey(live);
    if (twin) rejectClosureState(own.parts, survey(twin).parts);
    this.#examined.add(key);
    return own;
  }

  #thawed(local: FormFields, script: Script) {
    const picks = local[PICKS];
    const start = Array.isArray(picks) && callOf({ ...script, picks, draws: 0 });
    const template = start ? during(start, () => this.#born(start)) : undefined;
    const thawer = new Thawer(this.#constants, !this.role.unordered, template?.parts);
    const paths = thawer.thaw(this.role.view ? local[OBJECT] : formIn(local));
    const [live = {}] = paths.keys();
    return { instance: { closures: new Map(), picks: [], ...template?.instance, live }, paths };
  }
}

/** Rejects a closure of an initial state that has variables of its own. A second initial state shares only constants with the first. */
function rejectClosureState(parts: ObjectsByPath, twins: ObjectsByPath): void {
  const variablesOf = (one: unknown) =>
    (typeof one === 'function' && currentInspector()?.hiddenVariablesOf(one)) || [];
  const all = new Map<unknown, readonly [path: string, twin: unknown]>();
  for (const [path, one] of parts) all.set(one, [path, twins.get(path)]);
  for (const [one, [path, twin]] of all)
    for (const [at, { name, value, isAssigned }] of variablesOf(one).entries()) {
      const other = variablesOf(twin)[at]?.value;
      const isCopied = Object.is(value, other) || all.has(value);
      if (isAssigned || (!isCopied && typeof value !== 'function'))
        reject(`state${path} closes over ${name}, so it cannot be copied. ${USE_REPLAY}`);
      if (!isCopied) all.set(value, [path, other]);
    }
}
