import { describe, expect, test } from 'vitest';
import type { Json } from '../../../../../checker/language/values/canonical.ts';
import { formatJson } from '../../../../../checker/language/values/format.ts';
import {
  isJsonObject,
  isList,
  type JsonObject,
} from '../../../../../checker/language/values/json.ts';
import { toItfValue, traceToItf } from '../../../../../checker/output/render/formats/itf.ts';
import { committed, golden } from './committed.ts';

const everyFault = golden('every-fault');
const prepared = golden('counters');

interface Itf {
  readonly vars: readonly string[];
  readonly states: readonly JsonObject[];
  readonly loop?: number;
}

/** The value of an expression. @throws Error if the format has no such expression */
function read(expression: Json | undefined): Json {
  if (typeof expression === 'string' || typeof expression === 'boolean') return expression;
  if (expression !== undefined && isList(expression)) return expression.map(read);
  if (!isJsonObject(expression)) throw new Error(`no expression: ${expression}`);
  const { '#bigint': number, '#set': members, '#map': entries, ...fields } = expression;
  if (typeof number === 'string') return Number(number);
  if (members !== undefined) return { '#set': read(members) };
  if (entries !== undefined) return { '#map': read(entries) };
  if (fields['tag'] === 'None') return null;
  if (fields['#unserializable'] === 'undefined') return { '#undefined': true };
  expect(Object.keys(fields).join()).not.toContain('#');
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, read(value)]));
}

/** A value as text, without the # in field names, which the format does not have. */
const plain = (form: Json | undefined): string => formatJson(form ?? null).replaceAll('#', '');

test('every committed counterexample is read back, state by state', () => {
  for (const [path, trace] of committed) {
    const { vars, states, loop }: Itf = JSON.parse(traceToItf(trace));
    const names = vars.filter((name) => !name.startsWith('mbt::'));
    let slots = trace.initial;
    const expected = [{}, ...trace.steps.map(({ changed }) => changed)].map((changed, index) => {
      slots = { ...slots, ...changed };
      // A trace has only the messages of its first state.
      const isKnown = (name: string) => index === 0 || name !== 'network' || !isList(slots[name]!);
      return names.filter(isKnown).map((name) => [name, plain(slots[name])]);
    });
    const found = states.map((state, index) =>
      expected[index]!.map(([name = '']) => [name, plain(read(state[name]))]),
    );
    expect(found, path).toEqual(expected);
    expect(loop, path).toBe(trace.loop);
    const members = new Set(states.map((state) => Object.keys(state).join()));
    expect([...members], path).toEqual([['#meta', ...vars].join()]);
  }
});

test('messages are in flight from their sending to their end', () => {
  const { states }: Itf = JSON.parse(traceToItf(everyFault));
  const kinds = states.map(
    ({ network }) =>
      plain(read(network))
        .match(/kind \w+/g)
        ?.join() ?? '',
  );
  expect(kinds).toMatchInlineSnapshot(`
    [
      "",
      "kind acquire",
      "kind acquire,kind acquire",
      "kind acquire,kind granted",
      "kind acquire,kind granted",
      "kind granted",
      "kind granted,kind acquire",
      "kind granted,kind acquire",
      "kind granted,kind granted",
      "kind granted",
    ]
  `);
});

test('a state names the action that led to it', () => {
  const { states }: Itf = JSON.parse(traceToItf(prepared));
  expect(states.map((state) => state['mbt::actionTaken'])).toMatchInlineSnapshot(`
    [
      "init",
      "tick",
      "prepare",
      "prepare",
      "prepare",
    ]
  `);
  expect(states.slice(1, 3).map((state) => state['mbt::nondetPicks'])).toMatchInlineSnapshot(`
    [
      {
        "member": {
          "tag": "None",
          "value": {
            "#tup": [],
          },
        },
      },
      {
        "member": {
          "tag": "Some",
          "value": "worker-1",
        },
      },
    ]
  `);
});

describe('values', () => {
  test.each<[Json, Json]>([
    [null, { tag: 'None', value: { '#tup': [] } }],
    [
      { tag: 1, owner: 'ann' },
      { tag: { '#bigint': '1' }, owner: 'ann' },
    ],
    [-3, { '#bigint': '-3' }],
    [0.5, { '#unserializable': '0.5' }],
    [{ '#number': 'Infinity' }, { '#unserializable': 'Infinity' }],
    [{ '#undefined': true }, { '#unserializable': 'undefined' }],
    [{ '#bigint': '7' }, { '#bigint': '7' }],
    [{ '#id': 'server-1' }, 'server-1'],
    [{ '#map': [[{ '#id': 'a' }, 1]] }, { '#map': [['a', { '#bigint': '1' }]] }],
    [{ '#record': 'Server', '#down': [] }, { down: [] }],
  ])('%j', (form, expression) => {
    expect(toItfValue(form)).toEqual(expression);
  });
});
