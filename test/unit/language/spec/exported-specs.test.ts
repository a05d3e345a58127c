import { expect, test } from 'vitest';
import { exportedSpecs } from '../../../../checker/language/spec/exported-specs.ts';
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
