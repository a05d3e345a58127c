import { afterEach, describe, expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import {
  behaviour,
  deadlockFree,
  eventually,
  invariant,
  type Property,
  reachable,
  type SubjectOf,
  spec,
  stepInvariant,
  system,
  weak,
} from '../../../../checker/index.ts';
import { StepCounter } from '../../../../checker/search/fast-engine/core/expansion/step-counter.ts';
import { VisitedSet } from '../../../../checker/search/fast-engine/core/visited-set.ts';
import { PropertyChecker } from '../../../../checker/search/fast-engine/properties/property-checker.ts';
import { MemoisedAction } from '../../../../checker/search/fast-engine/system/memoised-action.ts';
import { run } from '../../commands/cli/fake-io.ts';

// The tests plant faults in the fast engine.
afterEach(() => vi.restoreAllMocks());

/** Two counters from 0 to `size - 1`, so there are `size ** 2` states. */
const grid = (size: number) =>
  system({
    name: 'grid',
    define: () =>
      behaviour(
        { x: 0, y: 0 },
        {
          right: ({ x }) => x < size - 1 && { x: x + 1 },
          up: ({ y }) => y < size - 1 && { y: y + 1 },
        },
      ),
  });

type GridProperty = Property<SubjectOf<ReturnType<typeof grid>>>;

const specOf = (size: number, ...properties: GridProperty[]) =>
  spec(grid(size), { about: 'a grid', properties });

const natural: GridProperty = invariant('natural', ({ x, y }) => x + y >= 0);

const report = async (one: ReturnType<typeof specOf>, ...options: string[]) => {
  const { code, out, err } = await run(['check', 'grid', '--details', ...options], [one]);
  return { code, text: (out + err).replace(/\s+/g, ' ') };
};

describe('the report of a pass', () => {
  test('says that a small search was confirmed in full', async () => {
    expect((await report(specOf(5, natural))).text).toContain(
      'audit confirmed in full by the reference semantics in 25 states',
    );
  });

  test('says that a large search was spot-checked, in the same states each time', async () => {
    const { audit } = await check(specOf(60, natural));
    expect(audit?.isWhole).toBe(false);
    expect(audit?.states).toBeGreaterThan(200);
    expect((await report(specOf(60, natural))).text).toContain(
      `audit spot-checked by the reference semantics in ${audit?.states} states`,
    );
  });

  test('says that liveness is not audited', async () => {
    const ends: GridProperty = eventually('ends', ({ x }) => x === 2, { fairness: weak('right') });
    expect((await report(specOf(3, ends))).text).toContain('audit safety, not liveness, confirmed');
  });

  test.each([
    ['--engine', 'reference'],
    ['--max-states', '4'],
  ])('claims no audit with %s %s', async (...options) => {
    expect((await report(specOf(5, natural), ...options)).text).not.toContain(
      'reference semantics in',
    );
  });
});

describe('a violation that the engine misses', () => {
  const blind = (method: 'checkState' | 'checkTransition' | 'checkDeadlock') =>
    vi.spyOn(PropertyChecker.prototype, method).mockReturnValue([]);
  const avoids: GridProperty = invariant('avoids', ({ x, y }) => x !== 2 || y !== 1);

  test.each<[Parameters<typeof blind>[0], GridProperty, number]>([
    ['checkState', avoids, 3],
    ['checkTransition', stepInvariant('slow', (a, b) => a.x !== 1 || b.x !== 2), 2],
    ['checkDeadlock', deadlockFree('moves'), 8],
  ])('in %s is an ordinary counterexample', async (method, property, length) => {
    blind(method);
    const { outcome, counterexample, properties } = await check(specOf(5, property, natural));
    expect(outcome).toBe('violated');
    expect(counterexample?.trace.steps).toHaveLength(length);
    expect(properties).toMatchObject([{ foundByAudit: true }, { status: 'undecided' }]);
  });

  test('is found deep in a large search', async () => {
    blind('checkState');
    const near: GridProperty = invariant('near', ({ x, y }) => x + y < 100);
    expect((await check(specOf(60, near))).counterexample?.trace.steps).toHaveLength(100);
  });

  test('may be an exception', async () => {
    blind('checkState');
    const throws: GridProperty = invariant('throws', ({ x }) => [true, true][x]!.valueOf());
    const { counterexample } = await check(specOf(3, throws));
    expect(counterexample?.trace.steps).toHaveLength(2);
  });

  test('is blamed on the fast engine by the command and by toHold', async () => {
    blind('checkState');
    const said = 'The fast engine missed this violation, and the audit found it.';
    const { code, text } = await report(specOf(5, avoids));
    expect({ code, text }).toEqual({ code: 1, text: expect.stringContaining(said) });
    await expect(expect(specOf(5, avoids)).toHold()).rejects.toThrow(said);
    expect(await check(specOf(5, avoids), { engine: 'reference' })).toMatchObject({
      properties: [expect.not.objectContaining({ foundByAudit: true })],
      outcome: 'violated',
    });
  });
});

describe('any other disagreement rejects the check', () => {
  async function expectRejection(one: ReturnType<typeof specOf>, finding: string) {
    const { code, text } = await report(one);
    expect(text).toContain(`The reference semantics finds ${finding}`);
    expect(text).toMatch(/may be impure.*a bug in Holds.*--engine reference/);
    expect(code).toBe(2);
  }

  test('a missed witness', async () => {
    vi.spyOn(PropertyChecker.prototype, 'checkState').mockReturnValue([]);
    const moves: GridProperty = reachable('moves', ({ x }) => x === 1);
    await expectRejection(specOf(60, moves), 'a witness of "moves", which the engine missed.');
  });

  test('a lost transition', async () => {
    const { evaluate } = MemoisedAction.prototype;
    vi.spyOn(MemoisedAction.prototype, 'evaluate').mockImplementation(function (
      this: MemoisedAction,
      ...inputs
    ) {
      return inputs[0].includes(3) ? [] : evaluate.apply(this, inputs);
    });
    await expectRejection(specOf(60, natural), 'a transition that the engine lacks.');
  });

  test('a lost state', async () => {
    const { add } = VisitedSet.prototype;
    let batches = 0;
    vi.spyOn(VisitedSet.prototype, 'add').mockImplementation(function (
      this: VisitedSet,
      all,
      fresh,
    ) {
      return ++batches === 4 ? 0 : add.call(this, all, fresh);
    });
    await expectRejection(specOf(60, natural), 'a state that the engine has not visited.');
  });

  test('a wrong count', async () => {
    vi.spyOn(StepCounter.prototype, 'transitions', 'get').mockReturnValue(39);
    await expectRejection(specOf(5, natural), '40 transitions, not 39.');
  });
});
