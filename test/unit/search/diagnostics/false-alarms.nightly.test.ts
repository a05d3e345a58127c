import { describe, expect, test } from 'vitest';
import {
  deadlockFree,
  each,
  integer,
  rulebook,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'token' }, 'node'>();

/** A token that moves forever. */
const ring = (mayPass = (_at: string, _nodes: number) => true, rules = {}) =>
  protocol({
    name: 'ring',
    rules,
    parameters: { nodes: integer(3, { from: 2, to: 3 }) },
    roles: ({ nodes }) => ({
      node: {
        count: nodes,
        role: role<string>({
          initial: ({ self, all }) => (self === all('node')[0] ? 'holding' : 'waiting'),
          actions: {
            pass: (at, { peers }) =>
              mayPass(at, nodes) &&
              at === 'holding' &&
              peers.map((to) => step('waiting', send(to, { kind: 'token' }))),
          },
          on: { token: () => step('holding') },
        }),
      },
    }),
  });

const rules = rulebook({ quorum: (_nodes: unknown) => 2 });

const withQuorumOf = (argument: (at: string, nodes: number) => unknown) =>
  spec(
    ring((at, nodes) => rules.quorum(argument(at, nodes)) > 0, rules),
    {
      about: '',
      properties: [deadlockFree('never stuck')],
      scopes: { two: { nodes: 2 }, three: { nodes: 3 } },
    },
  );

describe.each(['fast', 'reference'])('with the %s engine', (engine) => {
  const strict = ['--strict', '--engine', engine];

  test('deadlockFree is not vacuous if no state is final', async () => {
    const subject = spec(ring(), {
      about: '',
      properties: [
        deadlockFree('by default'),
        deadlockFree('of the state', { final: () => false }),
        deadlockFree('of each node', { final: each('node', () => false) }),
      ],
    });
    expect((await checkCommand(subject, ...strict)).code).toBe(0);
    expect((await checkCommand(subject, ...strict, '--set', 'loss=1')).text).toContain('VIOLATED');
  });

  test('a rule may be constant if its arguments are fixed in each scope', async () => {
    const subject = withQuorumOf((_, nodes) => nodes);
    expect((await checkCommand(subject, ...strict)).code).toBe(0);
  });

  test.each<[string, (at: string, nodes: number) => unknown]>([
    ['in every scope', (at) => at],
    ['in one scope', (at, nodes) => nodes === 3 && at],
    ['inside an object', (at) => ({ at })],
  ])('a constant rule is reported if its arguments vary %s', async (_, argument) => {
    const { text } = await checkCommand(withQuorumOf(argument), ...strict);
    expect(text).toContain('[constant-rule: quorum]');
  });
});
