import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { fitTo } from '../../../../checker/output/report/fit.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { roomSpec } from '../../commands/cli/small-specs.ts';

const wordy = {
  ...roomSpec,
  about: 'a room for one guest at a time, '.repeat(5),
  scopes: { 'one guest': { guests: 1 }, 'two guests': {} },
};
const check = (line: string, columns: number, isTerminal = true) =>
  run(['check', ...line.split(' ').filter(Boolean)], [wordy], { isTerminal, columns });

test.each([
  ['room', /^ {2}HOLDS {2}room, within these bounds/],
  ['room --details', /^ {2}HOLDS/],
  ['room --variant unlocked', /unlocked\.dot$/],
  ['room --max-depth 1', /^ {2}INCONCLUSIVE/],
  ['room --all', /--update$/],
  ['--help', /as by \| head$/],
  ['', /^To check one: npm run check room$/],
])('check %s fits 80 columns', async (line, ending) => {
  const lines = stripVTControlCharacters((await check(line, 80)).out)
    .trimEnd()
    .split('\n');
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  expect(lines.at(-1)).toMatch(ending);
});

test('a wide terminal is used, but pipes and files do not depend on it', async () => {
  const titleWidth = (text = '') => stripVTControlCharacters(text).indexOf('\n');
  const { out, files } = await check('room --output text=report.txt', 140);
  const piped = await check('room', 140, false);
  expect([out, files.get('report.txt'), piped.out].map(titleWidth)).toEqual([140, 95, 95]);
});

test('a command moves to the next line as a whole', () => {
  const [prose, command] = ['word '.repeat(12).trim(), 'npm run check room -- --all --update'];
  expect(fitTo({ isTerminal: true, columns: 80 }, () => `${prose} ${command}`)).toBe(
    `${prose}\n  ${command}`,
  );
});
