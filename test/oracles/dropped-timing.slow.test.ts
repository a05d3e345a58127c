// Dropping the timing only adds executions, so whatever a timed search violates must not hold under any network.

import { expect, test } from 'vitest';
import {
  eachStep,
  invariant,
  messagesInFlight,
  type Property,
  reachable,
  spec,
  stepInvariant,
  vocabulary,
} from '../../checker/index.ts';
import type { ProtocolSubject } from '../../checker/language/model/subject.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import type { CheckResult } from '../../checker/search/engine/result.ts';
import { combineResults } from '../../checker/search/results/combined-result.ts';
import { runs, SEED } from '../support/samples.ts';
import { createRandomSource, type RandomSource, times } from './fuzz/random-source.ts';
import { searching } from './reference/agreement.ts';

type Local = { readonly at: number; readonly disk: number };
type Subject = ProtocolSubject<{ a: Local; b: Local }, undefined>;

const { role, protocol, step, send, start, stop } = vocabulary<
  { kind: 'm' | 'n' },
  'a' | 'b',
  't' | 'u'
>();

const PLACES = 4;

/** A function of a role. Some of its steps are enabled only if the model sees a certain setting. */
function drawFunction({ below, oneIn, pick }: RandomSource, rarity: number) {
  const rows = times(PLACES, (at) => ({
    isEnabled: below(10) >= rarity,
    needsSetting: !oneIn(3),
    needsDisk: oneIn(4) ? below(2) : undefined,
    at: oneIn(7) ? below(PLACES) : Math.min(PLACES - 1, at + below(2)),
    disk: oneIn(3) ? 1 : undefined,
    effects: [
      oneIn(2) && send(pick('a', 'b'), { kind: pick('m', 'n') }),
      oneIn(5) && stop(pick('t', 'u')),
      oneIn(2) && start(pick('t', 'u'), 1 + below(2)),
    ],
  }));
  return (hasSetting: boolean) => (me: Local) => {
    const {
      isEnabled,
      needsSetting,
      needsDisk = me.disk,
      at,
      disk = me.disk,
      effects,
    } = rows[me.at]!;
    return (
      isEnabled &&
      (hasSetting || !needsSetting) &&
      needsDisk === me.disk &&
      step({ at, disk }, ...effects)
    );
  };
}

function drawRole(random: RandomSource) {
  const [m, n, t, u, recover] = [
    drawFunction(random, 3),
    drawFunction(random, 3),
    drawFunction(random, 1),
    drawFunction(random, 3),
    drawFunction(random, 2),
  ];
  const initialTimers = { t: 1 + random.below(2) };
  return (hasSetting: boolean) => ({
    count: 1,
    role: role<Local>({
      initial: () => ({ at: 0, disk: 0 }),
      initialTimers,
      durable: ['disk'],
      on: { m: m(hasSetting), n: n(hasSetting) },
      timers: { t: t(hasSetting), u: u(hasSetting) },
      recover: (me) => recover(hasSetting)(me) || step(me),
    }),
  });
}

/** Each property is about one combination, so together they say which ones a search reaches. */
const PROPERTIES: readonly Property<Subject>[] = times(
  PLACES ** 2,
  (index): Property<Subject>[] => {
    const [first, second] = [Math.floor(index / PLACES), index % PLACES];
    const isThere = ({ a, b }: Subject['view']) =>
      a.some(({ at }) => at === first) && b.some(({ at }) => at === second);
    return [
      invariant(`at ${index}`, (state) => !isThere(state)),
      reachable(`reaches ${index}`, isThere),
      // It reads the world only in its bad states.
      invariant(
        `world ${index}`,
        (state, world) =>
          !isThere(state) ||
          (index % 2
            ? world.inFlight.size > 0
            : state.a.every((_, id) => !world.remaining(id, 't'))),
      ),
      stepInvariant(
        `step ${index}`,
        eachStep('a', (before, after) => before.at !== first || after.at !== second),
      ),
    ];
  },
).flat();

function drawSpec(seed: number) {
  const random = createRandomSource(seed);
  const { below, oneIn, pick } = random;
  const [a, b] = [drawRole(random), drawRole(random)];
  const min = below(2);
  const latency = { min, max: min + below(2) };
  const faults = {
    loss: below(2),
    duplication: Number(oneIn(4)),
    late: Number(oneIn(5)),
    pause: Number(oneIn(6)),
  };
  const [setting, value] = pick<[string, unknown]>(
    ['maxLatency', latency.max],
    ['synchronous', true],
    ['loss', faults.loss],
  );
  const roles = (settings: { readonly isWhole: boolean }) => {
    const hasSetting = settings.isWhole && Reflect.get(settings, setting) === value;
    return { a: a(hasSetting), b: b(hasSetting) };
  };
  // The second scope adds either crashes or steps.
  const hasCrash = !oneIn(3);
  const risky = hasCrash ? { crash: 1, restart: oneIn(4) ? 0 : 1 } : {};
  const model = protocol({ name: `timed-${seed}`, parameters: { isWhole: true }, roles });
  // With a skipped property, the witnesses of a scope with any network never count.
  const readsWorld = !oneIn(4);
  return spec(model, {
    about: 'a random timed protocol',
    synchronous: true,
    latency,
    faults,
    network: pick('fifo', 'unordered'),
    bounds: { inFlight: messagesInFlight(2) },
    properties: PROPERTIES.filter(({ name }) => readsWorld || !name.startsWith('world')),
    scopes: { calm: { isWhole: hasCrash }, risky, 'any network': { ...risky, network: 'any' } },
  });
}

const namesWith = (status: string, { properties }: CheckResult) =>
  properties.flatMap((property) => (property.status === status ? property.name : []));

const combine = (...results: CheckResult[]) => combineResults(results, undefined, true);

/** The wrong results for one protocol, and the numbers of results that could have been wrong. */
async function compare(seed: number) {
  const drawn = drawSpec(seed);
  const search = (scope: string, set = {}) =>
    checkConfiguration(
      configure(drawn, { scope, set }),
      searching('bfs', { purpose: 'control', keepGoing: true, limits: { states: 5000 } }),
    );
  const [calm, risky] = [await search('calm'), await search('risky')];
  const anyCalm = await search('calm', { network: 'any' });
  const anyRisky = await (seed % 2 ? search('risky', { network: 'any' }) : search('any network'));
  const violated = namesWith('violated', combine(calm, risky));
  const wronglyHolding = (result: CheckResult) =>
    namesWith('holds', result).filter((name) => violated.includes(name));
  // A timed scope with the same crashes may decide a skipped property, even at another size.
  const besideTimed = risky.parameters['crash'] ? wronglyHolding(combine(calm, anyRisky)) : [];
  const reached = namesWith('reached', calm);
  return {
    wrong: [
      ...wronglyHolding(combine(anyCalm, anyRisky)).map((name) => `${name} holds after --set`),
      ...besideTimed.map((name) => `${name} holds beside a timed scope`),
      ...namesWith('reached', combine(calm, anyRisky))
        .filter((name) => !reached.includes(name))
        .map((name) => `${name} counts for a timed scope`),
    ].map((text) => `seed ${seed}: ${text}`),
    isComplete: [calm, risky, anyCalm, anyRisky].every(({ complete }) => complete),
    violated: violated.length,
    holding: namesWith('holds', combine(anyCalm, anyRisky)).length,
  };
}

test('nothing that the declared timing violates holds under any network', async () => {
  const required = runs(24);
  let telling = 0;
  for (let index = 0; telling < required && index < 4 * required; index++) {
    const { wrong, isComplete, violated, holding } = await compare(1000 * SEED + index);
    expect(wrong).toEqual([]);
    if (isComplete && violated > 1 && holding > 0) telling++;
  }
  expect(telling).toBe(required);
});
