import { expect, test } from 'vitest';
import { started } from '../../unit/commands/cli/started.ts';
import { counting } from './counting-program.ts';

test('a function that never returns ends with the time limit: 3, and is named', async () => {
  const hanging = counting('hanging', { action: 'while (at === 3)' });
  const { code, out, err } = await started(['counter', '--max-seconds', '1'], hanging);
  expect({ code, out }).toEqual({ code: 3, out: '' });
  expect(err).toContain(
    'counter: action "up" did not return. The time limit was reached, so there is no verdict.\n',
  );
});
