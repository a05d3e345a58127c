import { thrownMessage } from '../../errors.ts';
import type { Finding } from '../../findings/finding.ts';
import { callerLocation } from '../../findings/stack.ts';
import { RandomChoices } from '../../sources/random-choices.ts';
import { exactForm } from '../../values/canonical.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { differences } from '../../values/differences.ts';
import { randomNumbers } from '../../values/random-numbers.ts';
import type { HandlerCall } from './call.ts';
import { type FormFields, pathText, reject, USE_REPLAY } from './form.ts';
import type { Input, Life } from './storage.ts';

/** A call on a thawed object, with its result and a function that repeats it on a living one. */
interface Edge {
  readonly call: HandlerCall;
  readonly local: FormFields | undefined;
  readonly input: Input | undefined;
  /** Undefined if the call was abandoned or threw. */
  readonly next?: FormFields | undefined;
  readonly result: FormFields;
  readonly relive: (life: Life) => FormFields;
}

const nameOf = ({ input }: Edge): string => input?.[1] ?? 'initial';
const nodeOf = ({ call }: Edge, local: FormFields) => `${call.context.self} ${canonicalKey(local)}`;

/** The calls of each function that are recorded. The walks take this many steps, and one more for each recorded call. */
const CALLS = 512;

/**
 * Tests that copying loses nothing: an object that was thawed must behave like one that has lived through the same inputs. The calls of a
 * search form a graph of local states, in which a call without a visible effect is a loop. Seeded random walks through it repeat the calls on
 * one object, so state that hides anywhere accumulates.
 */
export class CopyGuard {
  readonly choices = new RandomChoices();
  readonly #edges = new Map<string, Map<string, Edge>>();
  readonly #counts = new Map<string, number>();
  #clock: ReturnType<typeof callerLocation> | undefined;

  noteClock(): undefined {
    this.#clock ??= callerLocation();
  }

  note(edge: Edge): void {
    const { call, local, input } = edge;
    const count = this.#counts.get(nameOf(edge)) ?? 0;
    if (count === CALLS) return;
    const from = local ? nodeOf(edge, local) : '';
    const known = this.#edges.get(from) ?? new Map<string, Edge>();
    const key = canonicalKey([call.context.self, call.picks, input]);
    if (!known.has(key)) this.#counts.set(nameOf(edge), count + 1);
    this.#edges.set(from, known.set(key, known.get(key) ?? edge));
  }

  /** @param run runs each repeated call @throws ModelError if a living object and its copy differ */
  check(role: string, run: (call: () => FormFields) => FormFields): void {
    const random = randomNumbers(1);
    const anyOf = (edges: readonly Edge[]) => edges[random(edges.length)];
    const from = (node: string) => [...(this.#edges.get(node)?.values() ?? [])];
    const all = [...this.#edges.keys()].flatMap(from);
    for (let left = CALLS + all.length, count = 0; left > 0; left--, count++) {
      const [life, names]: [Life, string[]] = [{}, []];
      // Half of the walks begin with a thawed object, as after a crash, and so reach deep states.
      let edge = anyOf(count % 2 === 0 ? from('') : all);
      for (let length = 2 << ((count >> 1) % 8); edge && length >= 0; length--, left--) {
        const { relive, result } = edge;
        const lived = run(() => attempt(() => relive(life)));
        names.push(nameOf(edge));
        if (canonicalKey(lived) !== canonicalKey(result)) differ(role, names, result, lived, life);
        // An abandoned call may have changed the object, so it can only come last.
        const later = edge.next ? from(nodeOf(edge, edge.next)) : [];
        edge = anyOf(later.filter(({ next }) => next || length === 1)) ?? anyOf(later);
      }
    }
  }

  findings(subject: string): readonly Finding[] {
    const remedy = 'Take the value from choose([ … ]). If it is only stored, accept this warning.';
    const seen = `Role ${subject} reads the clock, which stands still during a check.`;
    const why =
      'All readings were equal, so deadlines and the order of timestamps were not tested.';
    const clock = { code: 'clock-stands-still', subject, seen, why, remedy } as const;
    const random = this.choices.findings().map((one) => ({ ...one, remedy }));
    return this.#clock ? [...random, { ...clock, location: this.#clock() }] : random;
  }
}

function attempt(run: () => FormFields): FormFields {
  try {
    return run();
  } catch (error) {
    return { exception: thrownMessage(error) };
  }
}

function differ(
  role: string,
  calls: string[],
  copied: FormFields,
  lived: FormFields,
  life: Life,
): never {
  const [change = 'a hidden field differs'] = differences(exactForm(copied), exactForm(lived));
  const closures = [...(life.instance?.closures.values() ?? [])].slice(0, 5);
  const suspects = closures.map((path) => `the function state${pathText(path)}, `).join('');
  return reject(
    `role ${role} has state that a copy of its object loses.\n` +
      `  calls: ${calls.length > 12 ? '…, ' : ''}${calls.slice(-12).join(', ')}\n` +
      `  with copies → with one object: ${change}\n` +
      `Look for it in ${suspects}a WeakMap, a module, or an order that unordered ignores. ${USE_REPLAY}`,
  );
}
