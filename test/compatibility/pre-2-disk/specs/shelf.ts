import { Set } from 'immutable';
import {
  atMostOverall,
  bar,
  because,
  cells,
  each,
  eachPair,
  eachStep,
  everyPair,
  invariant,
  leadsTo,
  messagesInFlight,
  neverFalls,
  onePer,
  type ProcessId,
  reachable,
  reachableStep,
  remember,
  type Spec,
  spec,
  stepInvariant,
  stepsOf,
  weak,
} from '../checker/index.ts';
import { shelf, type Token } from '../models/shelf.ts';

const remembered = remember(shelf, {
  facts: {
    granted: Set<{ readonly to: ProcessId; readonly token: Token }>(),
    written: Set<Token>(),
  },
  by: {
    client: (before, after, self) => ({
      granted: before.at === 'asking' && after.at === 'holding' && { to: self, token: after.token },
      written: before.at === 'writing' && after.at === 'done' && [after.token],
    }),
  },
});

export const shelfSpec: Spec = spec(remembered, {
  about: 'a value that the holder of a lease writes',
  section: '1',
  properties: [
    invariant('each token is granted once', (_, { history }) =>
      onePer(history.granted, ({ token }) => token),
    ),
    invariant('only granted tokens write', (_, { history }) =>
      everyPair(
        history.written,
        [history.granted],
        (token, granted) => granted.some((one) => one.token === token) || because(`${token} wrote`),
      ),
    ),
    invariant(
      'no two clients have one token',
      eachPair('client', (one, other) => one.at !== 'holding' || one.token !== other.token),
    ),
    stepInvariant(
      'writes come in the order of the tokens',
      eachStep('keeper', (before, after) => neverFalls(before.newest, after.newest)),
    ),
    reachable('both have written', ({ client }) =>
      client.every(({ at, value }) => at === 'done' && value === null),
    ),
    reachableStep(
      'an old token is refused',
      eachStep('client', (before, after) => before.at === 'writing' && after.at === 'refused'),
    ),
    leadsTo(
      'who has the lease writes',
      each('client', ({ at }) => at === 'holding'),
      each('client', ({ at }) => at === 'writing'),
      { fairness: weak(stepsOf('client')) },
    ),
  ],
  faults: { crash: 0, restart: 0 },
  crashing: ['keeper'],
  bounds: {
    holding: atMostOverall(2, ({ client }) => client.count(({ at }) => at === 'holding')),
    inFlight: messagesInFlight(3),
  },
  rising: { token: 3 },
  normalRun: 'both have written',
  storyboard: {
    milestones: { 'has the lease': each('client', ({ at }) => at === 'holding') },
    shows: {
      keeper: ({ newest, value }, { self, world }) => ({
        written: cells([newest, value], 1),
        lease: bar(world.remaining(self, 'lease')),
      }),
    },
  },
  scopes: {
    together: { rising: false },
    alone: { clients: 1 },
    deep: { lease: 'long', crash: 1, restart: 1, rising: false },
  },
  spare: { isKept: 'no property here reads the value' },
  variants: {
    'takes-old-tokens': {
      set: { isCurrent: true },
      violates: 'writes come in the order of the tokens',
    },
    'forgets-tokens': {
      // It begins again with the first token.
      set: { rising: false, crash: 1, restart: 1 },
      forgets: { keeper: ['token'] },
      violates: 'each token is granted once',
    },
  },
});
