import { describe, expect, test } from 'vitest';
import {
  atMost,
  eachPair,
  invariant,
  messagesInFlight,
  reachable,
  spec,
} from '../../checker/index.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { raft } from '../../models/raft.ts';
import { paxosProgressSpec } from '../../specs/paxos-progress.ts';
import { raftProgressSpec } from '../../specs/raft-progress.ts';
import { expectAgreement, searching } from '../oracles/reference/agreement.ts';
import { exploreShifted } from '../oracles/reference/explorer.ts';

test('with rising terms, votes can be split for ever', async () => {
  const result = await checkConfiguration(
    configure(raftProgressSpec, { variant: 'split-votes' }),
    searching('bfs'),
  );
  expect(result.complete).toBe(true);
  expect(result.properties[0]).toMatchObject({ status: 'violated', rises: { term: 1 } });
});

test('with bounded terms, the election of a leader is undecided', async () => {
  const absolute = configure(raftProgressSpec, { variant: 'split-votes', set: { rising: false } });
  const result = await checkConfiguration(absolute, searching('bfs'));
  expect(result).toMatchObject({ outcome: 'inconclusive', complete: true });
  expect(result.properties[0]).toMatchObject({
    status: 'undecided',
    reason: expect.stringContaining('termSpread'),
  });
});

test('with rising ballots, two proposers can duel for ever, and a single one decides', async () => {
  const duel = await checkConfiguration(
    configure(paxosProgressSpec, { variant: 'duelling-proposers' }),
    searching('bfs'),
  );
  expect(duel.properties[0]).toMatchObject({ status: 'violated', rises: { ballot: 2 } });
  const alone = await checkConfiguration(
    configure(paxosProgressSpec, { set: { proposers: 1, crash: 1 } }),
    searching('bfs'),
  );
  expect(alone.outcome).toBe('holds');
});

describe('Raft has the same verdicts with rising and with bounded terms', () => {
  const small = spec(raft, {
    about: 'elections',
    properties: [
      invariant(
        'one leader a term',
        eachPair(
          'server',
          (one, other) =>
            one.role !== 'leader' || other.role !== 'leader' || one.term !== other.term,
        ),
      ),
      reachable(
        'two lead in different terms',
        eachPair('server', (one, other) => one.role === 'leader' && other.role === 'leader'),
      ),
    ],
    bounds: {
      maxLog: atMost(1, 'server', ({ log }) => log.size),
      inFlight: messagesInFlight(2),
    },
    rising: { term: 1 },
    faults: { crash: 1, restart: 1 },
    variants: {
      'vote-not-durable': { forgets: { server: ['votedFor'] }, violates: 'one leader a term' },
    },
  });
  const all = searching('bfs', { keepGoing: true });

  test.each([undefined, 'vote-not-durable'])('variant %s', async (variant) => {
    const [modulo, absolute] = await Promise.all(
      [true, false].map((rising) =>
        checkConfiguration(
          configure(small, { variant, set: { rising, maxLog: 0, inFlight: 3 } }),
          all,
        ),
      ),
    );
    // With one term there cannot be leaders of two terms, so only the invariant is compared.
    const statuses = [modulo, absolute].map((one) => one?.properties[0]?.status);
    const expected = variant === undefined ? 'holds' : 'violated';
    expect(statuses).toEqual([expected, expected]);
  });

  test('and agrees with the reference engine', async () => {
    const settings = { servers: 2, inFlight: 1, crash: 0, maxLog: 0 };
    const configuration = configure(small, { set: settings });
    const findings = exploreShifted(configuration);
    if (findings === undefined) throw new Error('there is no limit here');
    await expectAgreement(configuration, findings);
    const orbits = exploreShifted(configuration, Infinity, true);
    if (orbits !== undefined) await expectAgreement(configuration, orbits, { symmetry: true });
  });
});
