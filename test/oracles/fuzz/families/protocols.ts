// Protocols of two to four processes, with every kind of network and fault, timers, a history variable and bounds.
import { type Map, Set } from 'immutable';
import {
  atMost,
  atMostOverall,
  each,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  observe,
  type ProcessId,
  reachable,
  reachableStep,
  type Spec,
  some,
  spec,
  stepInvariant,
  value,
} from '../../../../checker/index.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import type {
  About,
  AboutPair,
  AboutStep,
} from '../../../../checker/language/property/property.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { FAULTS } from '../../../../checker/language/spec/faults.ts';
import { type Properties, safetyProperties, type TinyModel } from '../properties.ts';
import {
  type DrawRoles,
  type Local,
  localAtom,
  protocol,
  type RoleName,
  reactingRoles,
} from '../protocol-roles.ts';
import { allOf, type Condition, not, type RandomSource, times } from '../random-source.ts';

interface History {
  /** A Map with a key for each process has a slot for each, of which an event writes only one. */
  readonly first: Map<ProcessId, number>;
  readonly second: number;
  readonly who: Set<ProcessId>;
}

type Locals = Record<RoleName, Local>;
export type Subject = ProtocolSubject<Locals, History | undefined>;
type World = Subject['world'];
type Environment = EnvironmentDefinition<RoleName>;

export interface TinyProtocol extends TinyModel<Subject> {
  readonly hasTimers: boolean;
  /** Draws a simple condition on one process. */
  readonly processAtom: () => Condition<Local, About<World>>;
}

const NETWORKS: readonly Environment[] = [
  {},
  {},
  { network: 'fifo' },
  { network: 'fifo' },
  { network: 'fifo', capacity: 1 },
  { ignored: 'kept' },
  { equalMessages: 'merged' },
  { network: 'fifo', equalMessages: 'merged' },
];

const UNTIMED_FAULTS: readonly Environment[] = [
  {},
  {},
  { faults: { loss: 1 } },
  { faults: { loss: 'unlimited' } },
  { faults: { duplication: 1 } },
  { faults: { loss: 1, duplication: 1 } },
  { faults: { crash: 1 } },
  { faults: { crash: 1, restart: 1 } },
  { faults: { crash: 1, restart: 1 }, connections: 'all' },
  { faults: { crash: 'unlimited', restart: 'unlimited' }, connections: ['m'] },
  { faults: { crash: 1, restart: 1, tornWrite: 1 } },
  { faults: { crash: 1, tornWrite: 'unlimited', partition: 'unlimited' } },
  { faults: { crash: 1, restart: 1, diskLoss: 1 }, connections: 'all' },
  { faults: { pause: 1 } },
  { faults: { pause: 'unlimited' } },
  { faults: { partition: 1 }, partitions: 'single-link' },
  { faults: { partition: 'unlimited' }, partitions: 'both' },
  { faults: { partition: 1 }, partitions: 'one-way' },
  { faults: { byzantine: 1 } },
];

const TIMED_FAULTS: readonly Environment[] = [
  {},
  { faults: { crash: 1, restart: 1 } },
  { faults: { pause: 1 } },
  { faults: { jump: 1 }, jumpBy: 2 },
  { faults: { crash: 1, tornWrite: 1, diskLoss: 1 } },
  { drift: 1 },
  { synchronous: true },
  { synchronous: true, faults: { late: 1 } },
  { synchronous: true, faults: { partition: 1 } },
  { synchronous: true, faults: { pause: 1 } },
  { synchronous: true, faults: { crash: 1 } },
];

function environmentOf({ oneIn, pick }: RandomSource, hasTimers: boolean): Environment {
  const faults = pick(...(hasTimers ? TIMED_FAULTS : UNTIMED_FAULTS));
  const only = [pick('a', 'b')];
  return {
    ...pick(...NETWORKS.filter(({ ignored }) => !(ignored && faults.synchronous))),
    ...faults,
    ...(!oneIn(3) && {
      crashing: only,
      pausing: only,
      jumping: only,
      partitioning: only,
      lying: only,
    }),
  };
}

function observed(
  random: RandomSource,
  model: Protocol<Locals, unknown>,
): Protocol<Locals, unknown, History | undefined> {
  const note = () => {
    const [isNoted, field] = [localAtom(random), random.pick('first', 'second')];
    return (_: Local, after: Local, self: ProcessId) =>
      isNoted(after) ? value({ field, self }) : undefined;
  };
  const isOrdered = random.oneIn(2);
  return observe(model, {
    initial: ({ a, b }) => ({
      first: a.merge(b).map(({ y }) => y),
      second: 0,
      who: Set<ProcessId>(),
    }),
    note: { a: note(), b: note() },
    record: (old: History, { field, self }: { field: 'first' | 'second'; self: ProcessId }) => {
      if (field === 'first') return { ...old, first: old.first.set(self, 1) };
      if (!isOrdered) return { ...old, second: Math.min(2, old.second + 1) };
      return old.first.get(self) === 1 ? { ...old, second: 1, who: old.who.add(self) } : old;
    },
  });
}

function worldAtom(
  { below, oneIn, pick }: RandomSource,
  isObserved: boolean,
): (world: World) => boolean {
  const [kind, count] = [pick('m', 'n'), below(3)];
  if (isObserved && oneIn(2))
    return pick<(world: World) => boolean>(
      ({ history }) => history?.second === count,
      ({ history }) => history?.first.count((one) => one > 0) === count,
      ({ history }) => history?.who.isEmpty() === false,
    );
  return pick<(world: World) => boolean>(
    ({ inFlight }) => inFlight.size === count,
    ({ inFlight }) => inFlight.isEmpty(),
    ({ inFlight }) => inFlight.some(({ message }) => message.kind === kind),
    ({ faults }) => FAULTS.some((fault) => faults[fault] > 0),
  );
}

function processAtomOf(random: RandomSource, isObserved: boolean): Condition<Local, About<World>> {
  const [isLocal, isAround, ticks] = [
    localAtom(random),
    worldAtom(random, isObserved),
    random.below(2),
  ];
  if (random.oneIn(2)) return isLocal;
  return random.pick<Condition<Local, About<World>>>(
    ({ peer }) => peer !== null,
    (_, { world }) => isAround(world),
    (_, { world, self }) => !world.isUp(self) || world.isPaused(self) || world.isByzantine(self),
    ({ peer }, { world, self }) => peer !== null && world.isCut(peer, self),
    (_, { world, self }) => world.remaining(self, 't') === ticks,
    (_, { world, self }) => world.inFlight.some(({ to }) => to === self),
  );
}

export function tinyProtocol(
  random: RandomSource,
  drawRoles: DrawRoles,
  isCyclic = false,
): TinyProtocol {
  const { below, oneIn, pick } = random;
  const [hasTimers, isObserved] = [oneIn(3), oneIn(3)];
  const environment = environmentOf(random, hasTimers);
  const features = { hasTimers, isCyclic, hasAlphabet: environment.faults?.byzantine === 1 };
  const { a, b, count } = drawRoles(random, features);
  const roles = { a: { count, symmetric: true, role: a }, b: { count: 1, role: b } };
  const plain = protocol<Locals>({ name: 'protocol', roles: () => roles });
  const model = isObserved ? observed(random, plain) : plain;
  const processAtom = () => processAtomOf(random, isObserved);
  const stateAtom = (): ((state: Subject['view']) => boolean) => {
    const [name, holds] = [pick('a', 'b'), localAtom(random)];
    return oneIn(3) ? (state) => state[name].every(holds) : (state) => state[name].some(holds);
  };
  const atom = (): Condition<Subject['view'], World> => {
    const [name, holds] = [pick('a', 'b'), processAtom()];
    return oneIn(2)
      ? stateAtom()
      : (state, world) => state[name].some((local, self) => holds(local, { self, world }));
  };
  const isBeyond = allOf(1 + below(2), atom);
  const isFinite = environment.equalMessages !== undefined || environment.capacity !== undefined;
  const bounds = {
    ...(!isFinite &&
      (isCyclic || features.hasAlphabet || oneIn(2)) && {
        flight: messagesInFlight<Subject>(1 + below(2)),
      }),
    ...(oneIn(4) && {
      sum: atMost<Subject, RoleName>(2, pick('a', 'b'), ({ x, y }) => (x > 0 ? x + y : 0)),
    }),
    ...(oneIn(5) && {
      whole: atMostOverall<Subject>(0, (state, world) =>
        Number(state.b.some(({ x }) => x > 0) && isBeyond(state, world)),
      ),
    }),
  };
  const specWith = (properties: Properties<Subject>) =>
    spec<Subject, unknown, string>(model, {
      about: 'a tiny protocol',
      properties,
      bounds,
      ...environment,
    });
  return { hasTimers, atom, stateAtom, processAtom, specWith };
}

/** Properties of each process, each pair and each step of a role. */
const roleProperties = (random: RandomSource, { processAtom }: TinyProtocol): Properties<Subject> =>
  times(8, (index) => {
    const { below, pick } = random;
    const [name, role, holds] = [`role ${index}`, pick('a', 'b'), allOf(1 + below(3), processAtom)];
    const [first, second] = [processAtom(), localAtom(random)];
    const isPair = (one: Local, other: Local, { first: self, world }: AboutPair<World>) =>
      first(one, { self, world }) && second(other);
    const [from, cause] = [
      localAtom(random),
      pick('act', 'deliver', 'timer', 'restart', undefined),
    ];
    const isStep = (before: Local, after: Local, { kind }: AboutStep) =>
      from(before) && second(after) && kind === (cause ?? kind);
    return pick(
      () => invariant<Subject>(name, each(role, not(holds))),
      () => invariant<Subject>(name, some(role, not(holds))),
      () => reachable<Subject>(name, some(role, holds)),
      () =>
        invariant<Subject>(
          name,
          eachPair('a', (one, other, about) => !isPair(one, other, about)),
        ),
      () => reachable<Subject>(name, eachPair('a', isPair)),
      () =>
        stepInvariant<Subject>(
          name,
          eachStep(role, (before, after, about) => !isStep(before, after, about)),
        ),
      () => reachableStep<Subject>(name, eachStep(role, isStep)),
    )();
  });

export function protocols(random: RandomSource): Spec {
  const model = tinyProtocol(random, reactingRoles, random.oneIn(6));
  return model.specWith([...safetyProperties(random, model, 8), ...roleProperties(random, model)]);
}
