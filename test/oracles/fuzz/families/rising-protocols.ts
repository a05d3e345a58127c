// Protocols of two nodes with rising numbers in their local states, their messages and their history, or on their clocks.
import {
  type Context,
  messagesInFlight,
  observe,
  type ProcessId,
  type Rising,
  rising,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { livenessProperties, safetyProperties, type TinyModel } from '../properties.ts';
import { asActions, type Condition, type RandomSource, times } from '../random-source.ts';

type Epoch = Rising<'epoch'>;
const Epoch = rising('epoch');

type Message = { readonly kind: 'm'; readonly epoch: Epoch };
const { protocol, role, sendAll, step } = vocabulary<Message, 'node', never, Epoch>();

interface Local {
  readonly at: number;
  readonly epoch: Epoch;
  readonly seen: Epoch;
}

type Subject = ProtocolSubject<{ node: Local }, Epoch | undefined>;
type Known = Context<'node', never, Epoch>;

function reactionOf({ below, oneIn, pick }: RandomSource, hasClock: boolean) {
  const [from, to, sends] = [pick(1, 2), oneIn(3) ? below(2) : undefined, !hasClock && !oneIn(3)];
  // A clock multiplies the states, so a node that has one sends nothing and takes at most one step.
  const change = pick<(local: Local, told: Epoch) => Partial<Local>>(
    ({ epoch }) => ({ epoch: epoch.next }),
    ({ epoch }, told) => ({ epoch: Epoch.max(epoch, told) }),
    ({ epoch }, told) => ({ epoch: Epoch.max(epoch, told).next }),
    ({ epoch }, told) => (told > epoch ? { epoch: told, seen: Epoch.none } : { seen: told }),
  );
  return (local: Local, context: Known, message?: Message) => {
    if (hasClock ? local.at > 0 : local.at === from) return false;
    const told = message?.epoch ?? (hasClock ? context.now : local.epoch);
    const next = { ...local, ...change(local, told), at: hasClock ? 1 : (to ?? local.at) };
    return step(next, sends && sendAll(context.peers, { kind: 'm', epoch: next.epoch }));
  };
}

function modelOf(
  random: RandomSource,
  hasClock: boolean,
): Protocol<{ node: Local }, unknown, Epoch | undefined> {
  const receive = reactionOf(random, hasClock);
  const actions = times(random.pick(1, 1, 2), () => reactionOf(random, hasClock));
  const node = role<Local>({
    initial: () => ({ at: 0, epoch: Epoch.first, seen: Epoch.none }),
    durable: ['epoch'],
    ...(hasClock && { clock: Epoch }),
    actions: asActions(actions.map((act) => (local: Local, context: Known) => act(local, context))),
    on: { m: (local, message, context) => receive(local, context, message) },
  });
  const plain = protocol<{ node: Local }>({
    name: 'rising',
    roles: () => ({ node: { count: 2, symmetric: true, role: node } }),
  });
  if (!random.oneIn(4)) return plain;
  return observe(plain, {
    initial: Epoch.none,
    note: { node: (before, after) => (after.epoch > before.epoch ? after.epoch : undefined) },
    record: (_, epoch: Epoch) => epoch,
  });
}

export function risingProtocols(random: RandomSource): Spec {
  const { below, oneIn, pick } = random;
  const [hasClock, drift] = [oneIn(4), below(2)];
  const model = modelOf(random, hasClock);
  const stateAtom = () => {
    const value = below(2);
    const holds = pick<Condition<Local, Local>>(
      ({ at }) => at === value,
      ({ epoch, seen }) => seen === epoch,
      ({ seen }, other) => seen === Epoch.none && other.at === value,
      (one, other) => one.epoch > other.epoch,
      (one, other) => one.seen >= other.epoch,
    );
    return ({ node }: Subject['view']) =>
      node.some((one, self) =>
        node.some((other, id: ProcessId) => id !== self && holds(one, other)),
      );
  };
  const atom = () =>
    pick<Condition<Subject['view'], Subject['world']>>(
      stateAtom(),
      stateAtom(),
      (_, { inFlight }) => inFlight.size > 0,
      ({ node }, { history }) => node.every(({ epoch }) => epoch === history),
    );
  const environment = pick<EnvironmentDefinition<'node'>>(
    {},
    {},
    { network: 'fifo' },
    { faults: { loss: 'unlimited' } },
    { faults: { crash: 1, restart: 1 } },
    { faults: { crash: 1, restart: 1, tornWrite: 1 } },
  );
  const limits = {
    rising: { epoch: pick(1, 1, 2) },
    bounds: { flight: messagesInFlight<Subject>(pick(1, 1, 2)) },
  };
  const tiny: TinyModel<Subject> = {
    atom,
    stateAtom,
    specWith: (properties) =>
      spec(model, {
        about: 'rising numbers in a protocol',
        properties,
        ...limits,
        ...(hasClock ? { drift } : environment),
      }),
  };
  if (oneIn(6)) return tiny.specWith(livenessProperties(random, tiny, ['act0']));
  // A clock can always advance, so its protocol has no deadlock.
  return tiny.specWith(
    safetyProperties(random, tiny).filter(({ kind }) => !(hasClock && kind === 'deadlock-free')),
  );
}
