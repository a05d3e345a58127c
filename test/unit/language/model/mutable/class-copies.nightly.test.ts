import { isDeepStrictEqual } from 'node:util';
import { Set } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import {
  each,
  eachPair,
  invariant,
  remember,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import { Ballot, LOSSES, Peer } from './examples/lossy-copies.ts';
import { mutableRole, protocol } from './probe.ts';

const verdictOf = (...args: Parameters<typeof check>) =>
  check(...args).then(({ outcome }) => outcome, String);

const definition = {
  initial: () => new Peer(),
  actions: { step: (peer: Peer) => peer.steps < 2 && peer.step() },
};

test.each(LOSSES)(
  '%s is right on the object, and no pass on a copy',
  async (_, right, onCopy, holds) => {
    const verdictWith = (options: { view?: 'object' }) => {
      const role = mutableRole({ ...definition, ...options });
      const model = protocol({ name: 'peers', roles: () => ({ p: { count: 2, role } }) });
      const peers = spec(model, {
        about: 'peers',
        properties: [
          invariant(
            'ok',
            eachPair('p', (a, b) => holds(Object(a), Object(b))),
          ),
        ],
      });
      return verdictOf(peers);
    };
    expect(await verdictWith({ view: 'object' })).toBe(right);
    expect(await verdictWith({})).toMatch(onCopy);
  },
);

class Voter {
  count = 0;
  ballot: Ballot | null = null;
  get isDone() {
    return this.count > 0;
  }
}

test('a copy is guarded in the last of many states, after symmetry has renamed it', async () => {
  const role = mutableRole({
    initial: () => new Voter(),
    actions: {
      count(voter, { self, when }) {
        when(voter.count++ < 40);
        if (voter.count === 40) voter.ballot = Object.assign(new Ballot(), { owner: self });
      },
    },
  });
  const model = protocol({
    name: 'p',
    roles: () => ({ p: { count: 2, symmetric: true, role } }),
  });
  const late = spec(model, {
    about: 'voters',
    properties: [
      invariant(
        'ok',
        eachPair('p', (a, b) => !a.ballot || `${b.ballot}` !== 'b0'),
      ),
    ],
  });
  expect(await verdictOf(late)).toMatch(/property "ok": reads "toString"/);
});

test('a copy is guarded after a crash', async () => {
  const role = mutableRole({
    initial: () => new Voter(),
    durable: ['count'],
    actions: { vote: (voter) => Object.assign(voter, { count: 1 }) },
  });
  const model = protocol({ name: 'p', roles: () => ({ p: { count: 1, role } }) });
  const crashing = spec(model, {
    about: 'voters',
    faults: { crash: 1 },
    properties: [
      invariant(
        'ok',
        each('p', (v, { self, world }) => v.count === 0 || world.isUp(self) || !v.isDone),
      ),
    ],
  });
  expect(await verdictOf(crashing)).toMatch(/reads "isDone"/);
});

test('a copy is guarded in a message, for properties and for a pure role', async () => {
  const words = vocabulary<{ kind: 'prepare'; ballot: Ballot }, 'sender' | 'receiver'>();
  const sender = words.mutableRole({
    view: 'object',
    initial({ send }) {
      send('receiver', { kind: 'prepare', ballot: new Ballot() });
      return {};
    },
  });
  const modelWith = (read: (ballot: Ballot) => string) => {
    const receiver = words.role({
      initial: () => '',
      on: { prepare: (_, { ballot }) => words.step(read(ballot)) },
    });
    const roles = () => ({
      sender: { count: 1, role: sender },
      receiver: { count: 1, role: receiver },
    });
    return words.protocol({ name: 'p', roles });
  };
  const inFlight = spec(
    modelWith(({ round }) => `${round}`),
    {
      about: 'a ballot',
      properties: [
        invariant('ok', (_, world) =>
          world.inFlight.every(({ message }) => `${Object(message).ballot}` !== 'b0'),
        ),
      ],
    },
  );
  expect(await verdictOf(inFlight)).toMatch(/property "ok": reads "toString"/);
  const received = spec(modelWith(String), {
    about: 'a ballot',
    properties: [
      invariant(
        'ok',
        each('receiver', (text) => text !== 'b0'),
      ),
    ],
  });
  expect(await verdictOf(received)).toMatch(/"prepare".*reads "toString"/);
});

test('a copy is still plain data for libraries and for the history', async () => {
  const role = mutableRole(definition);
  const model = remember(protocol({ name: 'peers', roles: () => ({ p: { count: 1, role } }) }), {
    facts: { ballots: Set<{ round: number }>() },
    by: { p: (_, after) => ({ ballots: after.ballot }) },
  });
  const plain = spec(model, {
    about: 'peers',
    properties: [
      invariant(
        'equal',
        each('p', (peer) => isDeepStrictEqual(peer.ballot, { round: peer.steps })),
      ),
      invariant('found', ({ p }, { history }) =>
        p.every((_, id) => p.getIn([id, 'ballot', 'round']) === history.ballots.size),
      ),
    ],
  });
  expect(await check(plain)).toMatchObject({ outcome: 'holds', states: 3 });
});
