import { describe, expect, test } from 'vitest';
import {
  behaviour,
  deadlockFree,
  eachStep,
  eventually,
  invariant,
  leadsTo,
  observe,
  reachable,
  refines,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { SearchOptions } from '../../../checker/search/engine/result.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';

const boom = (): never => {
  throw new Error('boom');
};

const counter = system({
  name: 'counter',
  define: () =>
    behaviour(
      { at: 0, side: 0 },
      {
        up: ({ at }) => (at === 3 ? boom() : { at: at + 1 }),
        turn: ({ side }) => ({ side: 1 - side }),
      },
    ),
});

/** An assertion in an action, which fails after three steps. */
const counterSpec: Spec = spec(counter, {
  about: 'a counter that must not pass three',
  properties: [
    invariant('it never falls below zero', ({ at }) => at >= 0),
    reachable('it is at nine', ({ at }) => at === 9),
  ],
});

/** The result of a search: the status of each property, and the length and the reason of the last one. */
async function ending(of: Spec, options: Partial<SearchOptions> = {}): Promise<string> {
  const { outcome, properties } = await checkConfiguration(configure(of), {
    ...{ strategy: 'bfs', seed: 1, limits: {} },
    ...options,
  });
  const last = properties.find(({ name }) => name === 'no function throws an exception');
  return last === undefined
    ? outcome
    : `${outcome} after ${last.path?.steps.length}: ${last.reason}`;
}

describe('an exception of an action is a violation', () => {
  test.each<[string, Partial<SearchOptions>]>([
    ['breadth first', {}],
    ['by the reference engine', { engine: 'reference' }],
    ['with split collections', { engine: 'plain' }],
  ])('%s, after the fewest steps', async (_, options) => {
    expect(await ending(counterSpec, options)).toBe('violated after 3: up failed: boom');
  });

  test.each(['dfs', 'guided', 'random'] as const)('by %s', async (strategy) => {
    expect(await ending(counterSpec, { strategy })).toBe('violated after 3: up failed: boom');
  });

  test('with its state, a trace that replays, a diagram, and exit code 1', async () => {
    const { code, out, files } = await run(['check', 'counter', '--details'], [counterSpec]);
    expect(code).toBe(1);
    expect(out).toContain('VIOLATED  counter\n');
    expect(out).toContain('fails after 3 steps');
    expect(out).toContain('? undecided               it never falls below zero');
    const path = 'counterexamples/counter/no-function-throws-an-exception';
    expect([...files.keys()]).toEqual([`${path}.json`, `${path}.dot`, `${path}.svg`]);
    const replayed = await run(['replay', `${path}.json`], [counterSpec], { files });
    expect(replayed).toMatchObject({ code: 0, err: '' });
  });
});

type Letter = { readonly kind: 'letter' };
const { role, protocol, step, sendAll } = vocabulary<Letter, 'sender' | 'reader'>();

/** A sender writes a letter to a reader of any kind. */
const post = (name: string, reader: ReturnType<typeof role<string>>) =>
  protocol({
    name,
    roles: () => ({
      sender: {
        count: 1,
        role: role<boolean>({
          initial: () => false,
          actions: {
            write: (sent, { all }) =>
              !sent && step(true, sendAll(all('reader'), { kind: 'letter' })),
          },
        }),
      },
      reader: { count: 1, role: reader },
    }),
  });

const ENGINES = ['fast', 'reference'] as const;

describe.each(ENGINES)('in a protocol, by the %s engine', (engine) => {
  const ends = (of: Spec) => ending(of, { engine });

  test('a handler, with the message that it fails for', async () => {
    const reader = post('post', role<string>({ initial: () => 'new', on: { letter: boom } }));
    const of = spec(reader, { about: '', properties: [], ignored: 'kept' });
    expect(await ends(of)).toBe(
      'violated after 1: reader: receives letter from sender failed: boom',
    );
  });

  test('a thrown value that is not an Error', async () => {
    const initial = () => 'new';
    const think = () => {
      throw 'a text';
    };
    const reader = post('thinker', role<string>({ initial, actions: { think } }));
    expect(await ends(spec(reader, { about: '', properties: [] }))).toBe(
      'violated after 0: reader: think failed: a text',
    );
  });

  test('a function that would throw, but is never run in this environment, has no effect', async () => {
    const reader = post(
      'twice-down',
      role<string>({
        initial: () => 'new',
        durable: 'everything',
        recover: (at) => (at === 'old' ? boom() : step('old')),
      }),
    );
    const faults = { crash: 2, restart: 1 };
    const of = (restart: number) =>
      spec(reader, {
        about: '',
        properties: [],
        faults: { ...faults, restart },
        crashing: ['reader'],
      });
    expect(await ends(of(1))).toBe('holds');
    expect(await ends(of(2))).toBe('violated after 3: reader: restarts failed: boom');
  });

  test('a history variable', async () => {
    const reader = post(
      'diary',
      role<string>({ initial: () => 'new', on: { letter: () => step('read') } }),
    );
    const noted = observe(reader, { initial: 0, note: { reader: boom }, record: (all) => all });
    const recorded = observe(reader, { initial: 0, note: { reader: () => 1 }, record: boom });
    const said = 'violated after 1: reader: receives letter from sender failed: boom';
    expect(await ends(spec(noted, { about: '', properties: [] }))).toBe(said);
    expect(await ends(spec(recorded, { about: '', properties: [] }))).toBe(said);
  });

  test('a property over the steps of a role', async () => {
    const reader = post(
      'steps',
      role<string>({ initial: () => 'new', on: { letter: () => step('read') } }),
    );
    const of = spec(reader, {
      about: '',
      properties: [stepInvariant('odd', eachStep('reader', boom))],
    });
    expect(await ends(of)).toBe('violated after 1: property "odd" failed: boom');
  });
});

const line = system({
  name: 'line',
  define: () => behaviour({ at: 0 }, { go: ({ at }) => at < 5 && { at: at + 1 } }),
});

/** Fails in the state after two steps. */
const odd = ({ at }: { readonly at: number }): boolean => (at === 2 ? boom() : true);

const about = '';

test.each<[string, Spec, length: number]>([
  ['an invariant', spec(line, { about, properties: [invariant('odd', odd)] }), 2],
  [
    'a witness',
    spec(line, { about, properties: [reachable('odd', (state) => odd(state) && state.at > 5)] }),
    2,
  ],
  [
    'a property over steps',
    spec(line, { about, properties: [stepInvariant('odd', (_, after) => odd(after))] }),
    1,
  ],
  ['a final state', spec(line, { about, properties: [deadlockFree('odd', { final: boom })] }), 5],
  [
    'a liveness property',
    spec(line, { about, properties: [eventually('odd', (state) => odd(state) && state.at > 4)] }),
    2,
  ],
  ['a trigger', spec(line, { about, properties: [leadsTo('odd', odd, ({ at }) => at > 4)] }), 2],
  [
    'a refinement',
    spec(line, {
      about,
      properties: [refines('odd', line, { map: (state) => (odd(state) ? state : boom()) })],
    }),
    1,
  ],
])('an exception of %s is a violation', async (_, of, length) => {
  const said = `violated after ${length}: property "odd" failed: boom`;
  expect(await ending(of)).toBe(said);
});

test('an exception during initialisation is an invalid model: 2, with its line', async () => {
  const reader = post('early', role<string>({ initial: boom }));
  const { code, out, err } = await run(
    ['check', 'early'],
    [spec(reader, { about: '', properties: [] })],
  );
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(
    /^early: initial of role reader failed: boom\n {2}at boom \(test\/e2e\/verdicts\/exceptions\.slow\.test\.ts:\d+\)\n$/,
  );
});

test('a handler that looks for the context in its message gets a hint', async () => {
  const { role, protocol, step, sendAll } = vocabulary<{ readonly kind: 'ping' }, 'node'>();
  const node = role<boolean>({
    initial: ({ self }) => step(false, sendAll([self], { kind: 'ping' })),
    on: {
      ping: (_, message) => {
        const all: unknown = Reflect.get(message, 'all');
        if (typeof all !== 'function') throw new TypeError('all3 is not a function');
        return step(true);
      },
    },
  });
  const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 1, role: node } }) });
  const seen = spec(nodes, { about: '', properties: [invariant('true', () => true)] });
  expect(await ending(seen)).toContain('third parameter: (state, message, { all }) =>');
});
