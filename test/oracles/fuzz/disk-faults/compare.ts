// Turns a plan into a spec, and compares its check with the naive search.
import { deepStrictEqual } from 'node:assert';
import { Record } from 'immutable';
import {
  atMost,
  atMostOverall,
  each,
  invariant,
  messagesInFlight,
  type ProcessId,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { mapValues } from '../../../../checker/language/collections.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import type { RandomSource } from '../random-source.ts';
import { naiveSearch } from './naive.ts';
import {
  drawPlan,
  EMPTY,
  FIELDS,
  type Local,
  type Plan,
  type Reaction,
  react,
  sizeOf,
  sumOf,
} from './plan.ts';

type Subject = ProtocolSubject<{ node: Local }, undefined>;

const { role, protocol, step, send, start } = vocabulary<{ kind: 'm' | 'n' }, 'node', 't'>();
const LocalRecord = Record(EMPTY, 'Local');
const MAX_STATES = 150;
const ALL_LOCALS = [0, 1, 2].flatMap((a) =>
  [0, 1, 2].flatMap((b) => [0, 1, 2].map((c): Local => ({ a, b, c }))),
);

function roleOf(plan: Plan) {
  const stored = (local: Local): Local => (plan.isRecord ? LocalRecord(local) : local);
  const handler =
    (reaction: Reaction) =>
    ({ a, b, c }: Local, { self, peers }: { self: ProcessId; peers: readonly ProcessId[] }) => {
      const next = react(reaction, { a, b, c });
      return (
        next &&
        step(
          stored(next),
          reaction.sends.map((kind) => send(peers[0] ?? self, { kind })),
          reaction.startsTimer && start('t', 0),
        )
      );
    };
  return role<Local>({
    initial: () => stored(EMPTY),
    durable: plan.isEverything ? 'everything' : plan.durable,
    durableTimers: plan.hasDurableTimer ? ['t'] : [],
    actions: { act: handler(plan.action) },
    timers: { t: handler(plan.timer) },
    on: {
      m: (me, _, context) => handler(plan.on.m)(me, context),
      n: (me, _, context) => handler(plan.on.n)(me, context),
    },
    ...(plan.recover && { recover: handler(plan.recover) }),
  });
}

function specOf(plan: Plan): Spec {
  const node = { count: plan.processes, symmetric: true, role: roleOf(plan) };
  return spec<Subject, unknown, string>(protocol({ name: 'disks', roles: () => ({ node }) }), {
    about: 'a tiny protocol with disks',
    network: plan.isFifo ? 'fifo' : 'unordered',
    connections: plan.hasConnections ? 'all' : [],
    faults: mapValues(plan.budget, (max) => (max === Infinity ? 'unlimited' : max)),
    writeOrder: { node: plan.order },
    bounds: {
      inFlight: messagesInFlight(plan.bounds.inFlight),
      each: atMost(plan.bounds.each, 'node', (local) => sizeOf(plan, local)),
      overall: atMostOverall(plan.bounds.overall, ({ node }) =>
        node.reduce((sum, local) => sum + sumOf(local), 0),
      ),
    },
    properties: plan.forbidden.map((bad, index) =>
      invariant<Subject>(
        `p${index}`,
        each('node', (local) => FIELDS.some((field) => local[field] !== bad[field])),
      ),
    ),
  });
}

export const diskFaults = (random: RandomSource): Spec => specOf(drawPlan(random));

/**
 * Compares counts, verdicts and the lengths of counterexamples, and throws if they differ.
 * @returns false if the protocol was skipped, because it is too large or no disk fault happens in it
 */
export async function compareWithNaive(random: RandomSource): Promise<boolean> {
  // Few local states occur only after a pruned torn write, so each gets an invariant.
  const plan = { ...drawPlan(random), forbidden: ALL_LOCALS };
  const expected = naiveSearch(plan, MAX_STATES);
  if (expected === undefined || expected.tornWrites + expected.diskLosses === 0) return false;
  const { states, transitions, actions, decisions } = await fastEngine.explore(
    configure(specOf(plan)),
    {
      strategy: 'bfs',
      seed: 1,
      limits: { states: 2 * MAX_STATES },
      keepGoing: true,
    },
  );
  const [tornWrites, diskLosses] = ['tornWrite', 'diskLoss'].map(
    (fault) => actions.find(({ name }) => name === fault)?.taken ?? 0,
  );
  const verdicts = decisions.map((one) =>
    one.kind === 'found' ? one.path.steps.length : one.kind,
  );
  deepStrictEqual({ states, transitions, tornWrites, diskLosses, verdicts }, expected);
  return true;
}
