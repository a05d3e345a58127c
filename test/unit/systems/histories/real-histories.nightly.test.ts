import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Call, casRegister, lock, type SequentialObject } from '../../../../checker/index.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';

/** Histories that others recorded; not part of the project. */
const FOLDER = process.env['HOLDS_REAL_LOGS'] ?? '';

const LINEARIZABLE = /etcd_(002|018|038|048|056|076|080|092|098|100|102)|-ok/;

type TextCall = Call<'get' | 'put' | 'append'> & { readonly key: string; readonly value?: string };

/** A map of texts that grow. */
const texts: SequentialObject<TextCall, string, Readonly<Record<string, string>>> = {
  name: 'texts',
  initial: {},
  apply: (all, { kind, key, value = '' }) => {
    const before = all[key] ?? '';
    if (kind === 'get') return [all, before];
    return [{ ...all, [key]: kind === 'put' ? value : before + value }, 'ok'];
  },
  key: ({ key }) => key,
};

describe.skipIf(!existsSync(FOLDER))('histories of real systems', () => {
  test.each([
    ['etcd-histories', casRegister<unknown>(null)],
    ['kv-histories', texts],
  ])('%s', (folder, one) => {
    const object = one as SequentialObject<Call, unknown>;
    const files = readdirSync(`${FOLDER}/${folder}`);
    const checked = files.map((file) => {
      const lines = readFileSync(`${FOLDER}/${folder}/${file}`, 'utf8').split('\n');
      return { file, ...checkHistoryFile(file, lines, { object }) };
    });
    expect(checked.map(({ file, outcome }) => `${file} ${outcome}`)).toEqual(
      files.map((file) => `${file} ${LINEARIZABLE.test(file) ? 'holds' : 'violated'}`),
    );
    // Few calls are enough to explain each violation.
    expect(Math.max(...checked.map(({ contradiction }) => contradiction.length))).toBeLessThan(7);
  });

  test.each([
    ['good', casRegister<unknown>(null), 'holds'],
    ['bad', casRegister<unknown>(null), 'violated'],
    ['mutex-bad', lock(), 'violated'],
  ])('knossos/%s', (folder, one, right) => {
    const object = one as SequentialObject<Call, unknown>;
    for (const file of readdirSync(`${FOLDER}/knossos/${folder}`)) {
      const lines = readFileSync(`${FOLDER}/knossos/${folder}/${file}`, 'utf8').split('\n');
      const { outcome, text } = checkHistoryFile(file, lines, { object });
      // A copy of the lock's history ends before its contradiction.
      const isCut = text.includes('Line 1041 is not terminated');
      // A history in which every call failed shows nothing.
      const expected = lines.some((line) => line.includes(':ok')) ? right : 'inconclusive';
      expect(`${file} ${outcome}`).toBe(`${file} ${isCut ? 'holds' : expected}`);
    }
  });
});
