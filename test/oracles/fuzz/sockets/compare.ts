// Turns a plan into a spec, for the fuzzer and for a comparison with the naive search.

import { deepStrictEqual } from 'node:assert';
import {
  deadlockFree,
  each,
  invariant,
  leadsTo,
  messagesInFlight,
  type ProcessId,
  type Spec,
  spec,
  stepsOf,
  strong,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { mapValues } from '../../../../checker/language/collections.ts';
import type { ProcessContext } from '../../../../checker/language/model/role.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import type { FairTerm } from '../../../../checker/language/property/fairness.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import type { Properties } from '../properties.ts';
import { type RandomSource, times } from '../random-source.ts';
import { type NaiveResult, naiveSearch, type Tag } from './naive.ts';
import { drawPlan, type Effect, type Kind, type Plan, type RolePlan, VALUES } from './plan.ts';

type Name = 'a' | 'b';
type Subject = ProtocolSubject<Record<Name, number>, undefined>;
type Environment = EnvironmentDefinition<Name>;

const { role, protocol, step, send, close } = vocabulary<{ kind: Kind }, Name, 't'>();
const MAX_STATES = 300;

function stepOf(
  { next, outputs }: Effect,
  { self, peers, all }: ProcessContext<Name>,
  back?: ProcessId,
) {
  const across = all(self.role === 'a' ? 'b' : 'a');
  const targets = { across, peers, self: [self], back: back ? [back] : across };
  return step(
    next,
    outputs.flatMap(([target, kind]) =>
      kind === 'close'
        ? targets[target].filter((to) => to !== self).map((to) => close(to))
        : targets[target].map((to) => send(to, { kind })),
    ),
  );
}

const react = (effect: Effect | undefined, context: ProcessContext<Name>, back?: ProcessId) =>
  effect && stepOf(effect, context, back);

const roleOf = ({ isDurable, first, act, recover, on, onDisconnect }: RolePlan, hasTimer = false) =>
  role<number>({
    initial: (context) => stepOf(first, context),
    durable: isDurable ? 'everything' : [],
    actions: { act: (me, context) => react(act[me], context) },
    recover: (me, context) => react(recover[me], context),
    on: {
      m: (me, { from }, context) => react(on.m[me], context, from),
      n: (me, { from }, context) => react(on.n[me], context, from),
    },
    ...(onDisconnect && {
      onDisconnect: (me, { peer, reconnected }, context) =>
        react(onDisconnect[reconnected ? 'reconnected' : 'closed'][me], context, peer),
    }),
    ...(hasTimer && {
      initialTimers: { t: 1 },
      timers: { t: (me, context) => react(recover[me], context) },
    }),
  });

function specOf(plan: Plan, properties: Properties<Subject>, extra: Environment = {}): Spec {
  const roles = {
    a: { count: plan.countOfA, symmetric: true, role: roleOf(plan.roles.a) },
    b: { count: 1, role: roleOf(plan.roles.b, extra.synchronous) },
  };
  return spec<Subject, unknown, string>(protocol({ name: 'sockets', roles: () => roles }), {
    about: 'a tiny protocol over sockets',
    network: plan.network,
    connections: plan.connections,
    crashing: [plan.crashing],
    ...(plan.isMerged
      ? { equalMessages: 'merged', capacity: plan.inFlight }
      : { bounds: { inFlight: messagesInFlight(plan.inFlight) } }),
    ...extra,
    faults: {
      ...mapValues(plan.budget, (max) => (max === Infinity ? 'unlimited' : max)),
      ...extra.faults,
    },
    properties,
  });
}

/** Each is named after the key in `NaiveResult.depths` that violates it. */
const INVARIANTS = times(2 * VALUES * VALUES, (index) => {
  const [ofA, ofB, awaits] = [
    index % VALUES,
    Math.floor(index / VALUES) % VALUES,
    index >= VALUES * VALUES,
  ];
  return invariant<Subject>(
    `${ofA} ${ofB} ${awaits}`,
    ({ a, b }, { awaitsNotice }) =>
      !(a.includes(ofA) && b.some((value, id) => value === ofB && awaitsNotice(id) === awaits)),
  );
});

/** The settings that the naive search lacks. */
const EXTRAS: readonly Environment[] = [
  {},
  {},
  { faults: { disconnect: 0 } },
  { faults: { duplication: 1 } },
  { faults: { pause: 'unlimited' }, pausing: ['b'] },
  { faults: { partition: 'unlimited' }, partitioning: ['b'] },
  { synchronous: true },
];

export function sockets(random: RandomSource): Spec {
  const { below, pick } = random;
  const plan = drawPlan(random);
  const liveness = times(pick(0, 3), (index) => {
    const [name, goal] = [pick('a', 'b'), below(VALUES + 1)];
    return leadsTo<Subject>(
      `live ${index}`,
      each(name, (_, { self, world }) => world.awaitsNotice(self)),
      each(name, (value, { self, world }) =>
        goal < VALUES ? value === goal : !world.awaitsNotice(self),
      ),
      {
        fairness: pick(weak, strong)(
          pick<FairTerm>('deliver', stepsOf(name), 'receive m'),
          pick('act', 'disconnect'),
        ),
      },
    );
  });
  const properties = [
    ...INVARIANTS,
    ...liveness,
    deadlockFree<Subject>('moves'),
    invariant<Subject>('busy', (_, { inFlight }) => !inFlight.isEmpty()),
  ];
  return specOf(plan, properties, pick(...EXTRAS));
}

/**
 * Compares counts, verdicts and the lengths of counterexamples, and throws if they differ.
 * @returns undefined if the protocol was skipped, because it is too large or no connection ends in it
 */
export async function compareWithSockets(random: RandomSource): Promise<NaiveResult | undefined> {
  const plan = drawPlan(random);
  const naive = naiveSearch(plan, MAX_STATES);
  const count = (...tags: readonly Tag[]) =>
    naive?.transitions.filter((one) => tags.some((tag) => one.includes(tag))).length;
  if (naive === undefined || count('disconnect', 'crash', 'close') === 0) return undefined;
  const { states, transitions, actions, decisions } = await fastEngine.explore(
    configure(specOf(plan, INVARIANTS)),
    {
      strategy: 'bfs',
      seed: 1,
      limits: { states: 2 * MAX_STATES },
      keepGoing: true,
    },
  );
  const taken = (action: string) => actions.find(({ name }) => name === action)?.taken ?? 0;
  deepStrictEqual(
    {
      states,
      transitions,
      breaks: taken('disconnect'),
      overtakes: taken('overtake'),
      notices: taken('onDisconnect'),
      verdicts: decisions.map((one) => (one.kind === 'found' ? one.path.steps.length : one.kind)),
    },
    {
      states: naive.states,
      transitions: naive.transitions.length,
      breaks: count('disconnect'),
      overtakes: count('overtake'),
      notices: count('closed', 'reconnected'),
      verdicts: INVARIANTS.map(({ name }) => naive.depths.get(name) ?? 'nothing'),
    },
  );
  return naive;
}
