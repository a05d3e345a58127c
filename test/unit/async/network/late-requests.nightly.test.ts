import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { LIMITS } from '../../../../checker/language/spec/async-limits.ts';
import { SHOPS } from '../surveyed-programs.ts';
import { tokens } from './tokens.ts';

test.each([
  ['between two lifetimes', tokens(15, 30), '15 min'],
  ['after all lifetimes', tokens(120, Infinity), '31 days'],
  ['between two lifetimes, beside heartbeats', tokens(25, 30, 5000), '24.5 min'],
])('a request begins %s, also in a replay', async (_, checked, pause) => {
  const { counterexample } = await check(checked);
  expect(counterexample?.text).toContain(`after a pause of ${pause}`);
  const replay = await check(checked, { schedule: counterexample?.trace.schedule ?? [] });
  expect(replay.counterexample?.text).toBe(counterexample?.text);
});

test('a token that is renewed in time holds', async () => {
  expect((await check(tokens(30, 30))).verdict).toBe('HOLDS');
});

test('a pass says that heartbeats have put a lifetime out of reach', async () => {
  const { verdict, reexecution } = await check(tokens(20_000, 30_000, 15_000));
  expect(verdict).toBe('HOLDS');
  expect(reexecution?.caveats.join()).toContain(LIMITS.lateRequest.caveat);
});

test('beside heartbeats, the nodes start on a Sunday, which no late request could reach', async () => {
  const { counterexample, reexecution } = await check(SHOPS.besideHeartbeats());
  expect(counterexample?.text).toContain('The nodes start on Sun, 13 Jan 2030');
  expect(reexecution?.caveats).toContain(LIMITS.lateRequest.caveat);
});
