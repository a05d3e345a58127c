import { ImpurityError, ModelError } from '../../language/errors.ts';
import { CloneCache, type Cloner, findImpurity } from '../../language/values/clones.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { callText } from './call-text.ts';
import { Interned } from './interned.ts';
import { keyOf } from './same.ts';
import type { Call, SequentialObject, TimedCall } from './sequential-object.ts';

type SomeObject = SequentialObject<Call, unknown>;

/** A call and the client that makes it, without its times. */
export type Operation = Pick<TimedCall, 'client' | 'call'>;

/** The effect of an operation in a state of the object: the ids of the next state and of the response. */
interface Effect {
  readonly state: number;
  readonly answer: number;
}

/** The purity check covers this many initial calls of `apply`, and then one call in every `SAMPLE_INTERVAL`. */
const ALWAYS_TESTED = 1000;
const SAMPLED = 64;

/**
 * A sequential specification with interned states, operations and responses, and a memoised `apply`, so that the linearizability search
 * works on integers. Memoisation needs a pure function, so `apply` is repeated on clones of its arguments, at first always and later in a
 * sample.
 */
export class MemoisedObject {
  /** The id of the initial state. */
  readonly initial: number;
  readonly answers: Interned<unknown> = new Interned();
  /** All states so far. */
  readonly states: Interned<unknown> = new Interned();
  readonly #operations = new Interned<Operation>();
  readonly #operationOf = new WeakMap<Operation, number>();
  readonly #object: SomeObject;
  /** Effects by state and operation; null where the operation blocks. */
  readonly #effects: (Effect | null | undefined)[][] = [];
  readonly #twins = new CloneCache();
  #runs = 0;

  constructor(object: SomeObject) {
    this.#object = object;
    this.initial = this.states.idOf(object.initial);
  }

  operationId(client: ProcessId, call: Call): number {
    return this.#operations.idOf({ client, call }, `${client} ${keyOf(call)}`);
  }

  /** Like `operationId`, but cached by identity, for calls that are looked up often. */
  operationOf(one: Operation): number {
    const id = this.#operationOf.get(one) ?? this.operationId(one.client, one.call);
    this.#operationOf.set(one, id);
    return id;
  }

  /** The effect of an operation in a state, both identified by id; null if the operation blocks. */
  effectOf(state: number, operation: number): Effect | null {
    this.#effects[state] ??= [];
    const effects = this.#effects[state];
    const known = effects[operation];
    if (known !== undefined) return known;
    const effect = this.#run(state, this.#operations.valueOf(operation));
    effects[operation] = effect;
    return effect;
  }

  /** The memoised `apply` of the object, on values. */
  apply(state: unknown, call: Call, client: ProcessId): readonly [unknown, unknown] | undefined {
    const effect = this.effectOf(this.states.idOf(state), this.operationId(client, call));
    if (effect === null) return undefined;
    return [this.states.valueOf(effect.state), this.answers.valueOf(effect.answer)];
  }

  #run(state: number, operation: Operation): Effect | null {
    const { client, call } = operation;
    const before = this.states.valueOf(state);
    const run = ({ copyOf }: Pick<Cloner, 'copyOf'> = { copyOf: (value) => value }) =>
      this.#object.apply(copyOf(before), copyOf(call), client);
    const result = run();
    const runs = this.#runs++;
    const isTested = runs < ALWAYS_TESTED || runs % SAMPLED === 0;
    const different = isTested ? findImpurity(result, runs, keyOf, run, this.#twins) : undefined;
    if (different !== undefined) {
      const { another, impurity } = different;
      const input = `${this.#object.name} ${keyOf(before)}, ${keyOf(call)} by ${client}`;
      throw new ImpurityError(input, keyOf(result), keyOf(another), impurity);
    }
    if (result === undefined) return null;
    const [next, answer] = result;
    if (answer === undefined) throw new NoAnswer(this.#object, call);
    return { state: this.states.idOf(next), answer: this.answers.idOf(answer) };
  }
}

/**
 * An object returned undefined as a response. In a model its client would seem to wait forever, and every history would be linearizable.
 */
export class NoAnswer extends ModelError {
  constructor({ name }: SomeObject, call: Call) {
    super(
      `object "${name}" returns undefined for ${callText(call)}, but undefined means that the call is still pending. Return null, as register(null) does, or 'ok' if the call has no result.`,
    );
  }
}

const memoised = new WeakMap<SomeObject, MemoisedObject>();

/** The memoised form of an object, which all histories share. */
export function memoisedObject(object: SomeObject): MemoisedObject {
  const known = memoised.get(object) ?? new MemoisedObject(object);
  memoised.set(object, known);
  return known;
}
