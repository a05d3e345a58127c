/**
 * Tests that copying the state object of a `mutableRole` loses nothing, which would make the search miss violations. The handler calls of a
 * search form a graph of local states. Seeded random walks through it repeat the calls on one object that is never copied, so that state
 * accumulates wherever it hides. Each result must equal the recorded one.
 */

import { thrownMessage } from '../../errors.ts';
import type { Finding } from '../../findings/finding.ts';
import { callerLocation } from '../../findings/stack.ts';
import { RandomChoices } from '../../sources/random-choices.ts';
import { exactJson } from '../../values/canonical.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { describeChanges } from '../../values/describe-changes.ts';
import { randomNumbers } from '../../values/random-numbers.ts';
import type { CallSetup } from './call.ts';
import type { HandlerInput } from './handler-input.ts';
import { formatPath, reject, type Snapshot, USE_REPLAY } from './snapshot.ts';
import type { ObjectSlot } from './storage.ts';

/** A call on a copy, with its result and a function that repeats it on the uncopied object, which a slot holds. */
interface Edge {
  readonly setup: CallSetup;
  readonly local: Snapshot | undefined;
  readonly input: HandlerInput | undefined;
  /** The next local state; undefined if the call threw, or was abandoned because it is not enabled. */
  readonly next?: Snapshot | undefined;
  readonly result: Snapshot;
  readonly repeat: (slot: ObjectSlot) => Snapshot;
}

const nameOf = ({ input }: Edge): string => input?.[1] ?? 'initial';
const nodeOf = ({ setup }: Edge, local: Snapshot) => `${setup.context.self} ${canonicalKey(local)}`;

/** The number of calls that are recorded for each function. The walks take this many steps, and one more for each recorded call. */
const MAX_CALLS = 512;

/** The remedy if the variable that holds the lost state is unknown. */
export const LOST_STATE_REMEDY = `Look for it behind a function, or in a WeakMap, a module variable or an order that unordered ignores. ${USE_REPLAY}`;

/** How the virtual clock behaves without and with an event loop, and the effect of that. */
const CLOCKS = {
  still: ['stands still', 'All readings were equal'],
  loop: ['only its own timers move', 'Messages and writes took no time'],
} as const;

/** Watches one role during one search. It also collects the role's uses of the clock and of random numbers. */
export class CopyChecker {
  readonly choices = new RandomChoices();
  readonly #edges = new Map<string, Map<string, Edge>>();
  readonly #counts = new Map<string, number>();
  #clock: ReturnType<typeof callerLocation> | undefined;
  #clockKind: keyof typeof CLOCKS = 'still';

  recordClockRead(kind: keyof typeof CLOCKS = 'still'): undefined {
    this.#clock ??= callerLocation();
    this.#clockKind = kind;
  }

  record(edge: Edge): void {
    const { setup, local, input } = edge;
    const count = this.#counts.get(nameOf(edge)) ?? 0;
    if (count === MAX_CALLS) return;
    const from = local ? nodeOf(edge, local) : '';
    const edges = this.#edges.get(from) ?? new Map<string, Edge>();
    const key = canonicalKey([setup.context.self, setup.picks, input]);
    if (edges.has(key)) return;
    this.#counts.set(nameOf(edge), count + 1);
    this.#edges.set(from, edges.set(key, edge));
  }

  /** @param run runs each repeated call @throws ModelError if an object and its copy behave differently */
  check(role: string, run: (call: () => Snapshot) => Snapshot): void {
    const random = randomNumbers(1);
    const pickRandom = (edges: readonly Edge[]) => edges[random(edges.length)];
    const from = (node: string) => [...(this.#edges.get(node)?.values() ?? [])];
    const all = [...this.#edges.keys()].flatMap(from);
    for (let budget = MAX_CALLS + all.length, walk = 0; budget > 0; budget--, walk++) {
      const slot: ObjectSlot = {};
      const names: string[] = [];
      // Every other walk begins with a restored object, as after a crash, and so reaches deep states. The lengths cycle from 2 to 256.
      let edge = pickRandom(walk % 2 === 0 ? from('') : all);
      for (let length = 2 << ((walk >> 1) % 8); edge && length >= 0; length--, budget--) {
        const { repeat, result } = edge;
        const actual = run(() => attempt(() => repeat(slot)));
        names.push(nameOf(edge));
        if (canonicalKey(actual) !== canonicalKey(result)) {
          const [change] = describeChanges(exactJson(result), exactJson(actual));
          rejectLostState(role, names, change ?? 'a hidden field differs', slot);
        }
        // An abandoned call may have changed the object, so it can only come last.
        const successors = edge.next ? from(nodeOf(edge, edge.next)) : [];
        edge =
          pickRandom(successors.filter(({ next }) => next || length === 1)) ??
          pickRandom(successors);
      }
    }
  }

  findings(subject: string): readonly Finding[] {
    const remedy = 'Take the value from choose([ … ]). If it is only stored, accept this warning.';
    const [behaviour, effect] = CLOCKS[this.#clockKind];
    const seen = `Role ${subject} reads the clock, which ${behaviour} during a check.`;
    const why = `${effect}, so deadlines and the order of timestamps were not tested.`;
    const clock = { code: 'clock-stands-still', subject, seen, why, remedy } as const;
    const all = [
      ...this.choices.findings(),
      ...(this.#clock ? [{ ...clock, location: this.#clock() }] : []),
    ];
    // No search of a protocol tries other values, so the code that needs them never runs.
    return all.map((finding) => ({ ...finding, remedy, voidsPass: true }));
  }
}

function attempt(run: () => Snapshot): Snapshot {
  try {
    return run();
  } catch (error) {
    return { exception: thrownMessage(error) };
  }
}

function rejectLostState(role: string, calls: string[], change: string, slot: ObjectSlot): never {
  const closures = [...(slot.instance?.closures.values() ?? [])].slice(0, 5);
  const functions = closures.map((path) => `state${formatPath(path)}`).join(', ');
  return reject(
    `role ${role} has state that a copy of its object loses.\n` +
      `  calls: ${calls.length > 12 ? '…, ' : ''}${calls.slice(-12).join(', ')}\n` +
      `  with copies → with one object: ${change}\n` +
      (functions && `  functions in the object: ${functions}\n`) +
      (sharedBytesRemedy(slot) ?? LOST_STATE_REMEDY),
  );
}

/** Names two byte arrays that overlap in memory, if the object has any. */
function sharedBytesRemedy({ paths = new Map() }: ObjectSlot): string | undefined {
  const arrays = [...paths.keys()].filter((object) => object instanceof Uint8Array);
  const startsWithin = (a: Uint8Array, b: Uint8Array) =>
    a.buffer === b.buffer && a.byteOffset >= b.byteOffset && a.byteOffset < b.byteOffset + b.length;
  for (const outer of arrays) {
    const inner = arrays.find((array) => array !== outer && startsWithin(array, outer));
    if (inner === undefined) continue;
    const names = [outer, inner].map((array) => `state${formatPath(paths.get(array)!)}`);
    return `${names.join(' and ')} share a buffer, but their copies do not. Store an offset instead of a subarray, or give the role replay: true and a view function.`;
  }
  return undefined;
}
