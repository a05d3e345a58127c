import { Map as ImmutableMap, List } from 'immutable';
import { afterEach, expect, test, vi } from 'vitest';
import {
  action,
  alwaysEventually,
  anyStep,
  behaviour,
  eventually,
  type Fairness,
  forEach,
  formula,
  invariant,
  leadsTo,
  type ProcessId,
  processes,
  refines,
  rising,
  type Spec,
  type SubjectOf,
  spec,
  strong,
  system,
  weak,
} from '../../../../../../checker/index.ts';
import { configure } from '../../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../../../checker/search/engine/result.ts';
import { Frames } from '../../../../../../checker/search/liveness/frames.ts';
import type { Properties } from '../../../../../oracles/fuzz/properties.ts';
import { checkCommand } from '../../../../commands/cli/fake-io.ts';
import { checkInTurns } from '../../../parallel/simulated-threads.ts';

afterEach(() => void vi.restoreAllMocks());

type Phase = 'idle' | 'waiting' | 'inside';
type State = { readonly at: ImmutableMap<ProcessId, Phase> };

const ids = processes('client', 5);
const isFree = ({ at }: State) => !at.includes('inside');
const is = (index: number, phase: Phase) => (state: State) => state.at.get(ids[index]!) === phase;

const move = (
  from: Phase,
  to: Phase,
  members = ids,
  may: (state: State, id: ProcessId) => boolean = () => true,
) =>
  forEach(
    members,
    (state: State, id) =>
      state.at.get(id) === from && may(state, id) && { at: state.at.set(id, to) },
  );

function lockOf(changed: Record<string, ReturnType<typeof move>> = {}, clients = ids) {
  const actions = {
    ask: move('idle', 'waiting', clients),
    enter: move('waiting', 'inside', clients, isFree),
    leave: move('inside', 'idle', clients),
    ...changed,
  };
  const initial: State = { at: ImmutableMap(clients.map((id) => [id, 'idle'])) };
  return system({
    name: 'lock',
    define: () => behaviour(initial, actions, { symmetric: [clients] }),
  });
}

type Lock = SubjectOf<ReturnType<typeof lockOf>>;

const specOf = (properties: Properties<Lock>, model = lockOf()): Spec =>
  spec(model, { about: 'a lock', properties });

const FAIR = [weak('ask', 'leave'), strong('enter')];
const UNFAIR = [weak('ask', 'leave', 'enter')];
const someoneEnters = alwaysEventually<Lock>('someone enters', (state) => !isFree(state), {
  fairness: FAIR,
});
const fourthEnters = (fairness: readonly Fairness[]) =>
  leadsTo<Lock>('p', is(3, 'waiting'), is(3, 'inside'), { fairness });
const allEnter = (fairness: readonly Fairness[]) =>
  formula<Lock>(
    'p',
    ({ and, always, eventually }) =>
      and(...ids.map((_, index) => always(eventually(is(index, 'inside'))))),
    { fairness },
  );

const search = (one: Spec, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(one), {
    ...{ strategy: 'bfs', seed: 1, limits: {}, symmetry: true, keepGoing: true },
    ...options,
  });

/** Who is inside, by position. The abstract system lets only some of them enter. */
function refinesFlags(allowed: readonly number[]): Properties<Lock>[number] {
  const flags = system({
    name: 'flags',
    define: () =>
      behaviour(
        { inside: List<number>() },
        {
          enter: ({ inside }) =>
            inside.isEmpty() && allowed.map((one) => ({ inside: List([one]) })),
          leave: () => ({ inside: List<number>() }),
        },
      ),
  });
  const map = (state: State) => ({
    inside: List([...ids.keys()].filter((index) => is(index, 'inside')(state))),
  });
  return refines('p', flags, { map });
}

const prefersFirst = (state: State, id: ProcessId) =>
  isFree(state) && (id === ids[0] || !is(0, 'waiting')(state));

const throwsForFourth = (state: State) => {
  if (is(3, 'inside')(state)) throw new Error('inside');
  return true;
};

test.each<[string, Spec, string, string?]>([
  ['a property names one process', specOf([fourthEnters(FAIR)]), 'holds'],
  ['that process can starve', specOf([fourthEnters(UNFAIR)]), 'violated'],
  ['each conjunct names one', specOf([allEnter(FAIR)]), 'holds'],
  ['each of them can starve', specOf([allEnter(UNFAIR)]), 'violated'],
  [
    'an invariant names one',
    specOf([someoneEnters, invariant('p', (state) => !is(3, 'inside')(state))]),
    'holds,violated',
  ],
  ['a refinement numbers the processes', specOf([refinesFlags([0, 1, 2, 3, 4])]), 'holds'],
  ['a refinement fails for all', specOf([refinesFlags([])]), 'violated'],
  [
    'a refinement fails for one',
    specOf([refinesFlags([0, 1, 2, 4])]),
    'violated',
    'property "p" treats some processes specially',
  ],
  [
    'a property names three',
    specOf([
      alwaysEventually('p', (state) => [0, 2, 4].some((index) => is(index, 'inside')(state)), {
        fairness: FAIR,
      }),
    ]),
    'holds',
    '"p" names more than one process',
  ],
  [
    'fairness names one',
    specOf([fourthEnters([weak('leave'), strong(action('enter', ids[3]))])]),
    'holds',
    'the fairness of "p" names a process',
  ],
  [
    'an action prefers one',
    specOf([someoneEnters], lockOf({ enter: move('waiting', 'inside', ids, prefersFirst) })),
    'holds',
    'action "enter" ',
  ],
  [
    'an action lacks one',
    specOf([someoneEnters], lockOf({ quit: move('waiting', 'idle', ids.slice(1)) })),
    'holds',
    'action "quit" is defined for',
  ],
  [
    'a predicate throws for one',
    specOf([alwaysEventually('p', throwsForFourth)]),
    'undecided,violated',
    'property "p" ',
  ],
  [
    'the group is too large',
    specOf([someoneEnters], lockOf({}, processes('client', 6))),
    'holds',
    'takes too long for so many processes',
  ],
])('symmetry changes no verdict if %s', async (_, one, statuses, whyUnreduced) => {
  const [plain, reduced] = [await search(one, { symmetry: false }), await search(one)];
  const summaryOf = ({ properties }: typeof plain) =>
    properties.map(({ status, path }) => [status, path?.loop ?? path?.steps.length]);
  expect(plain.properties.map(({ status }) => status).join()).toBe(statuses);
  expect(summaryOf(reduced)).toEqual(summaryOf(plain));
  expect(reduced.properties.some(({ foundByAudit }) => foundByAudit)).toBe(false);
  expect(reduced.asymmetry).toBeUndefined();
  if (whyUnreduced === undefined)
    expect(reduced).toMatchObject({ states: 11, symmetry: { group: 120, unreduced: 112 } });
  else
    expect(reduced).toMatchObject({
      states: plain.states,
      symmetry: false,
      whyUnreduced: expect.stringContaining(whyUnreduced),
    });
});

test('the path to the cycle is a shortest one, also if the cycle starts in a symmetric state', async () => {
  type Round = { readonly phase: string; readonly holder: ProcessId | null };
  const three = ids.slice(0, 3);
  const take = (from: string, phase: string) =>
    forEach(three, (state: Round, holder) => state.phase === from && { phase, holder });
  const release = (from: string, phase: string) => (state: Round) =>
    state.phase === from && { phase, holder: null };
  // The loop is two steps away, and the end is three.
  const actions = {
    choose: take('start', 'chosen'),
    leave: release('chosen', 'left'),
    end: release('left', 'end'),
    loop: release('chosen', 'free'),
    work: take('free', 'busy'),
    rest: release('busy', 'free'),
  };
  const initial: Round = { phase: 'start', holder: null };
  const model = system({
    name: 'rounds',
    define: () => behaviour(initial, actions, { symmetric: [three] }),
  });
  const goal = ({ phase, holder }: Round) =>
    phase === 'chosen' ? holder !== three[0] : holder === three[0];
  const property = eventually<SubjectOf<typeof model>>('p', goal, { fairness: weak(anyStep) });
  const result = await search(spec(model, { about: 'two ways', properties: [property] }));
  expect(result).toMatchObject({ symmetry: { group: 6 }, properties: [{ path: { loop: 2 } }] });
});

test('giving up the symmetry is not a warning, and the details say why', async () => {
  const model = lockOf({ enter: move('waiting', 'inside', ids, prefersFirst) });
  const one = specOf([someoneEnters], model);
  const [brief, detailed] = [
    await checkCommand(one, '--strict'),
    await checkCommand(one, '--details'),
  ];
  expect(brief.code).toBe(0);
  expect(brief.text).toContain('declared symmetry not used.');
  expect(detailed.text).toContain('declared symmetry not used: lock: action "enter" ');
});

test('a parallel search checks a refinement without symmetry', async () => {
  const configuration = configure(specOf([refinesFlags([0, 1, 2, 3, 4])]));
  const options = { strategy: 'bfs', seed: 1, limits: {}, symmetry: true, threads: 2 } as const;
  expect(await checkInTurns(configuration, options)).toMatchObject({
    outcome: 'holds',
    states: 112,
    symmetry: false,
  });
});

test('the audit repeats a small pass without symmetry, and finds what a faulty check has missed', async () => {
  // Every component then seems to starve a weakly fair class.
  vi.spyOn(Frames.prototype, 'unfairClasses').mockReturnValue([0]);
  const one = specOf([fourthEnters(UNFAIR)]);
  const unaudited = await search(one, { purpose: 'engine test' });
  expect(unaudited.outcome).toBe('holds');
  expect((await search(one)).properties).toMatchObject([
    { status: 'violated', foundByAudit: true },
  ]);
});

test('an aborted search decides a property about two processes instead of starting again', async () => {
  const counter = forEach(ids, (state: State & { readonly n: number }, id) => ({
    at: state.at.set(id, state.at.get(id) === 'idle' ? 'inside' : 'idle'),
  }));
  const initial = { at: ImmutableMap<ProcessId, Phase>(ids.map((id) => [id, 'idle'])), n: 0 };
  const model = system({
    name: 'endless',
    define: () =>
      behaviour(initial, { flip: counter, count: ({ n }) => ({ n: n + 1 }) }, { symmetric: [ids] }),
  });
  const isOrdered = (state: State) => is(0, 'inside')(state) && is(1, 'idle')(state);
  const one = spec(model, { about: 'never ends', properties: [alwaysEventually('p', isOrdered)] });
  const stop = new AbortController();
  const result = await search(one, {
    signal: stop.signal,
    onProgress: ({ depth }) => void (depth > 10 && stop.abort()),
  });
  expect(result).toMatchObject({ outcome: 'violated', symmetry: { group: 120 } });
});

test('shifts of rising numbers are tested in every state of an orbit', async () => {
  const Epoch = rising('epoch');
  const three = ids.slice(0, 3);
  const initial = { holder: three[0]!, epoch: Epoch.first };
  type Token = typeof initial;
  const modelFor = (special: ProcessId) => {
    const late = Epoch.first.plus(5);
    const pass = forEach(
      three,
      ({ holder, epoch }: Token, id) =>
        holder === id &&
        !(id === special && epoch >= late) &&
        three.map((next) => ({ holder: next, epoch: epoch.next })),
    );
    const starts = three.map((holder) => ({ ...initial, holder }));
    return system({
      name: 'token',
      define: () => behaviour(starts, { pass }, { symmetric: [three] }),
    });
  };
  for (const special of three) {
    const one = spec(modelFor(special), {
      about: 'one process gives up after five epochs',
      rising: { epoch: 1 },
      properties: [alwaysEventually('p', () => true)],
    });
    await expect(search(one, { purpose: 'engine test' })).rejects.toThrow('absolute values');
  }
});
