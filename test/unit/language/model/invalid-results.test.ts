import type { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  because,
  behaviour,
  each,
  eachPair,
  eachStep,
  invariant,
  type Outcome,
  reachable,
  spec,
  stepInvariant,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import {
  errorOf,
  type Handler,
  type Message,
  notes,
  notesSpec,
  type State,
  type Subject,
  step,
} from './notes.ts';

describe('a handler with an invalid result is named', () => {
  test('by a state that is not data', async () => {
    const receive = (state: State) =>
      step({ ...state, names: new globalThis.Set() as unknown as Set<string> });
    expect(await errorOf(notesSpec({ receive }))).toMatch(
      /notes.*"note".*reader.*\.names.*instance of Set/s,
    );
  });

  test('by a result that is no step', async () => {
    const receive = (state: State) => state as unknown as Outcome<State, Message>;
    expect(await errorOf(notesSpec({ receive }))).toMatch(/notes.*"note".*reader/);
  });

  test.each([
    [undefined, /sends undefined/],
    [null, /sends null/],
    ['note', /sends "note"/],
    [{ items: [] }, /sends \{"items":\[\]\}/],
    [{ kind: 'note', from: 1 }, /no "from" field/],
  ])('by sending %j', async (message, said) => {
    const receive: Handler = (state, _, self) => step(state, { to: self, message } as never);
    const complained = await errorOf(notesSpec({ receive }));
    expect(complained).toMatch(/notes.*"note".*reader/);
    expect(complained).toMatch(said);
  });
});

describe('a reason that counts as true is reported', () => {
  const pairs = system({
    name: 'pairs',
    define: () =>
      behaviour(
        { a: 0, b: 0 },
        { up: ({ a, b }) => a < 2 && { a: a + 1, b: b + (a === 0 ? 1 : 0) } },
      ),
  });
  type State = { readonly a: number; readonly b: number };
  const complainedOf = (holds: (state: State) => boolean | ReturnType<typeof because>) =>
    errorOf(spec(pairs, { about: '', properties: [invariant('both', holds)] }));
  const refused =
    /pairs: property "both": the predicate returned true although it called because\("\d is no \d"\)/;

  test.each([
    ['every', ({ a, b }: State) => [a, b].every((one) => one < 2 || because(`${one} is no 2`))],
    ['some', ({ a, b }: State) => [a, b].some((one) => one > 9 || because(`${one} is no 9`))],
    [
      'and',
      ({ a, b }: State) => (a === b || because(`${a} is no ${b}`)) && (b < 9 || because('never')),
    ],
  ])('in "%s"', async (_, holds) => {
    expect(await complainedOf(holds)).toMatch(refused);
  });

  test('wherever it is called', async () => {
    const never = (..._: readonly unknown[]) => [1].every(() => because('never'));
    const reader = notes({
      act: (state) => state.items.length > 0 && step({ ...state, items: [] }),
    });
    const all = [
      invariant<Subject>('each', each('reader', never)),
      invariant<Subject>('pair', eachPair('reader', never)),
      stepInvariant<Subject>('step', eachStep('reader', never)),
      stepInvariant<Subject>('steps', never),
      reachable<Subject>('witness', never),
    ];
    for (const property of all) {
      const said = await errorOf(spec(reader, { about: '', properties: [property as never] }));
      expect(said).toContain(
        `property "${property.name}": the predicate returned true although it called because("never")`,
      );
    }
  });

  test('a returned reason is the result, and is shown', async () => {
    const holds = ({ a, b }: State) => a === b || because(`${a} is no ${b}`);
    expect(await complainedOf(holds)).toBe('nothing');
    const configuration = configure(
      spec(pairs, { about: '', properties: [invariant('both', holds)] }),
    );
    const { properties } = await checkConfiguration(configuration, searching('bfs'));
    expect(properties[0]).toMatchObject({ status: 'violated', reason: '2 is no 1' });
  });
});
