import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ProcessId, reachable, spec, vocabulary } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { symmetricSpecOf } from '../../../../oracles/reference/symmetric-protocols.ts';
import { symmetricTables } from '../../../../oracles/reference/symmetric-tables.ts';
import { runs } from '../../../../support/samples.ts';
import { searchUpTo } from '../search-up-to.ts';

/** Expects that the canonicalizer keeps every state that the search has chosen as a representative. */
function expectSameRepresentatives(model: Spec): void {
  const { symmetry, search } = searchUpTo(configure(model), 500, true);
  fc.pre(symmetry !== undefined);
  for (let number = 0; number < search.found.size; number++) {
    const state = search.found.stateAt(number);
    const representative = state.slice();
    symmetry.states.canonicalize(representative);
    expect(representative).toEqual(state);
  }
}

test('a search visits nothing but representatives', () =>
  fc.assert(fc.property(symmetricTables.map(symmetricSpecOf), expectSameRepresentatives), {
    numRuns: runs(10),
  }));

test('even if no signature distinguishes the processes, and their order matters', () => {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  // The nodes form every graph in which each follows at most one other. In rings all have the same signature.
  const node = role<ProcessId | null>({
    initial: () => null,
    actions: { follow: (now, { peers }) => (now === null ? peers.map((peer) => step(peer)) : []) },
  });
  const followers = protocol({
    name: 'followers',
    roles: () => ({ node: { count: 4, role: node, symmetric: true } }),
  });
  expectSameRepresentatives(
    spec(followers, {
      about: 'nodes that follow each other',
      properties: [reachable('all follow', ({ node: all }) => all.every((one) => one !== null))],
    }),
  );
});
