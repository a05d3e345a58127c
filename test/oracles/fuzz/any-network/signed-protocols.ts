// Tiny protocols with an adversary. Their signed messages name processes, and certificates can justify the messages of other certificates.
import {
  adversary,
  type Context,
  type ProcessId,
  type Spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { type RandomSource, times } from '../random-source.ts';
import { type Local, specWith } from './protocols.ts';

interface Message {
  readonly kind: 'vote' | 'report' | 'a' | 'b';
  readonly term: number;
  readonly about: ProcessId | null;
}

type RoleName = 'node' | 'hub' | 'adversary';

const { role, protocol, step, send } = vocabulary<Message, RoleName>();

/** Draws a function that lists the messages that a node may sign, one of which it chooses. */
function signerOf({ below, oneIn }: RandomSource, kind: Message['kind']) {
  const [subject, isLate] = [below(5), oneIn(4)];
  return ({ term, who }: Local, { self, all }: Context<RoleName>) =>
    [[null], [null], [who], [self], [...all('node')]][subject]!.map((about) =>
      send('adversary', { kind, term: isLate ? 0 : term, about }),
    );
}

function handlerOf(random: RandomSource, x: number) {
  const { oneIn, pick } = random;
  const sign = signerOf(random, pick('vote', 'report', 'report'));
  const [heedsAll, remembers, stays, isQuiet] = [oneIn(2), oneIn(2), oneIn(5), oneIn(2)];
  return (local: Local, { term, about }: Message, context: Context<RoleName>) => {
    if (local.x >= x || (term !== local.term && !heedsAll)) return false;
    const next = { ...local, x, who: remembers ? about : local.who };
    if (isQuiet) return step(next);
    return sign(next, context).map((signed) => step(stays ? local : next, signed));
  };
}

function nodeOf(random: RandomSource, lastTerm: number) {
  const { oneIn, pick } = random;
  const [vote, report] = [signerOf(random, 'vote'), signerOf(random, 'report')];
  const [votesAgain, reports] = [oneIn(2), !oneIn(3)];
  return role<Local>({
    initial: () => ({ term: 0, x: 0, who: null }),
    durable: pick<readonly (keyof Local)[]>(['term'], ['term', 'x'], ['term', 'x', 'who']),
    actions: {
      vote: (local, context) =>
        local.x === 0 && vote(local, context).map((signed) => step({ ...local, x: 1 }, signed)),
      timeout: (local, context) => {
        const next = { ...local, term: local.term + 1, x: votesAgain ? 0 : local.x };
        const steps = report(local, context).map((signed) => step(next, signed));
        return local.term < lastTerm && (reports ? steps : step(next));
      },
    },
    on: { a: handlerOf(random, 2), b: handlerOf(random, 3) },
  });
}

function certificateOf({ oneIn, pick }: RandomSource, of: 'vote' | 'report', traitors: number) {
  const same = oneIn(2) ? undefined : pick<('term' | 'about')[]>(['term'], ['about'], []);
  const usual = of === 'vote' ? 'a' : 'b';
  // One result for equal messages, and one for different ones.
  const results = times(2, () =>
    pick<Message['kind'][]>([], [usual], [usual], ['b'], [usual, 'report'], ['report'], ['vote']),
  );
  const [isForLater, isAnonymous] = [oneIn(4), oneIn(3)];
  const justifies = ({ term, about }: Message, ...others: Message[]) =>
    results[Number(others.some((other) => other.term !== term || other.about !== about))]!.map(
      (kind) => ({ kind, term: isForLater ? 1 : term, about: isAnonymous ? null : about }),
    );
  return { of, quorum: traitors + pick(1, 2, 2), justifies, ...(same && { same }) };
}

export function signedSpec(random: RandomSource): Spec {
  const { oneIn, pick } = random;
  const [count, traitors] = [oneIn(6) ? 3 : 2, pick(0, 1, 1)];
  const node = nodeOf(random, count === 3 ? 0 : 1);
  const invented = times(pick(0, 0, 1), () => ({
    kind: pick('vote', 'report'),
    term: pick(0, 1),
    about: null,
  }));
  const certificates = {
    votes: certificateOf(random, 'vote', traitors),
    reports: certificateOf(random, 'report', traitors),
    ...(oneIn(2) && { third: certificateOf(random, pick('vote', 'report'), traitors) }),
  };
  const roles = () => ({
    node: { count, symmetric: true, role: node },
    hub: { count: 0, role: node },
    adversary: adversary<Message>({ traitors, invents: () => invented, certificates }),
  });
  return specWith(random, protocol({ name: 'signed', roles }));
}
