import { expect, test } from 'vitest';
import { ProgressDisplay } from '../../../../checker/commands/cli/progress.ts';

const at = (seconds: number, states: number) => ({
  seconds,
  states,
  transitions: 3 * states,
  depth: 12,
  frontier: 345,
  megabytes: 678.9,
});

function displayed(isTerminal: boolean, columns = 100) {
  const written: string[] = [];
  const output = { write: (text: string) => void written.push(text), isTerminal, columns };
  return { display: new ProgressDisplay(output), written };
}

test('on a terminal one line is rewritten, and erased at the end', () => {
  const { display, written } = displayed(true);
  display.show(at(0.5, 1_000));
  display.show(at(1, 21_000));
  display.end();
  expect(written).toEqual([
    '\r\u001b[2K0.50 s  1,000 states  +2,000/s  depth 12  frontier 345  679 MB',
    '\r\u001b[2K1.00 s  21,000 states  +40,000/s  depth 12  frontier 345  679 MB',
    '\r\u001b[2K',
  ]);
});

test('the line is no wider than the terminal, so that it can be rewritten', () => {
  const { display, written } = displayed(true, 28);
  display.show(at(0.5, 1_000));
  expect(written).toEqual(['\r\u001b[2K0.50 s  1,000 states']);
  const narrow = displayed(true, 5);
  narrow.display.show(at(0.5, 1_000));
  expect(narrow.written).toEqual(['\r\u001b[2K0.5…']);
});

test('a restart is named', () => {
  const { display, written } = displayed(true);
  display.show({ ...at(1, 1_000), restart: 'without symmetry' });
  expect(written[0]).toContain('679 MB  restarted without symmetry');
});

test('a search that is mostly a proof of symmetry says so, and names the alternative once', () => {
  const { display, written } = displayed(false, 200);
  display.show({ ...at(10, 1_000), isMostlyProof: true });
  display.show({ ...at(20, 2_000), isMostlyProof: true });
  expect(written).toEqual([
    expect.stringMatching(/--symmetry on is faster, but tests only a sample of the states/),
    expect.stringMatching(/679 MB {2}mostly proving symmetry\n$/),
    expect.stringMatching(/679 MB {2}mostly proving symmetry\n$/),
  ]);
});

test('a search on disk shows the size of its files, and the time until the next depth', () => {
  const { display, written } = displayed(true, 200);
  display.show({ ...at(1, 1_000), disk: { megabytes: 1234, share: 0, secondsLeft: 0 } });
  display.show({ ...at(2, 2_000), disk: { megabytes: 1235, share: 0.25, secondsLeft: 90 } });
  const restoring = { megabytes: 1235, share: 0.5, secondsLeft: 2, isRestoring: true };
  display.show({ ...at(3, 2_000), disk: restoring });
  expect(written.map((line) => line.slice(line.indexOf('679 MB')))).toEqual([
    '679 MB  1,234 MB on disk',
    '679 MB  1,235 MB on disk  25 % of this depth, 90.0 s left',
    '679 MB  1,235 MB on disk  50 % restored, 2.00 s left',
  ]);
});

test('without a terminal a line is written every ten seconds', () => {
  const { display, written } = displayed(false);
  for (let second = 1; second <= 35; second++) display.show(at(second, second * 1000));
  display.end();
  expect(written.map((line) => line.slice(0, 7))).toEqual(['10.0 s ', '20.0 s ', '30.0 s ']);
  expect(written[0]).toBe('10.0 s  10,000 states  +1,000/s  depth 12  frontier 345  679 MB\n');
});

test('work that adds no states is named, with its own count', () => {
  const { display, written } = displayed(true);
  const activity = { name: 'sampling executions', count: 1_200, unit: 'local state' };
  display.show({ ...at(1, 1_000), activity });
  expect(written).toEqual(['\r\u001b[2K1.00 s  sampling executions: 1,200 local states  679 MB']);
});
