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
import { VALUES } from '../models/bft.ts';
import { pbft } from '../models/pbft.ts';

const AGREEMENT = 'correct replicas decide the same value';

export const pbftSpec: Spec = spec(pbft, {
  about: 'replicas agree across view changes despite a traitor (Castro and Liskov)',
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
      'a replica decides against its own certificate',
      some('replica', ({ prepared, decided }) => prepared?.value === 'X' && decided === 'Y'),
    ),
    reachableStep(
      'a replica prepares another request in a later view',
      eachStep(
        'replica',
        (before, after) => before.prepared?.value === 'X' && after.prepared?.value === 'Y',
      ),
    ),
    reachable('every correct replica has decided', ({ replica }) =>
      replica.every(({ decided }) => decided !== null),
    ),
  ],
  labels: { [AGREEMENT]: 'Agreement' },
  faults: { crash: 'unlimited', restart: 'unlimited' },
  scopes: { 'four rounds': {}, 'five rounds': { rounds: 5 } },
  deepScopes: ['five rounds'],
  spare: { 'replica.decided': 'a replica that forgets its decision can only learn the same one' },
  variants: {
    'two-traitors': { set: { traitors: 2, rounds: 1 }, violates: AGREEMENT },
    'quorum-of-2f': { set: { quorum: (f) => 2 * f, rounds: 1 }, violates: AGREEMENT },
    'view-change-of-2f': {
      set: { viewChangeQuorum: (f) => 2 * f, rounds: 2 },
      violates: AGREEMENT,
    },
    // The new view may continue an older certificate than the latest.
    'any-certificate-will-do': {
      set: {
        safeValues: (certificates) =>
          VALUES.filter(
            (value) =>
              certificates.length === 0 || certificates.some((vote) => vote.value === value),
          ),
        rounds: 3,
      },
      violates: AGREEMENT,
    },
    // A certificate from between two for one request then counts as the latest. That takes four views.
    'certificate-keeps-its-view': {
      set: {
        certificateAfter: (earlier, latest) => (earlier?.value === latest.value ? earlier : latest),
      },
      violates: AGREEMENT,
    },
    'unchecked-certificates': {
      set: { checksCertificates: false, rounds: 2 },
      violates: AGREEMENT,
    },
  },
});
