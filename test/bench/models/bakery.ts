/**
 * The bakery algorithm for mutual exclusion, after the PlusCal specification by Leslie Lamport and Stephan Merz
 * (`Bakery-Boulangerie/Bakery.tla` in tlaplus/Examples at 32a32c7, MIT licence), with one action for each label.
 * With 3 processes and tickets up to 2, it has 1,156,334 states.
 * It stands for a user's first port, so do not tune it.
 */
import { Map, Set } from 'immutable';
import { behaviour, forEach, invariant, type Spec, spec, system } from '../../../checker/index.ts';
import type { Action } from '../../../checker/language/model/system.ts';

const N = 3;
const MAX_TICKET = 2;
const LABELS = ['ncs', 'e1', 'e2', 'e3', 'e4', 'w1', 'w2', 'cs', 'exit'] as const;
type Label = (typeof LABELS)[number];

interface State {
  readonly pc: Map<number, Label>;
  readonly num: Map<number, number>;
  readonly flag: Map<number, boolean>;
  readonly unchecked: Map<number, Set<number>>;
  readonly max: Map<number, number>;
  readonly nxt: Map<number, number>;
}

const procs = Array.from({ length: N }, (_, i) => i + 1);
const tickets = Array.from({ length: MAX_TICKET + 1 }, (_, i) => i);
const perProc = <V>(v: V) => Map<number, V>(procs.map((p) => [p, v]));
const others = (self: number) => Set(procs).delete(self);

const initial: State = {
  pc: perProc<Label>('ncs'),
  num: perProc(0),
  flag: perProc(false),
  unchecked: perProc(Set<number>()),
  max: perProc(0),
  nxt: perProc(1),
};

// Writes are not atomic: a register may hold any value until its write is complete.
const scrambleFlag = (s: State, self: number) => ({ flag: s.flag.set(self, !s.flag.get(self)) });
const scrambleNum = (s: State, self: number) => tickets.map((k) => ({ num: s.num.set(self, k) }));

const at = (
  label: Label,
  step: (s: State, self: number) => Partial<State> | Partial<State>[] | false,
) => forEach(procs, (s: State, self) => s.pc.get(self) === label && step(s, self));

const actions: Record<Label, Action<State>> = {
  ncs: at('ncs', (s, self) => ({ pc: s.pc.set(self, 'e1') })),
  e1: at('e1', (s, self) => [
    scrambleFlag(s, self),
    {
      flag: s.flag.set(self, true),
      unchecked: s.unchecked.set(self, others(self)),
      max: s.max.set(self, 0),
      pc: s.pc.set(self, 'e2'),
    },
  ]),
  e2: at('e2', (s, self) => {
    const unchecked = s.unchecked.get(self)!;
    if (unchecked.isEmpty()) return { pc: s.pc.set(self, 'e3') };
    return procs
      .filter((i) => unchecked.has(i))
      .map((i) => ({
        unchecked: s.unchecked.set(self, unchecked.delete(i)),
        max: s.max.set(self, Math.max(s.max.get(self)!, s.num.get(i)!)),
      }));
  }),
  e3: at('e3', (s, self) => [
    ...scrambleNum(s, self),
    ...tickets
      .filter((k) => k > s.max.get(self)!)
      .map((k) => ({ num: s.num.set(self, k), pc: s.pc.set(self, 'e4') })),
  ]),
  e4: at('e4', (s, self) => [
    scrambleFlag(s, self),
    {
      flag: s.flag.set(self, false),
      unchecked: s.unchecked.set(self, others(self)),
      pc: s.pc.set(self, 'w1'),
    },
  ]),
  w1: at('w1', (s, self) => {
    const unchecked = s.unchecked.get(self)!;
    if (unchecked.isEmpty()) return { pc: s.pc.set(self, 'cs') };
    return procs
      .filter((i) => unchecked.has(i) && !s.flag.get(i))
      .map((i) => ({ nxt: s.nxt.set(self, i), pc: s.pc.set(self, 'w2') }));
  }),
  w2: at('w2', (s, self) => {
    const other = s.nxt.get(self)!;
    const mine = s.num.get(self)!;
    const theirs = s.num.get(other)!;
    const goesFirst = theirs === 0 || mine < theirs || (mine === theirs && self < other);
    return (
      goesFirst && {
        unchecked: s.unchecked.set(self, s.unchecked.get(self)!.delete(other)),
        pc: s.pc.set(self, 'w1'),
      }
    );
  }),
  cs: at('cs', (s, self) => ({ pc: s.pc.set(self, 'exit') })),
  exit: at('exit', (s, self) => [
    ...scrambleNum(s, self),
    { num: s.num.set(self, 0), pc: s.pc.set(self, 'ncs') },
  ]),
};

const bakery = system({ name: 'bakery', define: () => behaviour<State>(initial, actions) });

export const bakerySpec: Spec = spec(bakery, {
  about: 'the bakery algorithm admits one process at a time, even without atomic registers',
  properties: [
    invariant('TypeOK', (s) =>
      procs.every(
        (p) =>
          tickets.includes(s.num.get(p)!) &&
          typeof s.flag.get(p) === 'boolean' &&
          s.unchecked.get(p)!.isSubset(procs) &&
          tickets.includes(s.max.get(p)!) &&
          procs.includes(s.nxt.get(p)!) &&
          LABELS.includes(s.pc.get(p)!),
      ),
    ),
    invariant('MutualExclusion', ({ pc }) => pc.count((label) => label === 'cs') <= 1),
  ],
});
