import { expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import { eachPair, invariant, reachable, spec } from '../../../../../checker/index.ts';
import { runs } from '../../../../support/samples.ts';
import { SAMPLES, type Sample } from './examples/ordinary-classes.ts';
import { mutableRole, protocol } from './probe.ts';

/** Each process takes up to two steps, each with one of two inputs. */
const INPUT_SEQUENCES = [[], [0], [1], [0, 0], [0, 1], [1, 0], [1, 1]];

const observation = (a: Sample, b: Sample) => `${JSON.stringify(a.observe(b))}`;

/** The oracle: every observation of two live objects that are never copied. */
function observationsOf(Class: new () => Sample): ReadonlySet<string> {
  const after = (inputs: readonly number[]) => {
    const object = new Class();
    for (const input of inputs) object.step(input);
    return object;
  };
  const withOthers = (inputs: readonly number[]) =>
    INPUT_SEQUENCES.map((others) => observation(after(inputs), after(others)));
  return new Set(INPUT_SEQUENCES.flatMap(withOthers));
}

const CLASSES = Object.entries(SAMPLES);

test.each(CLASSES.slice(0, runs(CLASSES.length)))(
  'a property sees what live objects show: %s',
  async (_, Class) => {
    const role = mutableRole({
      view: 'object',
      initial: () => Object.assign(new Class(), { steps: 0 }),
      actions: {
        step(object, { when, choose }) {
          when(object.steps++ < 2);
          object.step(choose([0, 1]));
        },
      },
    });
    const expected = observationsOf(
      class extends Class {
        steps = 0;
        override step(input: number) {
          this.steps++;
          super.step(input);
        }
      },
    );
    const model = protocol({ name: 'sample', roles: () => ({ p: { count: 2, role } }) });
    const sample = spec(model, {
      about: 'an ordinary class',
      properties: [
        invariant(
          'nothing else',
          eachPair('p', (a, b) => expected.has(observation(a, b))),
        ),
        [...expected].map((text) =>
          reachable(
            `shows ${text}`,
            eachPair('p', (a, b) => observation(a, b) === text),
          ),
        ),
      ],
    });
    expect(expected.size).toBeGreaterThan(1);
    expect((await check(sample)).outcome).toBe('holds');
  },
);
