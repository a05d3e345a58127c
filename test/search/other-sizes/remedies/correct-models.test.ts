import { expect, test } from 'vitest';
import { clicks, cube, heartbeats, leases, replicas, votes, writers } from './correct-models.ts';
import { paste, remedyIn, report, unwrap } from './reports.ts';

test('a quorum that a trial has broken is no bug, and the real cause gets the remedy', async () => {
  const text = await report(votes({}), 300);
  expect(unwrap(text)).toMatch(
    /quorum=2 violated "one value is chosen".*may simply be another design/,
  );
  expect(text).not.toContain('is a bug');
  const { code, options } = remedyIn(text);
  expect(code).toContain('state.polls');
  expect(options).toBeUndefined();
  expect(await report(votes(paste(code)), 300)).toContain('  HOLDS  ');
});

test('timeouts are lowered to values that keep the design correct', async () => {
  const text = await report(leases, 30);
  expect(text).not.toContain('is a bug');
  expect(await report(leases, 30, remedyIn(text).options)).toContain('  HOLDS  ');
});

test('a timeout that a fault needs stays as declared, while the processes are reduced', async () => {
  const { options } = remedyIn(await report(heartbeats, 600));
  expect(options).toEqual(['--set', 'workers=2']);
  expect(await report(heartbeats, 600, options)).toContain('  HOLDS  ');
});

test('a cluster and its quorum shrink in turns, down to a setting of 1 that leaves three processes', async () => {
  const { options } = remedyIn(await report(replicas(), 30));
  expect(options).toEqual(['--set', 'f=1', '--set', 'quorum=3']);
});

test('a violation that needs merged messages is not offered', async () => {
  const text = await report(clicks({}), 100);
  expect(text).not.toMatch(/violated|merged/);
  expect(await report(clicks(paste(remedyIn(text).code)), 100)).toContain('  HOLDS  ');
});

test('no remedy cuts the tasks off', async () => {
  const text = await report(writers, 400);
  expect(text).toContain('found no remedy');
  expect(text).not.toContain('maxSteps=');
});

test('a search whose new states are falling is nearly done, and needs no other advice', async () => {
  const text = unwrap(await report(cube, 1250));
  expect(text).toContain('probably nearly done: raise the limit');
  expect(text).not.toMatch(/Remedy|rose repeatedly|guided|reduce the state space/);
  expect(await report(cube, 300)).not.toContain('nearly done');
});
