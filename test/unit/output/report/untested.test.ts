import { expect, test } from 'vitest';
import {
  invariant,
  messagesInFlight,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'claim' }, 'node'>();
const node = role<string>({
  initial: () => 'idle',
  actions: {
    claim: (at, { peers }) => at === 'idle' && step('leader', sendAll(peers, { kind: 'claim' })),
  },
  on: { claim: (at) => at === 'idle' && step('follower') },
});
const model = protocol({ name: 'claims', roles: () => ({ node: { count: 4, role: node } }) });

const claimSpec = spec(model, {
  about: 'whoever claims first leads',
  bounds: { inFlight: messagesInFlight(2) },
  properties: [invariant('one leader', ({ node }) => node.count((at) => at === 'leader') <= 1)],
});

const unreached = spec(model, {
  about: 'nobody retires',
  network: 'any',
  properties: [
    invariant('not all follow', ({ node }) => node.some((at) => at !== 'follower')),
    reachable('one leads', ({ node }) => node.includes('leader')),
    reachable('one retires', ({ node }) => node.includes('retired')),
  ],
});

test.each([
  ['a blocking bound', claimSpec, []],
  ['a missing witness', unreached, []],
  ['a missing witness, in detail', unreached, ['--details']],
])('no format claims a pass after %s', async (_, subject, options) => {
  const outputs = ['--output=summary=summary.md', '--output=junit=junit.xml'];
  const { text, files, code } = await checkCommand(subject, ...outputs, ...options);
  for (const report of [text, files.get('summary.md'), files.get('junit.xml')]) {
    expect(report).toContain('UNTESTED');
    expect(report).not.toMatch(/✓|✅|violates a|property holds|<testcase[^>]*\/>/);
  }
  expect(code).toBe(1);
});
