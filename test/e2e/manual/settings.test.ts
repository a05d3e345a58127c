/** Tries every example in the manual's table of settings in a scope, in a variant and with `--set`. */
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import {
  atMost,
  inEveryOrder,
  integer,
  invariant,
  rising,
  rulebook,
  type Spec,
  spec,
  vocabulary,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { ENVIRONMENT_PARAMETERS } from '../../../checker/language/spec/environment.ts';
import { FAULTS } from '../../../checker/language/spec/faults.ts';
import { pages } from '../../support/pages.ts';

const page = pages.get('docs/reference/api-specs-faults-and-bounds.md') ?? '';
const [table = ''] = /^\| Setting \|.*?\n\n/ms.exec(page) ?? [];

/** The examples of the table, such as `crash: 1` or only `forgets`, each with the three answers of its row. */
const examples = [...table.matchAll(/^\|.*?\| (`.*`) \| (\w+) \| (\w+) \| (\w+) \|$/gm)].flatMap(
  ([, cell = '', ...answers]) =>
    [...cell.matchAll(/`(\w+)(?:: (.*?))?`/g)].map(([, name = '', text]) => ({
      name,
      text,
      answers,
    })),
);

const Term = rising('term');
const rules = rulebook({ isNew: (count: number) => count === 0 });
const { role, protocol, step } = vocabulary<{ kind: 'ping' }, 'client'>();
const client = role({
  initial: () => ({ count: 0, term: Term.first }),
  durable: ['count', 'term'],
  actions: { add: (me) => rules.isNew(me.count) && step({ count: 1, term: me.term.next }) },
});
const counting = protocol({
  name: 'counting',
  parameters: { clients: integer(1, { from: 1, to: 3 }) },
  rules,
  roles: ({ clients }) => ({ client: { count: clients, role: client } }),
});
const tasks = inEveryOrder({ name: 'tasks', world: () => ({}), tasks: { ann: async () => 1 } });

const COMMON = { about: 'a spec to change', properties: [invariant('anything', () => true)] };

/** A spec to which the setting applies. */
const specFor = (name: string, fields: object): Spec =>
  ['preemptions', 'maxSteps', 'maxLevel'].includes(name)
    ? spec(tasks, { ...COMMON, ...fields })
    : spec(counting, {
        ...COMMON,
        bounds: { queue: atMost(1, 'client', ({ count }) => count) },
        rising: { term: 1 },
        // A latency needs a synchronous network, and its lower end needs an upper one.
        synchronous: name.toLowerCase().endsWith('latency'),
        ...(name === 'minLatency' && { latency: { min: 0, max: 3 } }),
        ...fields,
      });

/** A valid value for each field that the table only names. */
const FIELD_VALUES: Readonly<Record<string, unknown>> = {
  forgets: { client: ['count'] },
  writeOrder: { client: ['count', 'term'] },
  equalMessages: 'merged',
  ignored: 'kept',
  capacity: 1,
  connections: 'all',
  crashing: ['client'],
  partitioning: ['client'],
  pausing: ['client'],
  jumping: ['client'],
  lying: [],
  properties: COMMON.properties,
  assume: () => true,
  without: ['add'],
};

function succeeds(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch {
    return false;
  }
}

test.each(examples)('$name can be changed where the table says', ({ name, text, answers }) => {
  const value: unknown = text === undefined ? FIELD_VALUES[name] : runInThisContext(text);
  const set = { [name]: value };
  const inVariant = (fields: object) => () =>
    configure(specFor(name, { variants: { other: { ...fields, violates: 'anything' } } }), {
      variant: 'other',
    });
  const places = [
    succeeds(() => configure(specFor(name, { scopes: { other: set } }), { scope: 'other' })),
    succeeds(inVariant({ set })) || succeeds(inVariant(set)),
    succeeds(() => configure(specFor(name, {}), { set: { [name]: String(value) } })),
  ];
  expect(places.map((isAllowed) => (isAllowed ? 'Yes' : 'No'))).toEqual(answers);
});

test.each(examples.filter(({ answers }) => !answers.includes('Yes')))(
  'the spec itself can set $name',
  ({ name }) => {
    const network = name === 'capacity' ? 'fifo' : 'unordered';
    expect(() => configure(specFor(name, { network, [name]: FIELD_VALUES[name] }))).not.toThrow();
  },
);

test('the table has every setting of the environment, with one fault for all', () => {
  const named = new Set<string>([...examples.map(({ name }) => name), ...FAULTS]);
  expect([...ENVIRONMENT_PARAMETERS.keys()].filter((name) => !named.has(name))).toEqual([]);
});

test('a model sees a lifted bound as the string unlimited', () => {
  const seen: unknown[] = [];
  const properties = (parameters: object) => {
    seen.push(Reflect.get(parameters, 'queue'));
    return COMMON.properties;
  };
  configure(specFor('queue', { properties }), { set: { queue: 'unlimited' } });
  expect(seen.at(-1)).toBe('unlimited');
});
