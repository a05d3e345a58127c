/** Symmetric protocols that are full of cycles, with draws, choices, faults, connections, timers and rising numbers. */

import type { Map as ImmutableMap } from 'immutable';
import {
  atRandom,
  each,
  eachChoice,
  messagesInFlight,
  type ProcessId,
  processes,
  type Rising,
  randomTicks,
  rising,
  type Spec,
  spec,
  stepsOf,
  vocabulary,
} from '../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import type { StatePredicate } from '../../../../checker/language/property/property.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import type { Properties } from '../properties.ts';
import { type RandomSource, times } from '../random-source.ts';
import {
  builtInProperty,
  fairnessOf,
  livenessProperty,
  type SymmetricModel,
  safetyProperty,
} from './properties.ts';

type Term = Rising<'term'>;
type Message = { readonly kind: 'token'; readonly by?: ProcessId; readonly term?: Term };

interface Node {
  readonly at: number;
  readonly holds: boolean;
  readonly term?: Term;
}

type Subject = ProtocolSubject<{ node: Node; source: boolean }, undefined>;
type Faults = NonNullable<EnvironmentDefinition<'node'>['faults']>;
type Local = (node: Node) => boolean;

const Term = rising('term');
const { close, protocol, role, send, start, step } = vocabulary<
  Message,
  'node' | 'source',
  'alarm'
>();

/** A function from one value of `at` to the next. */
const tableOf = ({ pick }: RandomSource): readonly number[] =>
  pick([0, 1], [1, 0], [1, 1], [0, 0], [1, 0]);

function localOf({ below, pick }: RandomSource): Local {
  const value = below(2);
  return pick<Local>(
    ({ at }) => at === value,
    ({ at, holds }) => holds || at === value,
    ({ at, holds }) => !holds && at === value,
  );
}

function propertiesOf(
  random: RandomSource,
  count: number,
  terms: SymmetricModel<Subject>['terms'],
  allowsSteps: boolean,
): Properties<Subject> {
  const { oneIn, pick } = random;
  const ids = processes('node', count);
  const relation = () => {
    const [one, two] = [localOf(random), oneIn(2) ? () => true : localOf(random)];
    return ({ node }: { node: ImmutableMap<ProcessId, Node> }, self: ProcessId, other: ProcessId) =>
      one(node.get(self)!) && two(node.get(other)!);
  };
  const model: SymmetricModel<Subject> = { ids, relation, terms, allowsSteps };
  const forEach = (holds: Local) => each<Subject, 'node'>('node', holds);
  const liveness = times(5, (index) => {
    const name = `property ${index}`;
    if (oneIn(3)) return livenessProperty(random, name, model);
    const [p, q, special] = [localOf(random), localOf(random), pick(...ids)];
    const predicates = pick<readonly [StatePredicate<Subject>, StatePredicate<Subject>]>(
      [forEach(p), forEach(q)],
      [forEach(p), forEach(q)],
      [({ node }) => node.some(p), ({ node }) => node.some(q)],
      [
        ({ node }) => node.some(p),
        ({ node }, { isUp }) => node.some((me, id) => isUp(id) && q(me)),
      ],
      [forEach(p), each<Subject, 'node'>('node', (me, { self }) => self !== special || q(me))],
    );
    const fairness = fairnessOf(random, terms());
    return builtInProperty<Subject>(random, name, predicates, {
      fairness,
      ...(oneIn(2) && { probability: 1 }),
    });
  });
  return [...liveness, safetyProperty(random, model)];
}

const source = role<boolean>({
  initial: () => false,
  actions: {
    issue: (isDone, { all }) =>
      !isDone && all('node').map((to) => step(true, send(to, { kind: 'token' }))),
  },
});

/** Nodes pass one token, which may name a process. They choose or draw its receiver. */
function tokenNode(random: RandomSource, isSigned: boolean) {
  const [onPass, onToken, onWork] = times(3, () => tableOf(random));
  const [isDrawn, worksWith] = [random.oneIn(2), random.below(3)];
  return {
    initial: () => ({ at: 0, holds: false }),
    actions: {
      pass: (
        { at, holds }: Node,
        { self, peers }: { self: ProcessId; peers: readonly ProcessId[] },
      ) => {
        const token: Message = { kind: 'token', ...(isSigned && { by: self }) };
        const steps = peers.map((to) =>
          step({ at: onPass![at]!, holds: false }, send(to, token)).withChoice(to),
        );
        return holds && (isDrawn ? atRandom(steps) : steps);
      },
      work: ({ at, holds }: Node) =>
        Number(holds) !== worksWith && step({ at: onWork![at]!, holds }),
    },
    on: { token: ({ at }: Node) => step({ at: onToken![at]!, holds: true }) },
  };
}

const tokenTerms = ({ pick }: RandomSource) =>
  pick(['pass', 'work', 'deliver'], [eachChoice('pass'), 'work', 'deliver'], [stepsOf('node')]);

export function tokens(random: RandomSource): Spec {
  const { oneIn, pick } = random;
  const count = pick(3, 3, 3, 4, 5);
  const node = role<Node>({
    ...tokenNode(random, count < 5 && oneIn(2)),
    durable: pick<'everything' | readonly 'at'[]>('everything', 'everything', ['at']),
    alphabet: () => [{ kind: 'token' }],
  });
  const model = protocol({
    name: 'tokens',
    roles: () => ({
      node: { count, symmetric: true, role: node },
      source: { count: 1, role: source },
    }),
  });
  const faults = pick<Faults>(
    {},
    { loss: 1 },
    ...(count > 3 ? [] : [{ pause: 1 }, { partition: 1 }, { duplication: 1 }, { byzantine: 1 }]),
    ...(count > 3
      ? []
      : [{ crash: 1 }, { crash: 1, restart: 1 }, { tornWrite: 1 }, { diskLoss: 1, restart: 1 }]),
  );
  const terms = () => ['issue', 'resume', 'heal', 'restart', ...tokenTerms(random)];
  return spec(model, {
    about: 'a token protocol',
    faults,
    crashing: ['node'],
    pausing: ['node'],
    partitioning: ['node'],
    bounds: { inFlight: messagesInFlight('byzantine' in faults ? 1 : 9) },
    properties: propertiesOf(random, count, terms, true),
  });
}

/** The token travels over connections, whose end a node may notice. Some nodes close their connection to its source. */
export function connections(random: RandomSource): Spec {
  const { oneIn, pick } = random;
  const [onNotice, onToken, closes] = [tableOf(random), tableOf(random), oneIn(3)];
  const { initial, actions } = tokenNode(random, false);
  const node = role<Node>({
    initial,
    durable: 'everything',
    actions: oneIn(2) ? actions : { ...actions, work: () => false },
    on: {
      token: ({ at }, _, { all }) =>
        step({ at: onToken[at]!, holds: true }, closes && all('source').map((to) => close(to))),
    },
    onDisconnect: ({ at, holds }) => step({ at: onNotice[at]!, holds }),
  });
  const model = protocol({
    name: 'connections',
    roles: () => ({
      node: { count: 3, symmetric: true, role: node },
      source: { count: 1, role: source },
    }),
  });
  return spec(model, {
    about: 'a token protocol with connections',
    network: 'fifo',
    connections: 'all',
    faults: pick({ disconnect: 1 }, { crash: 1 }, { disconnect: 1, overtake: 1 }, {}),
    crashing: ['node'],
    properties: propertiesOf(
      random,
      3,
      () => ['issue', 'onDisconnect', ...tokenTerms(random)],
      true,
    ),
  });
}

/** Nodes with timers, whose terms may rise. One that crashes or is never told keeps an old term, so that the search must fold. */
export function timers(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const [onAlarm, onHigher, onLower] = times(3, () => tableOf(random));
  const [rises, raisesAt, sendsAt, resets] = [!oneIn(3), below(3), below(3), oneIn(2)];
  const count = rises || sendsAt === 2 ? 3 : pick(3, 3, 4);
  const wait = start('alarm', count === 3 && oneIn(3) ? randomTicks(1, 2) : 1);
  const node = role<Node>({
    initial: () => step({ at: 0, holds: false, ...(rises && { term: Term.first }) }, wait),
    durable: 'everything',
    timers: {
      alarm: (me, { peers }) => {
        const news =
          me.term === undefined ? {} : { term: me.at === raisesAt ? me.term : me.term.next };
        const sent = me.at === sendsAt && peers.map((to) => send(to, { kind: 'token', ...news }));
        return step({ ...me, ...news, at: onAlarm![me.at]! }, wait, sent);
      },
    },
    on: {
      token: (me, { term }) =>
        term !== undefined && term > me.term!
          ? step({ ...me, at: onHigher![me.at]!, term }, resets && wait)
          : step({ ...me, at: onLower![me.at]! }),
    },
  });
  const model = protocol({
    name: 'timers',
    roles: () => ({
      node: { count, symmetric: true, role: node },
      source: { count: 0, role: source },
    }),
  });
  const faults = rises
    ? pick({}, { crash: 1 }, { crash: 1 })
    : pick({}, { crash: 1 }, { jump: 1 }, { late: 1 });
  return spec(model, {
    about: 'a protocol with timers',
    synchronous: true,
    faults,
    ...(rises
      ? { rising: { term: 2 } }
      : pick({}, { latency: { min: 0, max: 1 } }, { latency: 1 }, { drift: 1 })),
    properties: propertiesOf(random, count, () => ['tick', 'timer alarm', 'deliver'], !rises),
  });
}
