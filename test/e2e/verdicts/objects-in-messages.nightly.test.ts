import { Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import * as api from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { EngineName } from '../../../checker/search/engine/result.ts';
import { toLogValue } from '../../../checker/systems/log/log-values.ts';
import { searching } from '../../oracles/reference/agreement.ts';

/** The API as models in JavaScript see it. */
const untyped = (name: keyof typeof api, ...given: readonly unknown[]) =>
  Reflect.get(Object(api), name)(...given);

const systemThat = (act: unknown) =>
  untyped('system', { name: 'one', define: () => untyped('behaviour', { n: 0 }, { act }) });

const protocolThat = (act: unknown) => {
  const { role, protocol } = untyped('vocabulary');
  const node = role({ initial: () => 0, actions: { act } });
  return protocol({ name: 'one', roles: () => ({ node: { count: 1, role: node } }) });
};

const thrower = () => {
  throw { code: 1 };
};

/** What a check says of a model: its error, or why it is violated. */
async function saidOf(model: unknown, engine: EngineName): Promise<string> {
  const properties = [untyped('invariant', 'p', () => true)];
  try {
    const one = untyped('spec', model, { about: '', properties });
    const result = await checkConfiguration(configure(one), searching('bfs', { engine }));
    return result.properties.map(({ reason }) => reason).join('');
  } catch (error) {
    return String(error);
  }
}

test.each<[string, unknown, string]>([
  ['is thrown', systemThat(thrower), 'act failed: it threw an object with code'],
  ['is thrown by a process', protocolThat(thrower), 'it threw an object with code'],
  ['is no change', systemThat(() => [{ n: 1 }, new Date(0)]), 'an instance of Date'],
  [
    'has no members',
    systemThat(
      untyped(
        'forEach',
        () => ({ size: 1 }),
        () => ({ n: 1 }),
      ),
    ),
    'are an object with size',
  ],
])('an object that %s is described', async (_, model, words) => {
  for (const engine of ['fast', 'reference'] as const) {
    const said = await saidOf(model, engine);
    expect(said).toContain(words);
    expect(said).not.toContain('[object');
  }
});

test('an object that is not a step is described', async () => {
  const model = protocolThat(() => ({ next: 1 }));
  expect(await saidOf(model, 'fast')).toContain('returned {"next":1}. Return step(');
  expect(await saidOf(model, 'reference')).toContain('returned an object with next. Return step(');
});

test('objects in a log are distinguished as keys of a map and as members of a set', () => {
  const names = new globalThis.Map();
  const [one, two] = [api.value({ at: 1 }), api.value({ at: 2 })];
  expect(
    toLogValue(
      Map([
        [one, 'a'],
        [two, 'b'],
      ]),
      names,
    ),
  ).toEqual({ '{"at":1}': 'a', '{"at":2}': 'b' });
  expect(toLogValue(Set([two, one]), names)).toEqual(toLogValue(Set([one, two]), names));
});
