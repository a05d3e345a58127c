import { crc32 } from 'node:zlib';
import type { CompiledModel } from '../compiled-model.ts';
import { internCounter } from '../memo/intern-counter.ts';
import type { GrowingFile } from './growing-file.ts';

type Given = readonly unknown[];
type Callable = (...given: unknown[]) => unknown;

/** A call: the number of the function, a checksum of its answer, and what it was given. */
interface Call {
  readonly number: number;
  readonly sum: number;
  readonly given: Given;
}

/** All functions of these objects that may run those of the model, or give numbers to values. */
const WATCHED = new Set([
  ...['boundOn', 'test', 'of', 'withSent', 'record', 'idOf', 'ask', 'from'],
  ...['begin', 'canonicalize', 'representativeOf', 'beyond'],
  ...['decidedByInitial', 'decidedByState', 'decidedByDeadlock', 'decidedByTransition', 'drop'],
]);

/**
 * Records the calls that ran functions of the model, or gave numbers to values. The values are not stored, since only the model can make them. But the
 * same calls in the same order give them the same numbers again, so rows and keys keep their meaning.
 */
export class CallLog {
  readonly #compiled: CompiledModel;
  /** The functions as they were. */
  readonly #functions: Callable[] = [];
  #new: Call[] = [];
  /** The successors of the state that is being expanded, if properties of steps will look at them. */
  #successors: Call[] = [];
  #isInside = false;
  #told: Given[] = [];

  constructor(compiled: CompiledModel) {
    this.#compiled = compiled;
    const { stateBounds, environment, orbits, propertyChecker, asked } = compiled;
    // All take numbers, lists of them and states, and no other values.
    for (const one of [compiled, stateBounds, environment, orbits, propertyChecker, ...asked])
      for (const name of WATCHED) this.#watch(one as unknown as Record<string, Callable>, name);
  }

  #watch(of: Record<string, Callable> | undefined, name: string): void {
    const original = of?.[name]?.bind(of);
    if (of === undefined || original === undefined) return;
    const { calls, orbits, propertyChecker } = this.#compiled;
    const number = this.#functions.push(original) - 1;
    const isOfSuccessors = orbits !== undefined && /^(begin|canonicalize)$/.test(name);
    const isChanged = name === 'canonicalize';
    of[name] = (...given) => {
      if (this.#isInside) return original(...given);
      const before = isChanged ? given.map(copied) : given;
      const known = calls.runs + internCounter.count;
      const answer = this.#ask(original, given);
      const isNew = calls.runs + internCounter.count > known || name === 'drop';
      if (name === 'begin') this.#successors = [];
      if (!isNew && !(isOfSuccessors && propertyChecker.checksTransitions)) return answer;
      const sum = this.#sumOf(answer, given);
      this.#successors.push({ number, sum, given: before.map(copied) });
      if (isNew) this.#new.push(...this.#successors.splice(0));
      return answer;
    };
  }

  /** Calls a function, and notes what it tells one that it was given. */
  #ask(run: Callable, given: Given): unknown {
    this.#isInside = true;
    this.#told = [];
    internCounter.sum = 0;
    const last = given.at(-1);
    try {
      if (typeof last !== 'function') return run(...given);
      return run(...given.slice(0, -1), (...told: unknown[]) => {
        this.#told.push(told);
        return last(...told);
      });
    } finally {
      this.#isInside = false;
    }
  }

  /** A checksum of an answer, of a state that was changed in place, and of new values. */
  #sumOf(answer: unknown, given: Given): number {
    // Addresses differ from run to run, but not what was written there.
    const said = this.#told.length > 0 ? this.#told : answer;
    return crc32(JSON.stringify([said, given]), internCounter.sum);
  }

  /** Adds what is new to the file. */
  store(file: GrowingFile): void {
    const lines = this.#new.map(({ number, sum, given }) =>
      JSON.stringify([number, sum, ...given]),
    );
    file.add(Buffer.from(lines.map((line) => `${line}\n`).join('')));
    this.#new = [];
  }

  /** Does all calls again that an earlier run has stored. Yields which part is done; undefined if an answer is another one. */
  *repeat(file: GrowingFile): Generator<number | undefined, void, void> {
    const text = Buffer.alloc(file.written.bytes);
    file.read(0, text);
    for (let at = 0, end = 0; at < text.length; at = end + 1) {
      end = text.indexOf('\n', at);
      const [number, sum, ...stored] = JSON.parse(text.toString('utf8', at, end));
      const given = stored.map(restored);
      const answer = this.#ask(this.#functions[number]!, given);
      yield this.#sumOf(answer, given) === sum ? end / text.length : undefined;
    }
  }
}

const copied = (one: unknown): unknown => (one instanceof Int32Array ? one.slice() : one);

/** JSON has states as objects, other lists as lists, and null in place of functions, which take what a step does. */
function restored(one: unknown): unknown {
  if (one === null) return () => 0;
  return typeof one === 'object' && !Array.isArray(one) ? Int32Array.from(Object.values(one)) : one;
}
