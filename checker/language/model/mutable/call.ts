import { describeValue, ModelError } from '../../errors.ts';
import { currentInspector } from '../../inspector.ts';
import { fixSources } from '../../sources/fix-sources.ts';
import { providers, type VirtualSources } from '../../sources/sources.ts';
import { ProcessId } from '../../values/process-id.ts';
import { createdEffects, type Message, type Send, Step, type TimerChange } from '../effects.ts';
import { asyncRejection } from '../rejections.ts';
import type { AnyContext } from '../role.ts';
import type { Commands } from './definition.ts';
import { reject } from './form.ts';
import { processLists } from './plain-data.ts';

/** Everything besides the object and the input that determines what a function of a mutable role does. */
export interface Script {
  readonly context: AnyContext;
  /** The index that each `choose` returns; 0 after the last one. */
  readonly picks: readonly number[];
  /** Selects the random numbers. */
  readonly draws: number;
  /** Undefined in a service, which has the real clock and real random numbers. */
  readonly sourcesFor: ((seed: string) => VirtualSources) | undefined;
  readonly freezeMessage: (message: object) => Message;
}

/** One call of a function of a mutable role, with its effects. */
export interface HandlerCall extends Script {
  readonly sends: Send[];
  readonly timers: TimerChange[];
  readonly chosen: unknown[];
  /** The number of values of each `choose`. A 0 abandons the call. */
  readonly widths: number[];
  sources?: VirtualSources;
  /** A rejection by the context stands even if the code catches it. */
  failure?: unknown;
}

export function callOf({ context, picks, draws, sourcesFor, freezeMessage }: Script): HandlerCall {
  const [sends, timers, chosen, widths] = [[], [], [], []];
  return { context, picks, draws, sourcesFor, freezeMessage, sends, timers, chosen, widths };
}
export const isAbandoned = ({ widths }: HandlerCall): boolean => widths.includes(0);

let running: HandlerCall | undefined;
const current = (): HandlerCall =>
  running ?? reject('the context was used outside a step of its role.');

/** Lets the context, the clock and the random numbers serve a call. */
export function during<Result>(call: HandlerCall, run: () => Result): Result {
  const [outer, { note, count }, { ofStep }] = [running, createdEffects, providers];
  const { context, draws, sourcesFor } = call;
  running = call;
  if (sourcesFor) fixSources(() => (call.sources ??= sourcesFor(`${context.self} ${draws}`)));
  try {
    return run();
  } finally {
    [running, providers.ofStep, createdEffects.note, createdEffects.count] = [
      outer,
      ofStep,
      note,
      count,
    ];
  }
}

/** Calls a function of the user. A returned step adds its effects. */
export function invoke(handler: (...given: never[]) => unknown, ...given: unknown[]): unknown {
  const [call, unsent] = [current(), new Set<unknown>()];
  createdEffects.note = (one) => void (one instanceof Step || unsent.add(one));
  const pendingWork = currentInspector()?.watchPendingWork();
  let result: unknown;
  try {
    result = Reflect.apply(handler, undefined, given);
  } catch (error) {
    if (!isAbandoned(call)) call.failure ??= error ?? String(error);
  }
  const left = pendingWork?.();
  if (result instanceof Promise) throw asyncRejection('the function', handler, result);
  if (call.failure !== undefined) throw call.failure;
  if (left) reject(`leaves ${left} behind, but a step is atomic. ${USE_CONTEXT}`);
  const { next, sends, timers } = result instanceof Step ? result : new Step(result, []);
  for (const one of sends) if (unsent.delete(one)) COMMANDS.send(one.to, one.message);
  if (unsent.size > 0)
    reject(`calls the send of the vocabulary, which only creates a value. ${USE_CONTEXT}`);
  call.timers.push(...timers);
  return next;
}

const USE_CONTEXT = 'Use send and start from the context, which is the last parameter.';

const COMMANDS: Commands<Message, string> = {
  send(to, message) {
    const call = current();
    try {
      const id = to instanceof ProcessId ? to : ProcessId.known(to);
      if (!id) reject(`the receiver of a message is ${describeValue(to)}, which is not a process.`);
      call.sends.push({ to: id, message: call.freezeMessage(message) });
    } catch (error) {
      if (error instanceof ModelError) call.failure ??= error;
      throw error;
    }
  },
  sendAll(to, message) {
    for (const one of to) COMMANDS.send(one, message);
  },
  start: (timer, ticks) => void current().timers.push({ timer, ticks }),
  stop: (timer) => void current().timers.push({ timer, ticks: null }),
  choose(given) {
    const [call, values] = [current(), [...given]];
    if (call.widths.length > 100)
      reject('calls choose over 100 times in one step. Bound the loop.');
    if (!isAbandoned(call)) call.widths.push(values.length);
    if (isAbandoned(call)) throw ABANDONED;
    const value = values[call.picks[call.chosen.length] ?? 0]!;
    call.chosen.push(value);
    return value;
  },
  when: (condition) => void (condition || COMMANDS.choose([])),
};

const ABANDONED = new Error('the step was abandoned by when or choose');

const lists = new Map<string, readonly ProcessId[]>();

/** The processes of a role, or without a role the peers. Equal lists are one object, so that a state or a closure may keep them. */
export function processesOf(role: string | null): readonly ProcessId[] {
  const ids = role === null ? current().context.peers : current().context.all(role);
  const key = `${role === null} ${role} ${ids.join()}`;
  const list = lists.get(key) ?? Object.freeze([...ids]);
  lists.set(key, list);
  processLists.set(list, role);
  return list;
}

/** One context for all calls, so that a state may keep it. */
export const CONTEXT = Object.defineProperties(
  {
    ...COMMANDS,
    all: processesOf,
    remaining: (timer: string) => current().context.remaining(timer),
    isRunning: (timer: string) => current().context.isRunning(timer),
  },
  {
    self: { get: () => running?.context.self, enumerable: true },
    peers: { get: () => running && processesOf(null), enumerable: true },
    now: { get: () => current().context.now },
  },
);
