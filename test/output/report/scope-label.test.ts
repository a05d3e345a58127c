import { expect, test } from 'vitest';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { roomSpec } from '../../commands/cli/small-specs.ts';

const scoped = {
  ...roomSpec,
  scopes: { usual: {}, three: { guests: 3 }, four: { guests: 4 } },
  deepScopes: ['four'],
};

test("a report says where --set overrides a scope's own value", async () => {
  const { text } = await checkCommand(scoped, '--set', 'guests=1');
  expect(text.match(/\w+ \(--set overrides .*?\)/g)).toEqual(['three (--set overrides guests=3)']);
  const single = await checkCommand(scoped, '--scope', 'four', '--set', 'guests=1');
  expect(single.text).toContain('four (--set overrides guests=4)');
  expect((await checkCommand(scoped, '--set', 'guests=3')).text).not.toContain('overrides');
});

test('a scope that has the requested value is named first, even a deep one', async () => {
  const { err, events } = await checkCommand(scoped, '--set', 'guests=4');
  expect(err).toMatch(/^The scope 'four' already has guests=4\. .*\n.* --scope four\n/);
  expect(events[0]).toBe('err');
});

test.each(['--set guests=1', '--scope four --set guests=4'])(
  'check %s names none',
  async (line) => {
    expect((await checkCommand(scoped, ...line.split(' '))).err).toBe('');
  },
);
