import { because, invariant, leadsTo, reachable, type Spec, spec, weak } from '../checker/index.ts';
import { consensus } from '../models/consensus.ts';

/** The state space is finite without bounds. */
export const consensusSpec: Spec = spec(consensus, {
  about: 'the consensus problem: a single, proposed value is chosen',
  section: '2. Consensus: Paxos',
  labels: {
    'at most one value is chosen': 'Agreement',
    'only proposed values are chosen': 'Validity',
    'once a value is proposed, every learner learns one': 'Termination',
  },
  normalRun: 'every learner has learned a value',
  properties: [
    // Agreement.
    invariant(
      'at most one value is chosen',
      ({ chosen }) => chosen.size <= 1 || because(`${chosen.join(' and ')} are chosen`),
    ),
    // Validity.
    invariant('only proposed values are chosen', ({ proposed, chosen }) =>
      chosen.isSubset(proposed),
    ),
    invariant('learners learn only chosen values', ({ chosen, learned }) =>
      learned.every((value) => value === null || chosen.has(value)),
    ),
    // Termination: no process is obliged to propose.
    leadsTo(
      'once a value is proposed, every learner learns one',
      ({ proposed }) => !proposed.isEmpty(),
      ({ learned }) => learned.every((value) => value !== null),
      { fairness: weak('choose', 'learn') },
    ),

    reachable('a value is chosen that others were proposed beside', ({ proposed, chosen }) => {
      const others = proposed.subtract(chosen);
      return !chosen.isEmpty() && !others.isEmpty();
    }),
    reachable('every learner has learned a value', ({ learned }) =>
      learned.every((value) => value !== null),
    ),
  ],
  variants: {
    'two-choices': {
      set: { isOpen: ({ chosen }) => chosen.size < 2 },
      violates: 'at most one value is chosen',
    },
    'chooses-what-nobody-proposed': {
      set: { mayBeChosen: true },
      violates: 'only proposed values are chosen',
    },
    'learns-before-the-choice': {
      set: { mayBeLearned: ({ proposed }, value) => proposed.has(value) },
      violates: 'learners learn only chosen values',
    },
    // The process that would have proposed the last value may have failed.
    'waits-for-every-proposal': {
      set: {
        isOpen: ({ proposed, chosen }) => proposed.size === 2 && chosen.isEmpty(),
        values: 2,
        learners: 1,
      },
      violates: 'once a value is proposed, every learner learns one',
    },
  },
});
