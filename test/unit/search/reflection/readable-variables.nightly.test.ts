/** A cache in a static private field or in a bound argument is hidden state, for the command and for the library. */
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { started } from '../../commands/cli/started.ts';
import { CHECKER, projectWith } from '../../loading/door.ts';

const BODY =
  '{ static #known = {}; static of(count, rate) { return (this.#known[count] ??= count * rate); } }';
const INSTANCE =
  'class Prices { static #known = {}; of(count, rate) { return (Prices.#known[count] ??= count * rate); } }';
const PRICE_IN = 'const priceIn = (known, count, rate) => (known[count] ??= count * rate);';

/** Each defines `priceOf` with a cache whose key omits the rate, and so hides the state in which the total is 6. */
const CACHES: Readonly<Record<string, string>> = {
  'static-field': `class Prices ${BODY} const priceOf = (count, rate) => Prices.of(count, rate);`,
  'base-class': `class Base ${BODY.replace('this.', 'Base.')} class Prices extends Base {} const priceOf = (count, rate) => Prices.of(count, rate);`,
  'detached-method': `class Prices ${BODY.replace('this.', 'Prices.')} const priceOf = Prices.of;`,
  'bound-method': `class Prices ${BODY} const priceOf = Prices.of.bind(Prices);`,
  'static-number':
    'class Prices { static #last = 0; static of(count, rate) { return (Prices.#last ||= count * rate); } } const priceOf = Prices.of;',
  instance: `${INSTANCE} const prices = new Prices(); const priceOf = (count, rate) => prices.of(count, rate);`,
  'instance-of-local-class': `const prices = (() => { ${INSTANCE} return new Prices(); })(); const priceOf = (count, rate) => prices.of(count, rate);`,
  'bound-argument': `${PRICE_IN} const priceOf = priceIn.bind(null, {});`,
  'second-bound-argument': `${PRICE_IN} const priceOf = ((_, known, count, rate) => priceIn(known, count, rate)).bind(null, 1).bind(null, []);`,
};

const shopWith = (
  name: string,
  priceOf: string,
) => `import { behaviour, invariant, spec, system } from ${CHECKER};
${priceOf}
const shop = system({
  name: '${name}',
  define: () => behaviour({ rate: 1, total: 0 }, {
    buy: ({ rate }) => ({ total: priceOf(3, rate) }),
    raise: ({ rate }) => rate < 2 && { rate: rate + 1 },
  }),
});
export default spec(shop, { about: 'a shop', properties: [invariant('below 6', ({ total }) => total < 6)] });`;

test('the command rejects each cache, and accepts constants in the same places', {
  timeout: 180_000,
}, async () => {
  const constants = `class Rates { static #most = [1]; static of(rate) { return Math.min(rate, Rates.#most[0]); } }
    const priceOf = ((fees, count, rate) => fees.base + count * Rates.of(rate)).bind(null, { base: 0 });`;
  const files = Object.entries({ ...CACHES, constants }).map(
    ([name, code]) => [`${name}.ts`, shopWith(name, code)] as const,
  );
  const project = projectWith(Object.fromEntries(files));
  const { out, err } = await started(
    [...files.map(([file]) => `specs/${file}`), '--workers', '1'],
    'check',
    {},
    project,
  );
  const rejected = Array.from(
    err.matchAll(/^(\S+): buy depends on earlier calls/gm),
    ([, name]) => name,
  );
  expect(rejected.sort()).toEqual(Object.keys(CACHES).sort());
  expect(err).toContain('this one changes #known, outside its state');
  expect(err).toContain('this one changes an argument of bind(), outside its state');
  expect(out).toContain('HOLDS  constants');
  expect(out).not.toContain('hidden-state');
});

class Calls {
  static #count = 0;
  note(): number {
    Calls.#count = Calls.#count + 1;
    return Calls.#count;
  }
}

const calls = new Calls();

test.each([
  ['#count', () => calls.note()],
  ['an argument of bind()', ((seen: unknown[]) => void seen.push(0)).bind(null, [])],
])('the library warns that a model changes %s', async (subject, note) => {
  const add = ({ n }: { n: number }) => {
    note();
    return n < 2 && { n: n + 1 };
  };
  const model = system({ name: 'counter', define: () => behaviour({ n: 0 }, { add }) });
  const { diagnostics } = await check(
    spec(model, { about: 'a counter', properties: [invariant('at most 2', ({ n }) => n <= 2)] }),
  );
  expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'hidden-state', subject }));
});
