import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { projectWith } from './door.ts';

const from = (path: string) => JSON.stringify(resolve('checker', path));

// The bundler joins lines 6 to 8, and probes are inserted between their parts.
const code = `import { callerLocation, userFrames } from ${from('language/findings/stack.ts')};
import { functionLocation } from ${from('search/reflection/function-location.ts')};
interface Unused {
  readonly field: number }
function failure(count: number) {
  return count > 0 && count > 1 && count > 2 && count > 3 &&
    new Error('many') ||
    callerLocation()();
}
const actions = { run: (count: number) => failure(count) };
const places = [userFrames(actions.run(4)), actions.run(0), functionLocation(actions.run), functionLocation(userFrames)];
console.log(JSON.stringify(places));
`;

test('the command maps stacks and functions to the lines of the source', async () => {
  const file = 'specs/zwölf 100%.ts';
  const { err } = await started([file], 'check', {}, projectWith({ 'zwölf 100%.ts': code }));
  const [frames, ...others] = JSON.parse(err.split('\n')[0] ?? '');
  expect(frames).toEqual([
    { name: 'failure', file, line: 7 },
    { name: 'run', file, line: 10 },
    { file, line: 11 },
  ]);
  expect(others).toEqual([{ file, line: 8 }, { file, line: 10 }, null]);
});
