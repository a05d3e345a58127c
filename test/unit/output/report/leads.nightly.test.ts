// The lines of a report that lead to another scope, spec or setting.
import { describe, expect, test } from 'vitest';
import {
  atMost,
  each,
  integer,
  invariant,
  messagesInFlight,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { unknownName } from '../../../../checker/language/suggestions.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'hello' }, 'node'>();
const node = role({
  initial: () => 0,
  actions: { greet: (n, { peers }) => step(n + 1, sendAll(peers, { kind: 'hello' })) },
  on: { hello: (n) => step(n) },
});
const model = protocol({
  name: 'greeting',
  parameters: { nodes: integer(2, { from: 1, to: 5 }) },
  roles: ({ nodes }) => ({ node: { count: nodes, role: node } }),
});
const greeting = (scopes: Spec['scopes'], more = {}): Spec =>
  spec(model, {
    about: 'nodes greet each other',
    bounds: { most: atMost(1, 'node', (n) => n), inFlight: messagesInFlight(1) },
    properties: [
      invariant(
        'few',
        each('node', (n) => n < 5),
      ),
    ],
    scopes,
    ...more,
  });

describe('scopes that --set blocks', () => {
  const subject = greeting({
    one: {},
    two: { inFlight: 2 },
    roomy: { inFlight: 6 },
    'four nodes': { nodes: 4, inFlight: 3 },
    last: { inFlight: 4 },
  });
  const FOLDED =
    "! 2 scopes are blocked by inFlight, so they test little: 'one', 'two'. Try --set inFlight=3, or see --details.";
  const HINT = /greeting, with \d warnings.* add --scope "four nodes"\./;

  test('share a warning, and the matching scope is repeated below the verdict', async () => {
    const { text, out } = await checkCommand(subject, '--set=nodes=4', '--max-states=20');
    expect(text).toContain(FOLDED);
    expect(text).not.toContain('[blocked-scope');
    expect(out).not.toMatch(/^ {2}(one|two) /m);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(HINT);
    expect(text).toContain("Not started: 'four nodes', 'last'.");
  });

  test('do so in a complete search too', async () => {
    const { code, text, out } = await checkCommand(subject, '--set=nodes=4');
    expect([code, text]).toEqual([1, expect.stringContaining(FOLDED)]);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(HINT);
    expect(text).not.toContain('Not started');
  });

  test('keep their own warnings with --details', async () => {
    const { text } = await checkCommand(subject, '--set=nodes=4', '--details');
    expect(text.match(/\[blocked-scope: \w+/g)).toHaveLength(2);
  });

  test('do not count as finished in a terminal', async () => {
    const line = ['check', 'greeting', '--set=nodes=4'];
    const { err } = await run(line, [subject], { isTerminal: true });
    expect(err.match(/scope \d(?=.*finished)/g)).toEqual(['scope 3', 'scope 4', 'scope 5']);
  });
});

test.each([[[]], [['--all']]])(
  'a check %j that ends in its first scope names the others',
  async (more) => {
    const { text } = await checkCommand(
      greeting({ a: {}, b: {}, c: {} }),
      '--max-states=2',
      ...more,
    );
    expect(text).toContain("Not started: 'b', 'c'.");
  },
);

test.each([
  ['specs/greeting.ts', 'specs/greeting-progress.ts', 'progress (see greeting-progress);'],
  ['a/greeting.ts', 'a/greeting-progress.mts', 'progress (see a/greeting-progress.mts);'],
  ['specs/greeting.ts', 'specs/greeting-progress.md', 'progress;'],
  ['specs/greeting.ts', 'specs/other-progress.ts', 'progress;'],
])('a pass of %s beside %s does not check "%s"', async (file, sibling, expected) => {
  const files = new Map([[sibling, '']]);
  const { out } = await run(
    ['check', 'greeting'],
    { [file]: () => ({ it: greeting({}) }) },
    { files },
  );
  expect(out.replaceAll(/\s+/g, ' ')).toContain(expected);
});

test('a pass names a progress spec in its own file', async () => {
  const specs = [greeting({}), greeting({}, { name: 'greeting-progress' })];
  const { out } = await run(['check', 'greeting'], specs);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('progress (see greeting-progress)');
});

test.each([
  [{ timed: { synchronous: true } }, true],
  [{ timed: { synchronous: true }, untimed: {} }, false],
])('whether the scopes %j leave out late messages: %s', async (scopes, isListed) => {
  const { role, protocol, step, send, start } = vocabulary<{ kind: 'hello' }, 'node', 'wait'>();
  const waiting = role<number>({
    initial: ({ self }) => step(0, send(self, { kind: 'hello' }), start('wait', 1)),
    on: { hello: (count) => step(count + 1) },
    timers: { wait: (count) => step(count + 1) },
  });
  const roles = () => ({ node: { count: 1, role: waiting } });
  const subject = spec(protocol({ name: 'waiting', roles }), {
    about: 'a message and a timeout',
    properties: [
      invariant(
        'few',
        each('node', (count) => count < 5),
      ),
    ],
    scopes,
  });
  const { code, text } = await checkCommand(subject);
  expect([code, text.includes('late messages')]).toEqual([0, isListed]);
});

test('a terminal calls a finished scope with any network a proof', async () => {
  const subject = greeting({ plain: {}, any: { network: 'any' } });
  const { err } = await run(['check', 'greeting'], [subject], { isTerminal: true });
  expect(err).toContain('scope 2 of 2: any  proved for any network in ');
});

test('a suggestion prefers the shortest name that begins with what was typed', () => {
  const typed = 'a leader is the highest node that is up';
  const longer = `${typed}, unless a message is late or a node has just restarted`;
  const known = ['in the end all follow the highest node that is up', `${longer} twice`, longer];
  expect(unknownName('property', typed, known)).toContain(`Did you mean ${longer}?`);
});
