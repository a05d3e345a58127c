/**
 * Nicola Santoro's Yo-Yo leader election, after the specification by Ludovic Yvoz and Stephan Merz
 * (`YoYo/YoYoAllGraphs.tla` in tlaplus/Examples at 32a32c7, MIT licence).
 * It starts from each of the 728 connected graphs of 5 nodes, and has 26,731 states.
 * It stands for a user's first port, so do not tune it.
 */

import { Map, Set } from 'immutable';
import {
  allSubsets,
  anyStep,
  behaviour,
  eventually,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
  value,
  weak,
} from '../../../checker/index.ts';

const N = 5;
const nodes = Array.from({ length: N }, (_, i) => i + 1);

type Down = { phase: 'down'; sndr: number; val: number };
type Up = { phase: 'up'; sndr: number; reply: 'yes' | 'no'; prune: boolean };
type Message = Down | Up;
interface State {
  readonly active: Map<number, boolean>;
  readonly phase: Map<number, 'down' | 'up'>;
  readonly incoming: Map<number, Set<number>>;
  readonly outgoing: Map<number, Set<number>>;
  readonly mailbox: Map<number, Set<Message>>;
}

const downMsg = (sndr: number, val: number) => value<Down>({ phase: 'down', sndr, val });
const upMsg = (sndr: number, reply: 'yes' | 'no', prune: boolean) =>
  value<Up>({ phase: 'up', sndr, reply, prune });
const perNode = <V>(f: (n: number) => V) => Map<number, V>(nodes.map((n) => [n, f(n)]));
const downs = (s: State, n: number) =>
  s.mailbox.get(n)!.filter((m): m is Down => m.phase === 'down');
const ups = (s: State, n: number) => s.mailbox.get(n)!.filter((m): m is Up => m.phase === 'up');
const senders = (messages: Set<Message>) => messages.map((m) => m.sndr);

function kind(s: State, n: number) {
  const noneIn = s.incoming.get(n)!.isEmpty();
  const noneOut = s.outgoing.get(n)!.isEmpty();
  return noneIn && noneOut ? 'leader' : noneIn ? 'source' : noneOut ? 'sink' : 'internal';
}

const edges = nodes.flatMap((m) => nodes.filter((n) => m < n).map((n) => Set([m, n])));
function isConnected(graph: Set<Set<number>>) {
  let reached = Set([1]);
  for (let i = 1; i < N; i++)
    reached = reached.union(...graph.filter((e) => e.some((n) => reached.has(n))));
  return reached.size === N;
}

function down(s: State, n: number): Partial<State> | false {
  const k = kind(s, n);
  if (!s.active.get(n) || k === 'leader' || s.phase.get(n) !== 'down') return false;
  let val = n;
  if (k !== 'source') {
    const received = downs(s, n);
    if (!senders(received).equals(s.incoming.get(n))) return false;
    val = received.map((m) => m.val).min()!;
  }
  const outgoing = s.outgoing.get(n)!;
  return {
    mailbox: s.mailbox.map((box, m) => (outgoing.has(m) ? box.add(downMsg(n, val)) : box)),
    phase: s.phase.set(n, 'up'),
  };
}

function up(s: State, n: number): Partial<State>[] | false {
  const k = kind(s, n);
  if (!s.active.get(n) || k === 'leader' || s.phase.get(n) !== 'up') return false;
  const incoming = s.incoming.get(n)!;
  const outgoing = s.outgoing.get(n)!;
  const replies = ups(s, n);
  if (!senders(replies).equals(outgoing)) return false;
  const refused = senders(replies.filter((m) => m.reply === 'no'));
  const pruned = senders(replies.filter((m) => m.prune));
  const phase = s.phase.set(n, 'down');
  if (k === 'source') {
    return [
      {
        phase,
        mailbox: s.mailbox.update(n, (box) => box!.subtract(replies)),
        incoming: s.incoming.set(n, refused.subtract(pruned)),
        outgoing: s.outgoing.set(n, outgoing.subtract(refused, pruned)),
      },
    ];
  }
  const offers = downs(s, n).filter((m) => incoming.has(m.sndr));
  const values = offers.map((m) => m.val);
  const min = values.min()!;
  const isLoneSink = k === 'sink' && incoming.size === 1;
  // Every way to keep one sender for each value.
  let keeps = [Map<number, number>()];
  for (const v of values.sort()) {
    keeps = keeps.flatMap((keep) =>
      senders(offers.filter((m) => m.val === v))
        .sort()
        .toArray()
        .map((m) => keep.set(v, m)),
    );
  }
  return keeps.map((keep) => {
    const agreed = refused.isEmpty();
    const mailbox = s.mailbox.map((box, m) => {
      if (!incoming.has(m)) return m === n ? box.subtract(replies, offers) : box;
      const { val } = offers.find((offer) => offer.sndr === m)!;
      return box.add(
        upMsg(
          n,
          agreed && val === min ? 'yes' : 'no',
          m !== keep.get(val) || (agreed && isLoneSink),
        ),
      );
    });
    return {
      phase,
      mailbox,
      active: s.active.set(n, !isLoneSink),
      incoming: s.incoming.set(
        n,
        agreed ? Set(isLoneSink ? [] : [keep.get(min)!]) : refused.subtract(pruned),
      ),
      outgoing: s.outgoing.set(
        n,
        outgoing.subtract(refused, pruned).union((agreed ? keep.delete(min) : keep).values()),
      ),
    };
  });
}

const yoyo = system({
  name: 'yoyo',
  define: () =>
    behaviour<State>(
      allSubsets(edges)
        .filter(isConnected)
        .map((graph) => ({
          active: perNode(() => true),
          phase: perNode<Message['phase']>(() => 'down'),
          mailbox: perNode(() => Set<Message>()),
          incoming: perNode((n) => Set(nodes.filter((m) => m < n && graph.has(Set([m, n]))))),
          outgoing: perNode((n) => Set(nodes.filter((m) => m > n && graph.has(Set([m, n]))))),
        })),
      { down: forEach(nodes, down), up: forEach(nodes, up) },
    ),
});

const terminated = (s: State) =>
  nodes.every(
    (n) => (n === 1 ? kind(s, n) === 'leader' : !s.active.get(n)) && s.mailbox.get(n)!.isEmpty(),
  );
const enabled = (s: State) =>
  nodes.some((n) => down(s, n) !== false || (up(s, n) || []).length > 0);

export const yoyoSpec: Spec = spec(yoyo, {
  about: 'Yo-Yo elects the least node in every connected graph',
  properties: [
    invariant('TypeOK', (s) =>
      nodes.every((n) => {
        const box = s.mailbox.get(n)!;
        return (
          typeof s.active.get(n) === 'boolean' &&
          ['down', 'up'].includes(s.phase.get(n)!) &&
          s.incoming.get(n)!.isSubset(nodes) &&
          s.outgoing.get(n)!.isSubset(nodes) &&
          box.every(
            (m) =>
              nodes.includes(m.sndr) &&
              (m.phase === 'down'
                ? nodes.includes(m.val) && s.outgoing.get(m.sndr)!.has(n)
                : s.outgoing.get(n)!.has(m.sndr)) &&
              box.count((other) => other.phase === m.phase && other.sndr === m.sndr) === 1,
          )
        );
      }),
    ),
    invariant('NeighborInv', ({ incoming, outgoing, mailbox }) =>
      nodes.every((m) =>
        nodes.every(
          (n) =>
            outgoing.get(n)!.has(m) ===
            (incoming.get(m)!.has(n) ||
              (outgoing.get(m)!.has(n)
                ? mailbox.get(m)!.has(upMsg(n, 'no', false)) ||
                  mailbox.get(n)!.has(upMsg(m, 'no', false))
                : mailbox.get(n)!.has(upMsg(m, 'yes', true)) ||
                  mailbox.get(n)!.has(upMsg(m, 'no', true)))),
        ),
      ),
    ),
    invariant('FinishIffTerminated', (s) => !enabled(s) === terminated(s)),
    eventually('Liveness', terminated, { fairness: weak(anyStep) }),
  ],
});
