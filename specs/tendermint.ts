import {
  because,
  eachPair,
  eachStep,
  invariant,
  reachable,
  reachableStep,
  type Spec,
  some,
  spec,
} from '../checker/index.ts';
import { tendermint } from '../models/tendermint.ts';

const AGREEMENT = 'correct replicas decide the same value';

export const tendermintSpec: Spec = spec(tendermint, {
  about: 'locks keep replicas in agreement despite a traitor (Buchman, Kwon and Milosevic)',
  section: '12. Byzantine consensus',
  normalRun: 'every correct replica has decided',
  network: 'any',
  properties: [
    invariant(
      AGREEMENT,
      eachPair(
        'replica',
        ({ decided: one }, { decided: other }) =>
          one === null ||
          other === null ||
          one === other ||
          because(`they decide ${one} and ${other}`),
      ),
    ),
    reachable(
      'a replica decides against its own lock',
      some('replica', ({ locked, decided }) => locked?.value === 'X' && decided === 'Y'),
    ),
    reachableStep(
      'a later polka moves a lock to another value',
      eachStep(
        'replica',
        (before, after) => before.locked?.value === 'X' && after.locked?.value === 'Y',
      ),
    ),
    reachable('every correct replica has decided', ({ replica }) =>
      replica.every(({ decided }) => decided !== null),
    ),
  ],
  labels: { [AGREEMENT]: 'Agreement' },
  faults: { crash: 'unlimited', restart: 'unlimited' },
  scopes: {
    'four replicas': {},
    'seven replicas': { f: 2, traitors: 2, rounds: 2 },
    'five rounds': { rounds: 5 },
  },
  deepScopes: ['seven replicas', 'five rounds'],
  spare: { 'replica.decided': 'a replica that forgets its decision can only learn the same one' },
  variants: {
    'two-traitors': { set: { traitors: 2, rounds: 1 }, violates: AGREEMENT },
    'quorum-of-2f': { set: { quorum: (f) => 2 * f, rounds: 1 }, violates: AGREEMENT },
    'no-lock': { set: { mayPrevote: true, rounds: 2 }, violates: AGREEMENT },
    'lock-not-durable': {
      forgets: { replica: ['locked'] },
      set: { rounds: 2 },
      violates: AGREEMENT,
    },
    'any-polka-unlocks': {
      set: {
        mayPrevote: (locked, { value, validRound }) =>
          locked === null || locked.value === value || validRound >= 0,
        rounds: 3,
      },
      violates: AGREEMENT,
    },
    // A polka from between two precommits for one value then overrides the lock. That takes four rounds.
    'lock-keeps-its-round': {
      set: {
        lockAfter: (locked, polka) => (locked?.value === polka.value ? locked : polka),
      },
      violates: AGREEMENT,
    },
  },
});
