/** Runs one method call or timer of a fake on a restored snapshot, and captures the result and the next snapshot. */

import { ModelError, thrownMessage } from '../../../language/errors.ts';
import { isObject } from '../../../language/validators.ts';
import { onCrash } from '../../caller.ts';
import { abortSearch, runInRuntime } from '../../runtime/runtime.ts';
import type { PendingTimer } from '../../runtime/virtual-timers.ts';
import type { Captured } from '../../tasks/values/capture.ts';
import type { FakeData } from '../../tasks/values/fake-data.ts';
import { memberAt } from '../../tasks/values/members.ts';
import { restore } from '../../tasks/values/snapshot.ts';
import type { CallOutcome } from '../replay/event-log.ts';
import { type CallInputs, FakeRuntime } from './fake-runtime.ts';
import {
  describeEvent,
  type FakeEvent,
  type FakeEventResult,
  type FakeState,
  fromLogged,
  ON_CRASH,
  toLogged,
} from './fake-state.ts';

/** The label of the timers that another timer has started. */
const BY_TIMER = 'timer';

/** A call that has slept (awaited its own timer) this often is assumed to wait for something. */
const MAX_SLEEPS = 100;

/** After that, a moving clock grows by this factor with each sleep, so that it reaches any deadline of up to a year. */
const GROWTH = 1.05;
const MAX_GROWTH_STEPS = 400;

/** The maximum number of items that a generator may yield. */
const MAX_ITEMS = 10_000;

/** Restores a fake, replays its log, and runs one more event. */
export function execute(
  name: string,
  data: FakeData,
  state: FakeState,
  event: FakeEvent,
  inputs: CallInputs,
): FakeEventResult {
  return data.withRestored(state.snapshot, (fake) => {
    const run = new FakeExecution(name, data, fake);
    try {
      return runInRuntime(run.runtime, () => run.apply(state, event, inputs));
    } finally {
      run.runtime.host.discard();
    }
  });
}

type Completion = { readonly value: unknown; readonly isError: boolean };

class FakeExecution {
  readonly runtime: FakeRuntime;
  readonly #name: string;
  readonly #data: FakeData;
  readonly #fake: object;
  #count = 0;
  #isSynchronous = false;
  #returnsPromise = true;

  constructor(name: string, data: FakeData, fake: object) {
    this.runtime = new FakeRuntime(data.choices.record);
    this.#name = name;
    this.#data = data;
    this.#fake = fake;
  }

  apply(state: FakeState, event: FakeEvent, inputs: CallInputs): FakeEventResult {
    this.runtime.host.origin = state.events?.[0]?.time;
    for (const logged of state.events ?? []) this.#run(...fromLogged(logged));
    const before = state.events && this.#observe();
    const jsonBefore = before?.json ?? state.snapshot;
    let writesBeforeSleep = false;
    const { completion, sleeps } = this.#run(event, inputs, () => {
      writesBeforeSleep = this.#observe().json !== jsonBefore;
    });
    const label = describeEvent(this.#name, event);
    this.#rejectFailures(label, completion);
    const now = this.#observe();
    const isSame = now.json === jsonBefore && areSame(before, now);
    const { slept, hasReadDate, ids } = this.runtime.host;
    return {
      sleeps,
      slept,
      writesBeforeSleep,
      hasReadDate,
      ids,
      isSynchronous: this.#isSynchronous,
      returnsPromise: this.#returnsPromise,
      outcome: completion && this.#outcomeOf(label, completion, now),
      next: isSame || !completion ? undefined : this.#next(state, event, inputs, now),
    };
  }

  #run(event: FakeEvent, inputs: CallInputs, onFirstSleep?: () => void) {
    const { runtime } = this;
    const { method, args = [], age } = event;
    runtime.begin(inputs, BY_TIMER);
    if (method === undefined) {
      runtime.fire(runtime.firstTimer()![0]);
      return { completion: { value: undefined, isError: false }, sleeps: 0 };
    }
    // Timers that are overdue, as after a pause, come first.
    for (const [id, { due }] of [...runtime.host.timers.pending()].sort(byDue))
      if (due < runtime.host.sinceOrigin()) runtime.fire(id);
    const label = `call ${this.#count++}`;
    runtime.begin(inputs, label, age);
    let completion: Completion | undefined;
    const end = (isError: boolean) => (value: unknown) => {
      completion = { value, isError };
    };
    new Promise((resolve) => resolve(this.#call(method, args))).then(end(false), end(true));
    runtime.settle();
    const sleeps = this.#sleep(label, () => completion !== undefined, onFirstSleep);
    return { completion, sleeps };
  }

  /** Fires the timers of the present call until it has ended, and returns their number. */
  #sleep(label: string, hasEnded: () => boolean, onFirstSleep?: () => void): number {
    const { runtime } = this;
    const maxSleeps = MAX_SLEEPS + (runtime.host.age === undefined ? 0 : MAX_GROWTH_STEPS);
    let sleeps = 0;
    for (; !hasEnded() && sleeps < maxSleeps; sleeps++) {
      const [id] = runtime.firstTimer(({ call }) => call === label) ?? [];
      if (id === undefined) break;
      if (sleeps === 0) onFirstSleep?.();
      if (sleeps >= MAX_SLEEPS) runtime.host.slept = Math.ceil(runtime.host.slept * GROWTH);
      runtime.fire(id);
    }
    return sleeps;
  }

  #call(method: string, args: readonly unknown[]): unknown {
    const path = method.split('.');
    const name = path.at(-1) === ON_CRASH ? onCrash : path.at(-1)!;
    const self = memberAt(this.#fake, path.slice(0, -1));
    const values = args.map((item) => restore(item, this.#data.classes));
    const body = Reflect.get(self, name);
    this.#returnsPromise = false;
    const result: unknown = Reflect.apply(body, self, values);
    this.#isSynchronous = false;
    if (isObject(result) && Symbol.asyncIterator in result && 'next' in result)
      return this.#itemsOf(Object(result), method);
    this.#returnsPromise = 'then' in Object(result);
    this.#isSynchronous = result !== undefined && !this.#returnsPromise;
    return result;
  }

  /** A generator is read to its end in one step, which is faithful only if reading it has no effects. */
  async #itemsOf(generator: AsyncIterable<unknown>, method: string): Promise<readonly unknown[]> {
    const before = this.#observe().json;
    const items: unknown[] = [];
    for await (const item of generator) if (items.push(item) > MAX_ITEMS) break;
    if (items.length > MAX_ITEMS || this.#observe().json !== before)
      abortSearch(
        `${this.#name}.${method} is a generator that changes the fake or does not end, but Holds reads all its items in one step. Return the generator function from a getter, and let it call another method for each item.`,
      );
    return items;
  }

  #rejectFailures(label: string, completion: Completion | undefined): void {
    const { uncaughtErrors } = this.runtime;
    if (completion?.isError && completion.value instanceof ModelError)
      abortSearch(completion.value.message);
    if (uncaughtErrors.length > 0)
      abortSearch(`${label}: the error "${thrownMessage(uncaughtErrors[0])}" was not caught.`);
    this.#data.rejectSharedChanges(label);
  }

  #observe(): Observation {
    const captured = this.#data.capture(this.#fake);
    const timers = JSON.stringify([...this.runtime.host.timers.pending()]);
    return { ...captured, json: JSON.stringify(captured.tree), timers };
  }

  #outcomeOf(label: string, { value, isError }: Completion, { objects }: Captured): CallOutcome {
    const snapshot = (subject: string) =>
      this.#data.snapshotOfResult(value, subject, label, this.#fake, objects);
    if (isError) return { threw: snapshot('the error thrown by') };
    if (isObject(value) && hasMethodFields(value))
      abortSearch(
        `the result of ${label} contains functions, which cannot be stored in a state. Use a getter, which runs as part of the calling task: get ${label.split('.').at(-1)}() { return () => … }.`,
      );
    return { returned: snapshot('the result of') };
  }

  #next(state: FakeState, event: FakeEvent, inputs: CallInputs, now: Observation) {
    const data = this.#data.dataFrom(now.tree);
    const [, first] = this.runtime.firstTimer() ?? [];
    if (first === undefined) return { state: { snapshot: now.json }, data };
    const events = [...(state.events ?? []), toLogged(event, inputs)];
    const { kind, wait } = first;
    const due = events[0]!.time + first.due;
    const keepAlive = this.runtime.firstTimer((item) => item.hasRef && item.kind !== 'interval');
    const isInterval = kind === 'interval';
    const timer = { wait, due, isInterval, outlivesTasks: keepAlive !== undefined };
    return { state: { snapshot: state.snapshot, events, timer }, data };
  }
}

interface Observation extends Captured {
  readonly json: string;
  readonly timers: string;
}

/** Whether the timers are as before. Their callbacks can tell an object from an equal one, so the objects must be the same, too. */
function areSame(before: Observation | undefined, now: Observation): boolean {
  if (before === undefined) return now.timers === '[]';
  return (
    before.timers === now.timers &&
    [...now.objects].every(([object, number]) => before.objects.get(object) === number)
  );
}

const byDue = ([, a]: [number, PendingTimer], [, b]: [number, PendingTimer]): number =>
  a.due - b.due;

const hasMethodFields = (value: object): boolean =>
  !ArrayBuffer.isView(value) &&
  Object.entries(value).some(
    ([name, item]) => typeof item === 'function' && name !== 'constructor',
  );
