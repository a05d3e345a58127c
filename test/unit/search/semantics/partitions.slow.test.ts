import { describe, expect, test } from 'vitest';
import {
  each,
  integer,
  invariant,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { possiblePartitions } from '../../../../checker/search/semantics/environment-transitions.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import { run } from '../../commands/cli/fake-io.ts';

const idlers = vocabulary<never, 'arbiter' | 'standby'>();
const idle = idlers.role({ initial: () => ({ count: 0 }) });
const cluster = idlers.protocol({
  name: 'cluster',
  roles: () => ({
    arbiter: { count: 1, role: idle },
    standby: { count: 3, role: idle, symmetric: true },
  }),
});
const singleLinks = {
  about: 'idle processes',
  properties: [],
  faults: { partition: 1 },
  partitions: 'single-link',
} as const;

describe('single links', () => {
  test('each of the six links of four processes is one state, and symmetry leaves two', async () => {
    const configuration = configure(spec(cluster, singleLinks));
    await expectAgreementOf(configuration);
    const { states, symmetry } = await checkConfiguration(configuration, {
      ...searching('bfs'),
      symmetry: true,
    });
    // The other two states are those before and after the partition.
    expect({ states, symmetry }).toMatchObject({ states: 2 + 2, symmetry: { unreduced: 2 + 6 } });
  });

  test('have at least one end among the roles in partitioning', () => {
    const { model, environment } = configure(
      spec(cluster, { ...singleLinks, partitioning: ['arbiter'] }),
    );
    const cuts = model.kind === 'protocol' ? possiblePartitions(model, environment) : [];
    expect(cuts.map(({ away }) => away.join(' '))).toEqual([
      'arbiter standby-1',
      'arbiter standby-2',
      'arbiter standby-3',
    ]);
  });
});

/** The primary resigns when it loses the arbiter. The standby leads when it reaches the arbiter, but not the primary. */
function bridge(): Spec {
  const { role, protocol, step, send, start } = vocabulary<
    { kind: 'ping' | 'primary' | 'arbiter' },
    'primary' | 'standby' | 'arbiter',
    'ping' | 'silence'
  >();
  const arbiter = role({
    initial: () => 'up',
    on: { ping: (me, { from }) => step(me, send(from, { kind: 'arbiter' })) },
  });
  const primary = role({
    initial: () => ({ leads: true }),
    initialTimers: { ping: 1, silence: 2 },
    on: {
      arbiter: (me) => me.leads && step(me, start('silence', 2)),
      ping: (me) => me.leads && step(me, send('standby', { kind: 'primary' })),
    },
    timers: {
      ping: (me) => step(me, send('arbiter', { kind: 'ping' }), start('ping', 1)),
      silence: () => step({ leads: false }),
    },
  });
  const pings = [send('primary', { kind: 'ping' }), send('arbiter', { kind: 'ping' })];
  const standby = role({
    initial: () => ({ leads: false, rounds: 0 }),
    initialTimers: { ping: 1 },
    on: {
      primary: (me) => step({ ...me, rounds: 0 }),
      arbiter: ({ leads, rounds }) => !leads && step({ leads: rounds === 4, rounds: rounds + 1 }),
    },
    timers: { ping: (me) => step(me, ...pings, start('ping', 1)) },
  });
  const roles = () => ({
    primary: { count: 1, role: primary },
    standby: { count: 1, role: standby },
    arbiter: { count: 1, role: arbiter },
  });
  return spec(protocol({ name: 'bridge', roles }), {
    about: 'a primary, a standby and an arbiter',
    synchronous: true,
    faults: { partition: 1 },
    partitions: 'both',
    properties: [
      invariant(
        'one leader',
        ({ primary, standby }) => !primary.first()?.leads || !standby.first()?.leads,
      ),
    ],
  });
}

/** After a silence the primary resigns, and after a longer one the standby takes over. */
function heartbeats(): Spec {
  const { role, protocol, step, send, start } = vocabulary<
    { kind: 'ping' },
    'primary' | 'standby',
    'ping' | 'silence'
  >();
  const member = (leads: boolean, peer: 'primary' | 'standby', patience: number) =>
    role({
      initial: () => ({ leads }),
      initialTimers: { ping: 1, silence: patience },
      on: { ping: (me) => me.leads === leads && step(me, start('silence', patience)) },
      timers: {
        ping: (me) => step(me, send(peer, { kind: 'ping' }), start('ping', 1)),
        silence: () => step({ leads: !leads }),
      },
    });
  const roles = () => ({
    primary: { count: 1, role: member(true, 'standby', 2) },
    standby: { count: 1, role: member(false, 'primary', 4) },
  });
  return spec(protocol({ name: 'heartbeats', roles }), {
    about: 'the primary resigns before the standby takes over',
    synchronous: true,
    faults: { partition: 1 },
    properties: [
      invariant(
        'one leader',
        ({ primary, standby }) => !primary.first()?.leads || !standby.first()?.leads,
      ),
    ],
  });
}

test.each([
  [bridge(), 'partitions=single-link', 'the link between primary and standby is cut'],
  [heartbeats(), 'partitions=one-way', 'messages from primary are blocked'],
])(
  'a pass names the kind of cut that would break the design (%#)',
  async (subject, setting, cut) => {
    const passed = await run(['check', subject.name, '--format=json'], [subject]);
    const { verdict, untriedFaults } = JSON.parse(passed.out);
    expect(verdict).toBe('HOLDS');
    expect(untriedFaults.filter((name: string) => name.startsWith('partition'))).toEqual([setting]);

    const { code, out, files } = await run(['check', subject.name, '--set', setting], [subject]);
    expect(code).toBe(1);
    expect(out).toContain(cut);
    const traces = [...files.keys()].filter((path) => path.endsWith('.json'));
    expect(await run(['replay', ...traces], [subject], { files })).toMatchObject({ code: 0 });
  },
);

describe('the setting partitions', () => {
  test('can differ between scopes, and defaults to the field of the spec', () => {
    const subject = spec(cluster, {
      ...singleLinks,
      scopes: { links: {}, groups: { partitions: 'symmetric' } },
    });
    const kindIn = (scope: string) => configure(subject, { scope }).environment.partitions;
    expect([kindIn('links'), kindIn('groups')]).toEqual(['single-link', 'symmetric']);
  });

  test('is not among the parameters that results record, unless it is set', () => {
    expect(configure(spec(cluster, singleLinks)).parameters).not.toHaveProperty('partitions');
  });

  test('gives way to a parameter of that name', () => {
    const log = idlers.protocol({
      name: 'log',
      parameters: { partitions: integer(1, { from: 1, to: 3 }) },
      roles: ({ partitions }) => ({
        arbiter: { count: 1, role: idle },
        standby: { count: partitions, role: idle },
      }),
    });
    const subject = spec(log, {
      ...singleLinks,
      properties: [
        invariant(
          'idle',
          each('standby', ({ count }) => count === 0),
        ),
      ],
      scopes: { two: { partitions: 2 } },
    });
    const { model, environment } = configure(subject, { scope: 'two' });
    expect([model.processes.length, environment.partitions]).toEqual([1 + 2, 'single-link']);
  });
});
