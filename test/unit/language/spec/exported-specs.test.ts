import { List, Range } from 'immutable';
import { expect, test, vi } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { exportedSpecs } from '../../../../checker/language/spec/exported-specs.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { mildSpec, roomSpec } from '../../commands/cli/small-specs.ts';

test('specs are found alone and in lists, each once, with the module that exports it alone', () => {
  const found = exportedSpecs({
    'specs/index.ts': { specs: [mildSpec, roomSpec], names: ['room'], count: 2 },
    'specs/room.ts': { roomSpec },
  });
  expect(found.map(({ name, file }) => [name, file])).toEqual([
    ['room', 'specs/room.ts'],
    ['mild', 'specs/index.ts'],
  ]);
});

const namesIn = (exported: unknown) =>
  exportedSpecs({ 'specs/all.ts': { exported } }).map(({ name }) => name);

test.each([
  ['an object', { roomSpec }],
  ['nested containers', { edge: [{ cases: [roomSpec] }] }],
  ['a native Map', new Map([['room', roomSpec]])],
  ['a List', List([roomSpec])],
  [
    "a bundler's namespace",
    Object.defineProperty({}, 'room', { get: () => roomSpec, enumerable: true }),
  ],
])('a spec is found in %s', (_, exported) => {
  expect(namesIn(exported)).toEqual(['room']);
});

test('the search for specs calls no getter, and ends on cycles and infinite sequences', () => {
  const connect = vi.fn();
  const lazy = {
    get client() {
      return connect();
    },
  };
  const cycle: unknown[] = [
    lazy,
    Object.freeze(Object.create(null, Object.getOwnPropertyDescriptors(lazy))),
    Range(0, Infinity),
  ];
  cycle.push(cycle, roomSpec);
  expect(namesIn(cycle)).toEqual(['room']);
  expect(connect).not.toHaveBeenCalled();
});

test('the mapping of a log does not export its spec', () => {
  expect(namesIn({ spec: roomSpec, line: String })).toEqual([]);
});

test.each(['pool-1', '--all'])('check %s finds a violation in an object', async (subject) => {
  const poolOf = (size: number) =>
    spec(
      system({
        name: `pool-${size}`,
        define: () =>
          behaviour(
            { open: 0 },
            { connect: ({ open }) => open < Math.max(size, 2) && { open: open + 1 } },
          ),
      }),
      {
        about: 'a pool keeps its size',
        properties: [invariant('within the size', ({ open }) => open <= size)],
      },
    );
  const exported = { usual: poolOf(3), edgeCases: { single: poolOf(1), pair: poolOf(2) } };
  const { code, out } = await run(['check', subject], { 'pools.ts': () => exported });
  expect([code, out]).toEqual([1, expect.stringMatching(/VIOLATED +pool-1|pool-1 +violated/)]);
});
