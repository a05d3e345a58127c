/**
 * An oracle rejects many random models as too large, which it only finds out by exploring them. The seed is fixed, so every run rejects the
 * same draws. `rejected-draws.json` lists them for each test, which skips them and compares the same models in less time.
 *
 * With HOLDS_DRAWS=check, a test tries every draw, and fails if it accepts a listed one. With HOLDS_DRAWS=record, it rewrites its list.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished } from 'vitest';

const FILE = new URL('rejected-draws.json', import.meta.url);

/** The numbers of the rejected draws, as in `2 5-7`, by file and test. */
const readLists = (): Record<string, string> => JSON.parse(readFileSync(FILE, 'utf8'));

const parseRanges = (list: string | undefined): readonly number[] =>
  (list?.split(' ') ?? []).flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
  });

function formatRanges(ascending: readonly number[]): string {
  const firsts = ascending.filter((draw, at) => ascending[at - 1] !== draw - 1);
  const lasts = ascending.filter((draw, at) => ascending[at + 1] !== draw + 1);
  return firsts
    .map((first, at) => (first === lasts[at] ? first : `${first}-${lasts[at]}`))
    .join(' ');
}

function saveList(test: string, draws: readonly number[]): void {
  const lists = Object.entries({ ...readLists(), [test]: formatRanges(draws) })
    .filter(([, list]) => list !== '')
    .sort(([one], [other]) => (one < other ? -1 : 1));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(lists), null, 2)}\n`);
}

export interface RejectedDraws {
  /** Whether the test should reject a draw without trying it. */
  skips(draw: number): boolean;
  /** @throws an error if the draw is listed, but was accepted */
  note(draw: number, isRejected: boolean): void;
}

/** The list of the current test. It does not apply to the draws of another seed. */
export function rejectedDraws(): RejectedDraws {
  if (process.env['HOLDS_SEED']) return { skips: () => false, note() {} };
  const mode = process.env['HOLDS_DRAWS'];
  const { testPath = '', currentTestName } = expect.getState();
  const file = relative('.', testPath).replaceAll(sep, '/');
  const test = `${file} > ${currentTestName}`;
  const listed = new Set(mode === 'record' ? [] : parseRanges(readLists()[test]));
  const rejected: number[] = [];
  if (mode === 'record') onTestFinished(() => saveList(test, rejected));
  return {
    skips: (draw) => mode !== 'check' && listed.has(draw),
    note(draw, isRejected) {
      if (isRejected) rejected.push(draw);
      else if (listed.has(draw))
        throw new Error(
          `Draw ${draw} is listed as rejected, but was accepted. Run: HOLDS_DRAWS=record npx vitest run ${file}`,
        );
    },
  };
}

/** Like `fc.assert`, but skips the draws that `fc.pre` is known to reject. A test may call it only once. */
export function assertSkippingRejected<Inputs>(
  property: fc.IAsyncProperty<Inputs>,
  parameters: fc.Parameters<Inputs>,
): Promise<void> {
  const draws = rejectedDraws();
  /** The number of the latest draw; undefined while a failure is being shrunk. */
  let draw: number | undefined;
  const skipping: fc.IAsyncProperty<Inputs> = {
    isAsync: () => true,
    runBeforeEach: () => property.runBeforeEach(),
    runAfterEach: () => property.runAfterEach(),
    generate(random, number) {
      draw = number;
      return property.generate(random, number);
    },
    shrink(failure) {
      draw = undefined;
      return property.shrink(failure);
    },
    async run(inputs) {
      if (draw !== undefined && draws.skips(draw)) return new fc.PreconditionFailure();
      const outcome = await property.run(inputs);
      if (draw !== undefined) draws.note(draw, fc.PreconditionFailure.isFailure(outcome));
      return outcome;
    },
  };
  return fc.assert(skipping, parameters);
}
