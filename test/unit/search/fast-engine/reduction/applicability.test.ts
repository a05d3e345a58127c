import { expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { symmetryObstacle } from '../../../../../checker/search/fast-engine/reduction/applicability.ts';
import { byzantineGeneralsSpec } from '../../../../../specs/byzantine-generals.ts';
import { circuitBreakerSpec } from '../../../../../specs/circuit-breaker.ts';
import { fencingSpec } from '../../../../../specs/fencing.ts';
import { paxosProgressSpec } from '../../../../../specs/paxos-progress.ts';
import { paxosRefinesConsensusSpec } from '../../../../../specs/paxos-refines-consensus.ts';
import { twoPhaseCommitSpec } from '../../../../../specs/two-phase-commit.ts';

const why = (spec: Spec): string | undefined =>
  symmetryObstacle(configure(spec), {
    symmetry: true,
    strategy: 'bfs',
    seed: 0,
    limits: {},
  });

test.each([
  ['time passes', fencingSpec],
  ['processes may be Byzantine', byzantineGeneralsSpec],
  ['the spec has a liveness property', paxosProgressSpec],
  ['a property is a refinement', paxosRefinesConsensusSpec],
])('states are reduced where %s', (_, spec) => {
  expect(why(spec)).toBeUndefined();
});

test.each([
  ['timers are named after processes', circuitBreakerSpec],
  ['with liveness or refinement, it would save no time for so few processes', twoPhaseCommitSpec],
])('states are not reduced where %s', (reason, spec) => {
  expect(why(spec)).toBe(reason);
});
