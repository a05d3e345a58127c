// A pass says something about faults only if a scope with faults is large enough for the property to fail.
import { describe, expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { scopesOf } from '../../checker/language/spec/scopes.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { fencingSpec } from '../../specs/fencing.ts';
import { paxosSpec } from '../../specs/paxos.ts';
import { raftSpec } from '../../specs/raft.ts';
import { twoPhaseCommitSpec } from '../../specs/two-phase-commit.ts';
import { checkIn, copyOfCatalogue, editModel } from './edited-catalogue.ts';
import { violations } from './violations.ts';

/** The results of a spec's properties in a scope, after a string in its model has been replaced. */
async function propertiesWith(name: string, right: string, wrong: string, scope: string) {
  const project = copyOfCatalogue();
  editModel(project, name, right, wrong);
  return (await checkIn(project, name, scope)).properties;
}

describe.each<{ spec: Spec; scope: string; bugs: Record<string, string> }>([
  {
    spec: raftSpec,
    scope: 'any network',
    bugs: {
      'Election Safety': 'vote-not-durable',
      'Leader Append-Only': 'leader-overwrites-its-log',
      'Log Matching': 'appends-after-a-gap',
      'Leader Completeness': 'restarts-with-its-last-entry',
      'State Machine Safety': 'commits-what-was-not-compared',
    },
  },
  {
    spec: paxosSpec,
    scope: 'a torn write',
    bugs: { Agreement: 'forgets-what-it-accepted', Validity: 'proposes-an-empty-value' },
  },
  {
    spec: twoPhaseCommitSpec,
    scope: 'each fault once',
    bugs: {
      Atomicity: 'sends-before-logging',
      Validity: 'commits-on-first-yes',
      Stability: 'votes-after-aborting',
      Refinement: 'commits-after-a-restart',
      Termination: 'never-answers',
    },
  },
  {
    spec: fencingSpec,
    scope: 'any network',
    bugs: {
      'Mutual exclusion': 'storage-ignores-tokens',
      Fencing: 'fence-in-memory',
      'Unique tokens': 'counter-in-memory',
      'Exclusive grants': 'grants-a-held-lock',
    },
  },
])('$spec.name in $scope', ({ spec, scope, bugs }) => {
  const { parameters } = configure(spec, { scope });

  test('the scope is searched by default, has faults, and has a bug for each guarantee', () => {
    expect(scopesOf(spec, false)).toContain(scope);
    for (const fault of ['loss', 'duplication', 'crash', 'restart'])
      expect(parameters[fault]).toBeTruthy();
    expect(Object.keys(bugs)).toEqual(Object.values(spec.labels));
  });

  test.each(Object.entries(bugs))('%s fails with %s', async (label, variant) => {
    expect(configure(spec, { scope, variant }).parameters).toEqual(parameters);
    expect(await violations(spec, label, { scope, variant })).toEqual([label]);
  });
});

test('mutual exclusion fails if every client gets the lock and the same token', async () => {
  const selection = { scope: 'a client is paused', set: { mayGrant: true, nextToken: 1 } };
  expect(await violations(fencingSpec, 'Mutual exclusion', selection)).toEqual([
    'Mutual exclusion',
  ]);
});

test.each([
  {
    right: 'leaderCommit < index ? leaderCommit : index',
    wrong: "Math.min(leaderCommit, lastIndexOf(follower.set('log', log)))",
    name: 'a heartbeat would make a follower apply only what its leader has applied',
  },
  {
    right: 'reply.term === server.term',
    wrong: 'reply.term <= server.term',
    name: 'followers have the entries that their leader counts as replicated',
  },
])('raft-snapshots fails if its model has $wrong', async ({ right, wrong, name }) => {
  expect(await propertiesWith('raft-snapshots', right, wrong, 'any network')).toContainEqual(
    expect.objectContaining({ name, status: 'violated' }),
  );
});

// The bug loses a committed entry only after seven terms.
test('a lemma of raft fails if a server acknowledges a stale request whose entries it has', async () => {
  const right = 'return step(server, reply(false, 0));';
  const wrong = `return step(
    server,
    !entries.isEmpty() && entries.every((entry, at) => rules.isKnown(server.log, prevIndex + at + 1, entry))
      ? reply(true, prevIndex + entries.size)
      : reply(false, 0),
  );`;
  expect(await propertiesWith('raft', right, wrong, 'a long log')).toContainEqual(
    expect.objectContaining({
      name: 'a server acknowledges no request of an earlier term',
      status: 'violated',
    }),
  );
});

test('the bug of figure 8 loses a committed entry under any network', async () => {
  const selection = { scope: 'deep any network', variant: 'commits-earlier-terms' };
  expect(await violations(raftSpec, 'Leader Completeness', selection)).toEqual([
    'Leader Completeness',
  ]);
});
