/** A function that updates a copy of a state is rejected if its result depends on which parts are one object. */

import { Map } from 'immutable';
import _ from 'lodash';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, invariant, processes, spec, system } from '../../../../checker/index.ts';
import { sharedMapValues } from '../../search/purity/impurities/shared-map-values.ts';

const errorOf = (subject: Parameters<typeof check>[0]) =>
  check(subject).then(({ outcome }) => outcome, String);

describe('a copy that contains equal values of a Map is rejected', () => {
  const ADVICE = 'Copy each part that you change on its own';

  test.each([1, 3000])('after %i steps, without advice to use structuredClone', async (delay) => {
    const error = await errorOf(sharedMapValues((value) => structuredClone(value), delay));
    expect(error).toContain('action "write" returned different results');
    expect(error).toContain(ADVICE);
    expect(error).not.toContain('structuredClone');
  });

  test('also if they are first equal after many calls', async () => {
    const replicas = processes('p', 2);
    const [first, second] = [replicas[0]!, replicas[1]!];
    const model = system({
      name: 'catching-up',
      define: () =>
        behaviour(
          {
            box: Map([
              [first, { v: 0 }],
              [second, { v: 200 }],
            ]),
          },
          {
            write({ box }) {
              const [mine, other] = structuredClone([box.get(first)!, box.get(second)!] as const);
              mine.v++;
              return mine.v < 210 && { box: box.set(first, { ...mine }).set(second, { ...other }) };
            },
          },
        ),
    });
    const catchingUp = spec(model, {
      about: 'a late tie',
      properties: [invariant('never ahead', ({ box }) => box.get(first)!.v <= box.get(second)!.v)],
    });
    expect(await errorOf(catchingUp)).toContain(ADVICE);
  });

  test('following the advice shows the bug', async () => {
    const copyEach = <Value>(items: Value): Value => JSON.parse(JSON.stringify(items));
    expect(await errorOf(sharedMapValues(copyEach, 1))).toBe('violated');
  });
});

test('cloneDeep is rejected where parts are equal, and the error recommends structuredClone', async () => {
  const model = system({
    name: 'lodash',
    define: () =>
      behaviour(
        { jobs: { todo: [] as number[], done: [] as number[] } },
        {
          add({ jobs }) {
            const next = _.cloneDeep(jobs);
            return next.todo.push(0) < 3 && { jobs: next };
          },
        },
      ),
  });
  expect(await errorOf(spec(model, { about: 'a deep copy', properties: [] }))).toMatch(
    /make that copy with structuredClone.*lodash's cloneDeep and Ramda's clone/,
  );
});
