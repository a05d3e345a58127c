import { Console } from 'node:console';
import { PassThrough } from 'node:stream';
import { inspect, isDeepStrictEqual } from 'node:util';
import { is, Map, Record } from 'immutable';
import { chai, expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const Lease = Record({ term: 0 });
const initial = () => ({ votes: Map({ a: 0 }), lease: Lease(), log: [0] });
type State = ReturnType<typeof initial>;

function checkWith(use: (state: State) => unknown) {
  const model = system({
    name: 'votes',
    define: () => behaviour(initial(), { vote: () => ({ votes: Map({ a: 1 }) }) }),
  });
  return checkCommand(
    spec(model, {
      about: 'votes',
      properties: [invariant('it is safe', (state) => use(state) !== true)],
    }),
  );
}

type Case = readonly [name: string, use: (state: State) => unknown];

test.each<Case>([
  ['Node.js', ({ votes }) => isDeepStrictEqual(votes, Map({ a: 9 }))],
  ['a package', ({ votes }) => chai.util.eql(votes, Map({ a: 9 }))],
  ['Node.js, in a Record', ({ lease }) => isDeepStrictEqual(lease, Lease({ term: 9 }))],
])('a deep comparison by %s gets a warning', async (_, use) => {
  const { code, text } = await checkWith(use);
  expect(text).toContain('Compare with is(a, b)');
  expect(text).toContain('deep-equality.nightly.test.ts:');
  expect(text).toContain('UNTESTED');
  expect(code).toBe(1);
});

const logger = new Console(new PassThrough().resume());

test.each<Case>([
  ['is', ({ votes }) => is(votes, Map({ a: 9 }))],
  ['a deep comparison of plain data', ({ log }) => isDeepStrictEqual(log, [9])],
  [
    'a listing that serves freezing',
    ({ votes }) => chai.util.getOwnEnumerableProperties(Object.freeze(votes)),
  ],
  ['inspecting', ({ votes }) => inspect(votes)],
  ['logging', ({ votes }) => [logger.log(votes), logger.table(votes)]],
])('%s gets none', async (_, use) => {
  const { code, text } = await checkWith(use);
  expect(text).not.toContain('private fields');
  expect(code).toBe(0);
});
