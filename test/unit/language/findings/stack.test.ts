import { List } from 'immutable';
import { expect, test } from 'vitest';
import { callNamed } from '../../../../checker/language/errors.ts';
import { callerLocation, userFrames } from '../../../../checker/language/findings/stack.ts';

const file = 'test/unit/language/findings/stack.test.ts';

/** Types disappear when the file is transformed, so the lines below are right only if they are mapped. */
interface Order {
  readonly id: number;
}

function errorFor({ id }: Order): Error {
  return new Error(`order ${id}\n    at quoted (${process.cwd()}/elsewhere.ts:1:1)`);
}

test('the frames of an error are those in user files, without Holds, packages and quoted stacks', () => {
  const error = callNamed(String, () =>
    List([{ id: 1 }])
      .toSeq()
      .map(errorFor)
      .first(),
  );
  expect(userFrames(error)).toEqual([
    { name: 'errorFor', file, line: 14 },
    { file, line: 22 },
    { file, line: 18 },
  ]);
});

test('the location of a caller is the innermost call in a user file', () => {
  expect(callNamed(String, callerLocation)()).toEqual({ file, line: 32 });
});

test.each([undefined, 'a string', {}])('%s has no frames', (thrown) => {
  expect(userFrames(thrown)).toEqual([]);
});

test.each([
  ['run', 'orders (1).ts'],
  ['retry (fast)', 'orders.ts'],
  ['GET (/orders)', 'shop (copy)/orders (1).ts'],
  ['open (', 'open (.ts'],
])('a frame may have the name "%s" and the file "%s"', (name, file) => {
  const stack = `Error\n    at ${name} (${process.cwd()}/${file}:3:7)`;
  expect(userFrames({ stack })).toEqual([{ name, file, line: 3 }]);
});
