// A pass under --set must lead to a planted bug that its bounds hide.

import { describe, expect, test } from 'vitest';
import {
  atMost,
  each,
  integer,
  invariant,
  rulebook,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';

const ANY = '--set=network=any';

type Copy = { readonly kind: 'copy'; readonly version: number };
const { role, protocol, step, send } = vocabulary<Copy, 'client' | 'store'>();
const rules = rulebook({ isNewer: (version: number, stored: number) => version > stored });
const client = role({
  initial: () => ({ sent: 0, polls: 0 }),
  actions: {
    write: (me) =>
      step({ ...me, sent: me.sent + 1 }, send('store', { kind: 'copy', version: me.sent + 1 })),
    poll: (me) => step({ ...me, polls: me.polls + 1 }),
  },
});
const store = role({
  initial: () => ({ stored: 0, highest: 0 }),
  on: {
    copy: (me, { version }) =>
      rules.isNewer(version, me.stored) &&
      step({ stored: version, highest: Math.max(me.highest, version) }),
  },
});
const model = protocol({
  name: 'versions',
  rules,
  parameters: { clients: integer(2, { from: 1, to: 9 }) },
  roles: ({ clients }) => ({
    client: { count: clients, role: client },
    store: { count: 1, role: store },
  }),
});
const violates = 'never goes back';
const bug = { set: { isNewer: true }, violates };
const versions = (more = {}, set = {}) =>
  spec(model, {
    about: 'a store keeps the newest version',
    bounds: {
      polls: atMost(1, 'client', ({ polls }) => polls),
      writes: atMost(1, 'client', ({ sent }) => sent),
    },
    properties: [
      invariant(
        violates,
        each('store', ({ stored, highest }) => stored === highest),
      ),
    ],
    variants: { bug: { ...bug, set: { ...bug.set, ...set } } },
    ...more,
  });

describe('a planted bug', () => {
  test('is tallied under any network, without a warning or another exit code', async () => {
    const { code, text } = await checkCommand(versions(), ANY, '--strict');
    expect(text).toContain('! 0 of 1 planted bug caught. Not caught: bug.');
    expect(text).not.toMatch(/warning|--all/);
    expect(code).toBe(0);
  });

  test('is reached by "larger sizes", which raises each pruning bound in turn, and no number of processes', async () => {
    const options = [ANY];
    for (const setting of ['polls=2', 'writes=2']) {
      expect((await checkCommand(versions(), ...options)).text).toContain(
        `larger sizes (--set ${setting})`,
      );
      options.push(`--set=${setting}`);
    }
    expect((await checkCommand(versions(), ...options)).text).toContain('✓ 1 planted bug caught');
  });

  test('has its bound named when it passes against expectation', async () => {
    const { text } = await checkCommand(versions(), ANY, '--set=polls=2', '--variant=bug');
    expect(text).toMatch(/larger sizes \(--set writes=2\).*NOT as expected/);
  });

  test('keeps its own settings', async () => {
    const { text } = await checkCommand(versions({}, { writes: 2 }), ANY, '--set=writes=1');
    expect(text).toContain('✓ 1 planted bug caught');
  });

  test('is undecided if this network does not apply to it', async () => {
    const { code, text } = await checkCommand(versions({}, { disconnect: 1 }), ANY);
    expect(text).toContain('? 0 of 1 planted bug caught. Undecided: bug.');
    expect(code).toBe(0);
  });

  test('gets only a brief search, so a large one is undecided', async () => {
    const large = versions({}, { isNewer: false, clients: 4, polls: 9, writes: 9 });
    expect((await checkCommand(large, ANY)).text).toContain('Undecided: bug.');
  });

  test('is not tested under another setting, which may shrink the model on purpose', async () => {
    const { code, text } = await checkCommand(versions(), '--set=clients=1', '--strict');
    expect(text).toContain('Skipped: 1 planted bug (--variant bug).');
    expect(code).toBe(0);
  });

  test.each([
    [['--scope=one'], '2 other scopes, 1 planted bug (--all)'],
    [['--set=polls=0'], '1 deep scope (--scope deep); 1 planted bug (--variant bug)'],
    [
      ['--set=polls=0', '--scope=deep'],
      '2 other scopes (--scope one); 1 planted bug (--variant bug)',
    ],
  ])('with %j, the report names options that can be added', async (options, skipped) => {
    const scopes = { one: { clients: 1 }, two: {}, deep: { writes: 2 } };
    const { text } = await checkCommand(versions({ scopes, deepScopes: ['deep'] }), ...options);
    expect(text).toContain(`Skipped: ${skipped}.`);
  });
});
