/** Random signed protocols, whose replicas record what they receive, so that their states show what the adversary could send. */

import { adversary, type Spec, spec, vocabulary } from '../../../../../checker/index.ts';
import { fromKeys, range } from '../../../../../checker/language/collections.ts';
import { randomNumbers } from '../../../../../checker/language/values/random-numbers.ts';

const KINDS = ['offer', 'vote', 'report', 'result'] as const;
type Kind = (typeof KINDS)[number];
type Message = { readonly kind: Kind; readonly round: number; readonly value: number };
type Replica = { readonly phase: number; readonly last: string };

const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();

const indexOf = ({ round, value }: Message): number => 2 * round + value;

export function randomSignedSpec(seed: number): Spec {
  const random = randomNumbers(seed);
  const pick = <Item>(...items: Item[]): Item => items[random(items.length)]!;
  const message = (...kinds: Kind[]): Message => ({
    kind: pick(...kinds),
    round: pick(0, 0, 1),
    value: random(2),
  });
  const [count, traitors] = [pick(2, 2, 3), pick(0, 1, 1, 2)];
  const maxVotes = count === 2 ? 2 : 1;
  const replies = range(0, 8).map((index) =>
    index < 4 ? message('vote') : message('vote', 'report'),
  );
  const handler = ({ phase }: Replica, received: Message) => {
    const last = `${received.kind} ${received.round} ${received.value}`;
    if (received.kind !== 'offer') return phase < 3 && step({ phase: 3, last });
    return (
      phase < maxVotes &&
      step({ phase: phase + 1, last }, send('adversary', replies[4 * phase + indexOf(received)]!))
    );
  };
  const replica = role<Replica>({
    initial: () => ({ phase: 0, last: '' }),
    durable: count === 2 ? pick<['phase' | 'last']>(['phase'], ['last']) : ['phase'],
    on: fromKeys(KINDS, () => handler),
  });
  const invented = [message('offer'), message('offer'), message('vote', 'report')];
  const certificates = fromKeys(['first', 'second', 'third'], (name) => {
    const of = name === 'first' ? 'vote' : pick<Kind>('vote', 'report');
    const same = pick<('round' | 'value')[] | undefined>(
      undefined,
      undefined,
      ['round'],
      ['value'],
      [],
    );
    const quorum = Math.max(1, Math.min(3, traitors + pick(0, 1, 1, 2, 2)));
    if (quorum <= traitors) invented.push(message(of));
    const own = { kind: 'result', round: random(100), value: 0 } as const;
    const results = range(0, 7).map((value) =>
      pick<Message[]>([], [{ ...own, value }], [{ ...own, value }, message('offer', 'report')]),
    );
    // With a base of 2, the result depends on the order of the messages.
    const base = pick(1, 2);
    const justifies = (...signed: Message[]) =>
      results[signed.reduce((sum, one) => base * sum + indexOf(one), 0) % 7]!;
    return { of, quorum, justifies, ...(same && { same }) };
  });
  const symmetric = pick(true, false);
  const roles = () => ({
    replica: { count, symmetric, role: replica },
    adversary: adversary<Message>({ traitors, invents: () => invented, certificates }),
  });
  const crash = pick<0 | 'unlimited'>(0, 0, 'unlimited');
  return spec(protocol({ name: `signed-${seed}`, roles }), {
    about: 'a random signed protocol',
    network: 'any',
    faults: { crash, restart: crash },
    properties: [],
  });
}
