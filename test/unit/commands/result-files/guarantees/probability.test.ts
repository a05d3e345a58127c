import { expect, test } from 'vitest';
import { walkSpec } from '../../../search/liveness/random-walks.ts';
import { run } from '../../cli/fake-io.ts';

const TABLE = [[[1, 9]], [[9]]];
const [sure, almostSure] = [walkSpec(TABLE, [], {}), walkSpec(TABLE)];

test('adding probability: 1 weakens a guarantee', async () => {
  const { files } = await run(['check', '--all', '--update'], [sure]);
  const { code, out } = await run(['check', '--all'], [almostSure], { files });
  expect(out).toContain('"it arrives" is now required only with probability 1');
  expect(code).toBe(1);
});

test('the recorded option is on the page of the spec, and may stay or go', async () => {
  const { files } = await run(['check', '--all', '--update'], [almostSure]);
  expect(files.get('counterexamples/walk/README.md')).toContain('eventually, with probability 1');
  expect((await run(['check', '--all'], [almostSure], { files })).code).toBe(0);
  expect((await run(['check', '--all'], [sure], { files })).out).not.toContain('"it arrives"');
});
