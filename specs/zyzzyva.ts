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
import { latestValues } from '../models/bft.ts';
import { zyzzyva } from '../models/zyzzyva.ts';

const AGREEMENT = 'correct replicas decide the same value';

export const zyzzyvaSpec: Spec = spec(zyzzyva, {
  about: 'speculative BFT with a repaired view change keeps agreement, within these bounds',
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
      some('replica', ({ certificate, decided }) => certificate?.value === 'X' && decided === 'Y'),
    ),
    reachableStep(
      'a replica commits another value in a later view',
      eachStep(
        'replica',
        (before, after) => before.certificate?.value === 'X' && after.certificate?.value === 'Y',
      ),
    ),
    reachable('every correct replica has decided', ({ replica }) =>
      replica.every(({ decided }) => decided !== null),
    ),
  ],
  labels: { [AGREEMENT]: 'Agreement' },
  variants: {
    'two-traitors': { set: { traitors: 2, rounds: 1 }, violates: AGREEMENT },
    'fast-path-of-3f': { set: { fastQuorum: (f) => 3 * f, rounds: 2 }, violates: AGREEMENT },
    // The flaw that Abraham et al. found in 2017: a commit certificate wins even over later prepares.
    'as-published': {
      set: {
        safeValues: (certificates, fast) =>
          latestValues(certificates.length > 0 ? certificates : fast),
      },
      violates: AGREEMENT,
    },
  },
});
