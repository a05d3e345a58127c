import { describe, expect, test } from 'vitest';
import {
  atMost,
  atMostOverall,
  behaviour,
  deadlockFree,
  each,
  eachPair,
  eachStep,
  invariant,
  observe,
  reachable,
  spec,
  stepInvariant,
  system,
} from '../../../../checker/index.ts';
import {
  errorOf,
  type Handler,
  NOTED,
  notes,
  notesSpec,
  type State,
  type Subject,
  start,
  step,
} from './notes.ts';

/** Removes `readonly`, like a careless author. */
const writable = <Value>(value: Value): { -readonly [Field in keyof Value]: Value[Field] } => value;

test('a pure model is accepted', async () => {
  const pure = notesSpec({ receive: (state, { items }) => step({ ...state, items }) });
  expect(await errorOf(pure)).toBe('nothing');
});

describe('a handler that changes its input is named', () => {
  const place = /notes.*"note".*reader.*mutates its input/;

  test('a field of its state', async () => {
    const receive: Handler = (state) => {
      writable(state).items = [];
      return step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('a field further inside', async () => {
    const receive: Handler = (state) => {
      writable(state.inner).count++;
      return step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('an array in its state', async () => {
    const receive: Handler = (state) => {
      (state.items as number[]).push(1);
      return step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('a new field', async () => {
    const receive: Handler = (state) => step(Object.assign(state, { more: 1 }));
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('a field taken away', async () => {
    const receive: Handler = (state) => {
      delete (state as Partial<State> as { inner?: unknown }).inner;
      return step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('an array in a message', async () => {
    const receive: Handler = (state, { items }) => {
      (items as number[]).sort((a, b) => b - a);
      return step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('in an action', async () => {
    const act = (state: State) => {
      (state.items as number[]).push(1);
      return step(state);
    };
    expect(await errorOf(notesSpec({ act }))).toMatch(/notes.*"think".*reader.*mutates its input/);
  });
});

describe('a handler that uses the clock or random numbers is named', () => {
  test.each([
    ['Math.random', () => Math.random()],
    ['Date.now', () => Date.now()],
    ['new Date', () => new Date().getFullYear()],
    ['Date', () => Date().length],
    ['performance.now', () => performance.now()],
    ['crypto.randomUUID', () => crypto.randomUUID().length],
    ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(1))[0] ?? 0],
  ])('%s', async (what, ask) => {
    const receive: Handler = (state) => step({ ...state, items: [ask()] });
    const said = await errorOf(notesSpec({ receive }));
    expect(said).toMatch(/notes.*"note".*reader/);
    expect(said).toContain(what);
  });

  test('in an action, at the start and at a restart', async () => {
    const chance = () => ({ ...start, items: [Math.random()] });
    const uses = 'uses Math.random';
    expect(await errorOf(notesSpec({ act: () => step(chance()) }))).toMatch(
      /"think".*reader.*Math/,
    );
    expect(await errorOf(notesSpec({ initial: chance }))).toContain(uses);
    const atRestart = await errorOf(notesSpec({ recover: () => step(chance()) }));
    expect(atRestart).toMatch(/recover.*reader.*Math/);
  });

  test('the clock and random numbers work again afterwards', async () => {
    await errorOf(notesSpec({ act: () => step({ ...start, items: [Math.random()] }) }));
    expect([
      Math.random() < 1,
      Date.now() > 0,
      new Date(0).getTime(),
      performance.now() > 0,
    ]).toEqual([true, true, 0, true]);
  });

  test('a date made from numbers is allowed', async () => {
    const receive: Handler = (state) => step({ ...state, items: [new Date(5).getTime()] });
    expect(await errorOf(notesSpec({ receive }))).toBe('nothing');
  });
});

describe('a handler that returns different results for equal inputs is named', () => {
  const place = /notes.*"note".*reader.*returned different results for the same input/;

  test('by a counter that it keeps', async () => {
    let calls = 0;
    const receive: Handler = (state) => {
      calls += 1;
      return step({ ...state, inner: { count: calls } });
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('by a variable that decides whether it returns a step', async () => {
    let on = false;
    const receive: Handler = (state) => {
      on = !on;
      return on && step(state);
    };
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('by the order in which a set was filled', async () => {
    const receive: Handler = (state) =>
      step({ ...state, items: [state.names.first() === 'a' ? 1 : 2] });
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('by the order of the fields of an object', async () => {
    const receive: Handler = (state) =>
      step({ ...state, items: [Object.keys(state).indexOf('items')] });
    expect(await errorOf(notesSpec({ receive }))).toMatch(place);
  });

  test('by the identity of objects in its input', async () => {
    const isOne = (one: unknown, other: unknown) => ({ count: one === other ? 1 : 0 });
    const of = (first: State, receive: Handler) =>
      errorOf(notesSpec({ initial: () => first, receive }));
    // In the state and in the message.
    expect(
      await of({ ...start, items: NOTED }, (state, { items }) =>
        step({ ...state, inner: isOne(state.items, items) }),
      ),
    ).toMatch(place);
    // Twice in the state.
    const twice = { ...start, items: NOTED, again: NOTED };
    expect(
      await of(twice, (state) =>
        step({ ...twice, inner: isOne(Reflect.get(state, 'again'), state.items) }),
      ),
    ).toMatch(place);
  });

  test('the error shows the input, both results and the usual causes', async () => {
    let calls = 0;
    const receive: Handler = (state) => {
      calls += 1;
      return step({ ...state, inner: { count: calls } });
    };
    const said = await errorOf(notesSpec({ receive }));
    expect(said).toContain('items [1, 2]');
    expect(said).toMatch(/count 1\D/);
    expect(said).toMatch(/count 2\D/);
    expect(said).toMatch(/Math\.random/);
  });
});

describe('a property that is impure is named', () => {
  let calls = 0;
  const fickle = () => {
    calls += 1;
    return calls % 2 === 0;
  };
  const reader = notes({ act: (state) => state.items.length > 0 && step({ ...state, items: [] }) });

  const withProperty = (property: (holds: () => boolean) => ReturnType<typeof invariant>) => {
    const complain = (holds: () => boolean) =>
      errorOf(spec(reader, { about: '', properties: [property(holds) as never] }));
    return Promise.all([fickle, () => Math.random() >= 0].map(complain));
  };

  test.each([
    ['over the state', (holds: () => boolean) => invariant('odd', holds)],
    [
      'over each process',
      (holds: () => boolean) => invariant('odd', each<Subject, 'reader'>('reader', holds)),
    ],
    [
      'over each pair',
      (holds: () => boolean) => invariant('odd', eachPair<Subject, 'reader'>('reader', holds)),
    ],
    [
      'over each step',
      (holds: () => boolean) => stepInvariant('odd', eachStep<Subject, 'reader'>('reader', holds)),
    ],
    ['over states', (holds: () => boolean) => stepInvariant('odd', holds)],
    ['of what can be reached', (holds: () => boolean) => reachable('odd', holds)],
    ['of what is final', (holds: () => boolean) => deadlockFree('odd', { final: holds })],
  ])('%s', async (_, property) => {
    const [changing, chance] = await withProperty(property as never);
    expect(changing).toMatch(/notes.*"odd".*different results/);
    expect(chance).toMatch(/notes.*"odd".*Math\.random/);
  });

  test('also if it changes its input', async () => {
    const property = invariant(
      'odd',
      each<Subject, 'reader'>('reader', (state) => {
        (state.items as number[]).push(1);
        return true;
      }),
    );
    const said = await errorOf(spec(reader, { about: '', properties: [property] }));
    expect(said).toMatch(/notes.*"odd".*mutates its input/);
  });
});

describe('a bound that fails or is impure is named', () => {
  const reader = notes({ act: (state) => state.items.length > 0 && step({ ...state, items: [] }) });
  const throws = (): number => {
    throw new Error('not so');
  };

  test.each([
    ['on each process', atMost<Subject, 'reader'>(1, 'reader', throws), /notes.*"size".*not so/],
    [
      'on each process',
      atMost<Subject, 'reader'>(1, 'reader', () => Math.random()),
      /notes.*"size".*Math/,
    ],
    ['on the state', atMostOverall<Subject>(1, throws), /notes.*"size".*not so/],
    ['on the state', atMostOverall<Subject>(1, () => Math.random()), /notes.*"size".*Math/],
  ])('%s', async (_, size, message) => {
    const bounded = spec(reader, { about: '', properties: [], bounds: { size } });
    expect(await errorOf(bounded)).toMatch(message);
  });
});

describe('a history that fails or is impure is named', () => {
  const reader = notes({ act: (state) => state.items.length > 0 && step({ ...state, items: [] }) });

  test.each([
    ['note', { note: () => Math.random(), record: (all: number) => all }],
    ['record', { note: () => 1, record: () => Math.random() }],
  ])('%s', async (_, { note, record }) => {
    const observed = observe(reader, { initial: 0, note: { reader: note }, record });
    const said = await errorOf(spec(observed, { about: '', properties: [] }));
    expect(said).toMatch(/notes.*(note|record|history).*Math\.random/);
  });
});

describe('an action of a state-machine model is named', () => {
  interface Counting {
    readonly at: number;
    readonly list: readonly number[];
  }
  const counting = (act: (state: Counting) => Partial<Counting> | false) =>
    spec(
      system({
        name: 'counting',
        define: () => behaviour<Counting>({ at: 0, list: [0] }, { count: act }),
      }),
      { about: '', properties: [] },
    );

  test('if it changes its input', async () => {
    const said = await errorOf(
      counting(({ list }) => {
        (list as number[]).push(1);
        return { list };
      }),
    );
    expect(said).toMatch(/counting.*"count".*mutates its input/);
  });

  test('if it sets a field of its input', async () => {
    const said = await errorOf(
      counting((state) => {
        writable(state).at = 1;
        return state;
      }),
    );
    expect(said).toMatch(/counting.*"count".*mutates its input/);
  });

  test('if it uses random numbers, or returns different results', async () => {
    let calls = 0;
    const fickle = () => {
      calls += 1;
      return { at: calls };
    };
    expect(await errorOf(counting(() => ({ at: Math.random() })))).toMatch(
      /counting.*"count".*Math\.random/,
    );
    expect(await errorOf(counting(fickle))).toMatch(/counting.*"count".*different results/);
  });
});
