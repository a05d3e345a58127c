/** Every kind of search must agree with a naive one on whether an exception counts. */

import {
  atMost,
  atMostOverall,
  each,
  eachStep,
  invariant,
  messagesInFlight,
  observe,
  reachable,
  reachableStep,
  type Spec,
  some,
  someStep,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { NO_EXCEPTION } from '../../../../checker/language/model/built-in-properties.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { tuning } from '../../../../checker/search/covering/tuning.ts';
import type { CheckResult, SearchOptions } from '../../../../checker/search/engine/result.ts';
import { checkInTurns } from '../../../unit/search/parallel/simulated-threads.ts';
import { asActions, type RandomSource } from '../random-source.ts';
import { drawPlan, exceptionCounts, type Plan } from './naive.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'ping' }, 'node' | 'sink'>();

export function specOf({ nodes, moves, bound, limit, site, trap, goal }: Plan): Spec {
  const passes = (here: Plan['site'], count: number) => {
    if (here === site && count === trap) throw new Error('the trap');
    return true;
  };
  const actions = moves.map((own) => (count: number) => {
    const move = own[count];
    return move !== undefined && step(move.to, move.sends ? send('sink', { kind: 'ping' }) : []);
  });
  const node = role<number>({ initial: () => 0, actions: asActions(actions) });
  const sink = role({ initial: () => 0, on: { ping: () => false } });
  const roles = () => ({
    node: { count: nodes, role: node, symmetric: true },
    sink: { count: 1, role: sink },
  });
  const model = observe(protocol({ name: 'exceptions', roles }), {
    initial: 0,
    note: { node: (_, after) => (passes('note', after) ? after : undefined) },
    record: (steps, count: number) => steps + Number(passes('record', count)),
  });
  return spec(model, {
    about: 'one function throws',
    equalMessages: bound === 'inFlight' ? 'kept' : 'merged',
    bounds: {
      most:
        bound === 'inFlight'
          ? messagesInFlight(limit)
          : bound === 'sum' || bound === 'steps'
            ? atMostOverall(limit, ({ node }, { history }) =>
                bound === 'steps' ? history : node.reduce((sum, count) => sum + count, 0),
              )
            : atMost(bound === 'none' ? 9 : limit, 'node', (count) => count),
    },
    properties: [
      reachableStep(
        'a step',
        someStep('node', (_, to) => passes('someStep', to) && to === goal),
      ),
      reachable(
        'a state',
        some('node', (count) => passes('some', count) && count === goal),
      ),
      invariant(
        'all states',
        each('node', (count) => passes('invariant', count)),
      ),
      stepInvariant(
        'all steps',
        eachStep('node', (_, after) => passes('eachStep', after)),
      ),
      site === 'stepInvariant'
        ? stepInvariant('all pairs', (_, { node }) => node.every((count) => passes(site, count)))
        : [],
    ],
  });
}

/** A model for the fuzzer's own comparison, in which no exception counts. */
export function exceptions(random: RandomSource): Spec {
  const plan = drawPlan(random);
  return specOf(exceptionCounts(plan) === false ? plan : { ...plan, trap: -1 });
}

/** The audit is left on, because it must follow the same rule. */
const OPTIONS: SearchOptions = { strategy: 'bfs', seed: 1, limits: {}, symmetry: true };

const search = (subject: Spec, options: Partial<SearchOptions>, set = {}) =>
  checkConfiguration(configure(subject, { set }), { ...OPTIONS, ...options });

/** Without its shallow search, the covering search uses closures even in a tiny model. */
async function searchWithClosures(subject: Spec): Promise<CheckResult> {
  const { shallow } = tuning;
  tuning.shallow = 0;
  try {
    return await search(subject, {}, { network: 'any' });
  } finally {
    tuning.shallow = shallow;
  }
}

const SEARCHES: Readonly<Record<string, (subject: Spec) => Promise<CheckResult>>> = {
  reference: (subject) => search(subject, { engine: 'reference' }),
  bfs: (subject) => search(subject, {}),
  dfs: (subject) => search(subject, { strategy: 'dfs', symmetry: false }),
  guided: (subject) => search(subject, { strategy: 'guided', limits: { states: 300 } }),
  parallel: (subject) => checkInTurns(configure(subject), { ...OPTIONS, threads: 2 }),
  covering: (subject) => search(subject, {}, { network: 'any' }),
  'covering with closures': searchWithClosures,
};

/** @throws Error if a search disagrees with the naive one */
export async function comparePlan(plan: Plan): Promise<void> {
  const expected = exceptionCounts(plan);
  const allowsCovering = plan.bound !== 'inFlight' && plan.site !== 'stepInvariant';
  for (const [name, run] of Object.entries(SEARCHES)) {
    if (name.startsWith('covering') && !allowsCovering) continue;
    const { outcome, properties } = await run(specOf(plan));
    const reason = properties.find((property) => property.name === NO_EXCEPTION)?.reason;
    const isRight = reason?.endsWith('the trap')
      ? expected !== false
      : expected !== true && (outcome === 'holds' || (name === 'guided' && outcome !== 'violated'));
    if (!isRight) throw new Error(`${name}: ${outcome} (${reason}) for ${JSON.stringify(plan)}`);
  }
}

export const compareExceptions = (random: RandomSource): Promise<void> =>
  comparePlan(drawPlan(random));
