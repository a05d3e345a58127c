// Tiny protocols with `rising=false`, whose numbers rise in local states, in messages alone, or in both.
import assert from 'node:assert';
import {
  type Context,
  eachPair,
  eachStep,
  invariant,
  observe,
  type Property,
  type Rising,
  reachable,
  rising,
  type Spec,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { type RandomSource, times } from '../random-source.ts';
import { compareAnyNetwork } from './compare.ts';

type Epoch = Rising<'epoch'>;
const Epoch = rising('epoch');

interface Local {
  readonly at: number;
  readonly epoch: Epoch;
}

type History = { readonly seen: Epoch } | undefined;
type Subject = ProtocolSubject<{ node: Local }, History>;

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'm'; epoch: Epoch }, 'node'>();

/** A function of a local state and of the epoch that the process is told, which is its own in an action. */
function reactionOf({ below, oneIn, pick }: RandomSource) {
  const epochFrom = () =>
    pick<(own: Epoch, told: Epoch) => Epoch>(
      (own) => own,
      (own) => own,
      (own) => own.next,
      (own, told) => Epoch.max(own, told),
      (_, told) => told.next,
    );
  const table = times(3, () => ({
    isIdle: oneIn(3),
    heedsStale: oneIn(2),
    at: below(3),
    stored: epochFrom(),
    sent: oneIn(3) ? undefined : epochFrom(),
  }));
  return ({ at, epoch }: Local, { peers }: Context<'node'>, told = epoch) => {
    const rule = table[at]!;
    if (rule.isIdle || (told < epoch && !rule.heedsStale)) return false;
    return step(
      { at: rule.at, epoch: rule.stored(epoch, told) },
      rule.sent && sendAll(peers, { kind: 'm', epoch: rule.sent(epoch, told) }),
    );
  };
}

function modelOf(random: RandomSource): Protocol<{ node: Local }, unknown, History> {
  const [act, receive] = [reactionOf(random), reactionOf(random)];
  const node = role<Local>({
    initial: () => ({ at: 0, epoch: Epoch.first }),
    durable: random.pick<readonly (keyof Local)[]>(['epoch'], ['epoch', 'at'], []),
    actions: { act: (local, context) => act(local, context) },
    on: { m: (local, { epoch }, context) => receive(local, context, epoch) },
  });
  const roles = { node: { count: 2, symmetric: true, role: node } };
  const bare = protocol<{ node: Local }>({ name: 'epochs', roles: () => roles });
  if (!random.oneIn(3)) return bare;
  return observe(bare, {
    initial: { seen: Epoch.none },
    note: { node: (before, after) => (after.epoch > before.epoch ? after.epoch : undefined) },
    record: (_, seen: Epoch) => ({ seen }),
  });
}

function propertyOf({ below, pick }: RandomSource, name: string): Property<Subject> {
  const [first, second] = [below(3), below(3)];
  return pick<Property<Subject>>(
    invariant(
      name,
      eachPair('node', (a, b) => a.at !== first || b.at !== second || a.epoch <= b.epoch),
    ),
    reachable(name, ({ node }, { history }) =>
      node.some(({ at, epoch }) => at === first && epoch > (history?.seen ?? Epoch.first)),
    ),
    stepInvariant(
      name,
      eachStep('node', (before, after) => after.at !== first || after.epoch >= before.epoch),
    ),
  );
}

export function risingSpec(random: RandomSource): Spec {
  const { pick } = random;
  const crash = pick<number | 'unlimited'>(0, 0, 1, 'unlimited');
  return spec(modelOf(random), {
    about: 'rising numbers under any network',
    properties: times(3, (index) => propertyOf(random, `p${index}`)),
    rising: { epoch: pick(1, 2, 2, 3) },
    faults: { crash, restart: pick(0, crash, crash), tornWrite: pick(0, crash) },
  });
}

/** The oracle gets the bound of an ordinary network, which limits all the numbers in a state. */
export async function compareWithoutShifts(one: Spec, random: RandomSource): Promise<unknown> {
  const configuration = configure(one, { set: { rising: false, network: 'any' } });
  const { bounds } = configure(one, { set: { rising: false } });
  const differences = compareAnyNetwork(configuration, random, { ...configuration, bounds });
  assert.deepEqual(differences ?? [], []);
  return differences;
}
