import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  integer,
  processes,
  reachable,
  rulebook,
  type Spec,
  some,
  spec,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';
import {
  type Definition,
  decision,
  forEachBlock,
  type Message,
  mutableRole,
  protocol,
  type Replica,
  role,
  send,
  step,
  voter,
  voting,
  withDecision,
} from './voting.ts';

async function warningsOf(subject: Spec): Promise<readonly string[]> {
  const { diagnostics } = await check(subject);
  return diagnostics
    .filter(({ severity }) => severity === 'warning')
    .map(({ code, subject }) => `${code}: ${subject}`);
}

describe('verdicts', () => {
  test('a traitor passes on the signatures that it has received, so a simple majority is too small', async () => {
    const { text } = await checkCommand(voting({ count: 2, ...withDecision({ quorum: 2 }) }));
    expect(text).toContain('VIOLATED voting "agreement" fails after 8 steps');
    expect(text).toContain('adversary invents propose {block A}');
    expect(text).toMatch(/forms decision: replica-\d and a TRAITOR signed vote \{block B\}/);
    expect(text).not.toContain('in flight');
  });

  test('one round of three phases holds for four validators, and the pass states its assumptions', async () => {
    const replica = role<Replica>({
      ...voter,
      on: {
        ...voter.on,
        prepared: (me, { block }) =>
          block === me.block && step(me, send('adversary', { kind: 'commit', block })),
      },
    });
    const certificates: Definition['certificates'] = {
      prepared: { of: 'vote', quorum: 3, justifies: (vote) => [{ ...vote, kind: 'prepared' }] },
      decision: { ...decision, of: 'commit' },
    };
    const { code, text } = await checkCommand(
      voting({ replica, powers: { certificates } }),
      '--strict',
    );
    expect(code).toBe(0);
    expect(text).toContain(
      'This assumes 1 traitor, that signatures cannot be forged, and that correct processes check signatures and count votes correctly.',
    );
  });

  test.each([
    ['crash=2,restart=2', 'HOLDS'],
    ['crash=1,restart=1,diskLoss=1', 'VIOLATED'],
  ])('%s hits only correct replicas: %s', async (set, verdict) => {
    expect(configure(voting()).environment.crashing).toEqual(['replica']);
    expect((await checkCommand(voting(), '--set', set)).text).toContain(`${verdict} voting`);
  });

  test('traitors that are a quorum certify the votes that they invent', async () => {
    const { text } = await checkCommand(
      voting({ powers: { traitors: 3, invents: () => forEachBlock('vote') } }),
    );
    expect(text).toContain("4 steps (6 with the adversary's bookkeeping)");
    expect(text).toContain('forms decision: 3 TRAITORS signed vote {block A}');
  });

  test('a rule in invents is blamed only for the message that it adds', async () => {
    const rules = rulebook({ mayPropose: (block: unknown) => block === 'A' });
    const invents = () => forEachBlock('propose').filter(({ block }) => rules.mayPropose(block));
    const variants = { both: { set: { mayPropose: true }, violates: 'agreement' } };
    const subject = voting({
      count: 2,
      model: { rules },
      settings: { variants },
      powers: { traitors: 2, invents },
    });
    const { text } = await checkCommand(subject, '--variant', 'both');
    expect(text).toMatch(/invents propose \{block B\}:? ✗ mayPropose/);
    expect(text).toMatch(/invents propose \{block A\} \d/);
  });
});

describe('other features', () => {
  test('a pass does not suggest the number of traitors that a variant declares to be too many', async () => {
    const parameters = {
      traitors: integer(1, { from: 0, to: 2 }),
      rounds: integer(1, { from: 1, to: 2 }),
    };
    const variants = { 'two-traitors': { set: { traitors: 2 }, violates: 'agreement' } };
    const accept = { 'variant-not-caught': 'this model ignores the parameter' };
    const { text } = await checkCommand(
      voting({ model: { parameters }, settings: { variants, accept } }),
    );
    expect(text).toContain('HOLDS');
    expect(text).not.toContain('larger sizes');
  });

  test('messages may contain symmetric values', async () => {
    const blocks = processes('block', 2);
    const invents = () => blocks.map((block): Message => ({ kind: 'propose', block }));
    expect(
      await warningsOf(voting({ model: { symmetricValues: () => [blocks] }, powers: { invents } })),
    ).toEqual([]);
  });

  test('replicas may be mutable roles', async () => {
    const replica = mutableRole({
      initial: (): Replica => ({ block: null, decided: null }),
      on: {
        propose(me, { block }, context) {
          me.block ??= block;
          context.send('adversary', { kind: 'vote', block: me.block });
        },
        certificate(me, { block }) {
          me.decided = block;
        },
      },
    });
    const { code, text } = await checkCommand(
      voting({ roles: { replica: { count: 3, role: replica } } }),
      '--strict',
    );
    expect(code, text).toBe(0);
  });
});

describe('warnings of a weak adversary', () => {
  test('a certificate is never formed, although another of the same votes is', async () => {
    const certificates = { decision, unanimous: { ...decision, quorum: 5 } };
    expect(await warningsOf(voting({ powers: { certificates } }))).toEqual([
      'certificate-never-formed: unanimous',
    ]);
  });

  test('replicas never receive a kind that only the adversary does', async () => {
    const replica = role<Replica>({
      ...voter,
      on: { ...voter.on, vote: (me) => step(me), commit: (me) => step(me) },
    });
    expect(await warningsOf(voting({ replica }))).toEqual([
      'message-never-received: replica vote',
      'message-never-received: replica commit',
    ]);
  });

  test('nobody handles an invented message', async () => {
    const invents = () => [...forEachBlock('propose'), ...forEachBlock('commit')];
    expect(await warningsOf(voting({ powers: { invents } }))).toEqual([
      'unhandled-message: commit',
    ]);
  });
});

describe('the fault byzantine points to adversary', () => {
  const liar = role<boolean>({
    initial: () => false,
    alphabet: () => forEachBlock('vote'),
    on: { vote: () => step(true) },
  });
  const roles = () => ({ replica: { count: 2, role: liar }, adversary: { count: 0, role: liar } });
  const lying = spec(protocol({ name: 'voting', roles }), {
    about: 'a fixed alphabet',
    faults: { byzantine: 1 },
    properties: [
      reachable(
        'a lie arrives',
        some('replica', (hasVote) => hasVote),
      ),
    ],
  });

  test('after a pass', async () => {
    expect((await checkCommand(lying)).text).toMatch(
      /sends only the fixed alphabet.*use adversary.*HOLDS/,
    );
  });

  test('after a search that does not finish', async () => {
    expect((await checkCommand(lying, '--max-states', '3')).text).toMatch(
      /INCONCLUSIVE.*these lies multiply the states.*use adversary/,
    );
  });
});
