// Tiny protocols whose nodes report to a learner, which the covering search does not analyse, with histories that depend on the order of events.
import assert from 'node:assert';
import { List } from 'immutable';
import {
  observe,
  type ProcessId,
  type Spec,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { Asymmetry } from '../../../../checker/language/errors.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { type RandomSource, times } from '../random-source.ts';
import { compareAnyNetwork } from './compare.ts';
import {
  type Fact,
  FIRST,
  type History,
  type Local,
  type Locals,
  roleOf,
  specWith,
  withHistory,
} from './protocols.ts';

type Message = { readonly kind: 'a' | 'b'; readonly term: number };
const { role, protocol, step, sendAll } = vocabulary<Message, 'node' | 'hub', string>();

/** It only listens, except that some answer in their last local states, and so turn out to be active after the first guess. */
function learnerOf({ below, oneIn }: RandomSource) {
  const answersLate = oneIn(4);
  const handler = () => {
    const table = times(6, () => ({ x: below(3), isIgnored: oneIn(3), remembers: oneIn(4) }));
    return (local: Local, { from, term }: Message & { from: ProcessId }) => {
      const { x, isIgnored, remembers } = table[3 * Number(term > local.term) + local.x]!;
      const next = {
        term: Math.max(local.term, term),
        x: Math.max(local.x, x),
        who: remembers ? from : local.who,
      };
      const receivers = answersLate && local.x === 2 ? [from] : [];
      return !isIgnored && step(next, sendAll(receivers, { kind: 'b', term }));
    };
  };
  return role<Local>({ initial: () => FIRST, on: { a: handler(), b: handler() } });
}

function reporterOf(random: RandomSource) {
  const node = roleOf(random, 'node', 0);
  const kinds = times(3, () => random.pick('a', 'b', undefined));
  return role<Local>({
    ...node,
    actions: {
      ...node.actions,
      report(local, { all }) {
        const kind = kinds[local.x];
        return kind !== undefined && step(local, sendAll(all('hub'), { kind, term: local.term }));
      },
    },
  });
}

type Recorder = (seen: List<Fact>, fact: Fact) => List<Fact>;

/** Each keeps at most two facts, so that the oracle ends. */
const RECORDERS: readonly Recorder[] = [
  (seen, fact) => seen.push(fact).take(2),
  (seen, fact) => seen.push(fact).takeLast(2),
  // An event that changes nothing at first matters later.
  (seen, fact) => (seen.isEmpty() && fact.term === 0 ? seen : seen.push(fact).take(2)),
  (seen, fact) => (seen.size === 2 ? List() : seen.push(fact)),
];

/** A history of a few kinds of step, in their order. */
function withOrderedHistory(
  { oneIn }: RandomSource,
  model: Protocol<Locals, unknown>,
  record: Recorder,
): Protocol<Locals, unknown, History> {
  const noteOf = (rarity: number) => {
    const noted = times(9, () => oneIn(rarity));
    return (before: Local, { x, term }: Local, by: ProcessId) =>
      noted[3 * before.x + x] ? value({ by, term }) : undefined;
  };
  return observe(model, {
    initial: { seen: List<Fact>() },
    note: { node: noteOf(4), hub: noteOf(10) },
    record: ({ seen }, fact: Fact) => ({ seen: record(seen, fact) }),
  });
}

const withAnyHistory: typeof withHistory = (random, model) =>
  random.oneIn(3)
    ? withHistory(random, model)
    : withOrderedHistory(random, model, random.pick(...RECORDERS));

export const learnerSpec = (random: RandomSource): Spec => specOf(random, withAnyHistory);

/** Its history leaves out the first node, so the search must either reject the declared symmetry or be unaffected by it. */
export const asymmetricHistorySpec = (random: RandomSource): Spec =>
  specOf(random, (_, model) =>
    withOrderedHistory(random, model, (seen, fact) =>
      `${fact.by}` === 'node-1' ? seen : List([fact]),
    ),
  );

export async function compareUnlessRejected(spec: Spec, random: RandomSource): Promise<unknown> {
  try {
    const differences = compareAnyNetwork(configure(spec), random);
    assert.deepEqual(differences ?? [], []);
    return differences;
  } catch (error) {
    if (error instanceof Asymmetry) return error;
    throw error;
  }
}

function specOf(random: RandomSource, addHistory: typeof withHistory): Spec {
  const [nodes, hubs] = random.pick([2, 1], [2, 1], [1, 1], [1, 2]);
  const roles = {
    node: { count: nodes, symmetric: true, role: reporterOf(random) },
    hub: { count: hubs, symmetric: true, role: learnerOf(random) },
  };
  const model = protocol<Locals>({ name: 'learners', roles: () => roles });
  return specWith(random, model, false, addHistory);
}
