import { expect, test } from 'vitest';
import '../../../../checker/commands/library/vitest.ts';
import { lockServerLog, RUN } from '../../systems/log/lock-server-log.ts';
import { roomSpec } from '../cli/small-specs.ts';

test('a spec holds, and a variant does not', async () => {
  await expect(roomSpec).toHold();
  await expect(roomSpec).not.toBeViolated();
  await expect(roomSpec).toBeViolated({ variant: 'unlocked' });
  await expect(roomSpec).not.toHold({ variant: 'unlocked' });
});

test('nothing can be expected of a search that was cut short', async () => {
  const options = { limits: { states: 1 } };
  const said = 'the search is inconclusive: it stopped after 1 states';
  await expect(expect(roomSpec).toHold(options)).rejects.toThrow(said);
  await expect(expect(roomSpec).not.toHold(options)).rejects.toThrow(said);
  await expect(expect(roomSpec).toBeViolated(options)).rejects.toThrow(said);
  await expect(expect(roomSpec).not.toBeViolated(options)).rejects.toThrow(said);
});

test('a log is a run of a model, or the first difference is shown', () => {
  expect(RUN).toBeARunOf(lockServerLog);
  expect(RUN.map((line) => `${JSON.stringify(line)}\n`).join('')).toBeARunOf(lockServerLog);
  const wrong = RUN.with(7, { ...RUN[7]!, phase: 'done' });
  expect(wrong).not.toBeARunOf(lockServerLog);
  expect(() => expect(wrong).toBeARunOf(lockServerLog)).toThrow(
    'phase: the log has done, but the model has inside.',
  );
  expect(() => expect(3).toBeARunOf(lockServerLog)).toThrow('it must be the lines of a log');
});
