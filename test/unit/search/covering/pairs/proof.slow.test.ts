import { Set } from 'immutable';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  atMost,
  type Bound,
  each,
  invariant,
  type ProcessId,
  type Property,
  reachable,
  remember,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../../checker/language/model/subject.ts';
import { Cell } from '../../../../../checker/search/covering/pairs/cell.ts';
import { tuning } from '../../../../../checker/search/covering/tuning.ts';
import { checkCommand, run } from '../../../commands/cli/fake-io.ts';

type Message = { readonly kind: 'go' | 'done' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();

// Without the shallow search, tiny protocols reach the proof.
const usual = { ...tuning };
beforeEach(() => void Object.assign(tuning, { shallow: 0 }));
afterEach(() => {
  Object.assign(tuning, usual);
  vi.restoreAllMocks();
});

const json = async (one: Spec, ...options: string[]) =>
  JSON.parse((await checkCommand(one, '--format', 'json', ...options)).out);

type Node = { readonly hasChosen: boolean; readonly isOn: boolean; readonly heard: Set<ProcessId> };
type Subject = ProtocolSubject<{ node: Node }, undefined>;

/**
 * The first node switches on any two of the three, which tell it so. Each two may be on together, so pairs admit all three. That really
 * happens only if the first node crashes and chooses again.
 */
function twoOfThree(
  properties: readonly Property<Subject>[],
  onAll?: (node: Node) => Node,
  { scopes, bounds }: { scopes?: Spec['scopes']; bounds?: Record<string, Bound<Subject>> } = {},
): Spec {
  const node = role<Node>({
    initial: () => ({ hasChosen: false, isOn: false, heard: Set() }),
    durable: ['isOn'],
    actions: {
      choose: (me, { self, all }) =>
        !me.hasChosen &&
        self === all('node')[0] &&
        all('node').map((spared) =>
          step(
            { ...me, hasChosen: true },
            sendAll(
              all('node').filter((id) => id !== spared),
              { kind: 'go' },
            ),
          ),
        ),
      ...(onAll && { celebrate: (me) => me.heard.size === 3 && step(onAll(me)) }),
    },
    on: {
      go: (me, _, { all }) => step({ ...me, isOn: true }, send(all('node')[0]!, { kind: 'done' })),
      done: (me, { from }) => step({ ...me, heard: me.heard.add(from) }),
    },
  });
  return spec(protocol({ name: 'lamps', roles: () => ({ node: { count: 3, role: node } }) }), {
    about: 'two of three',
    network: 'any',
    properties,
    bounds: { round: atMost(0, 'node', () => 0), ...bounds },
    ...(scopes && { scopes }),
  });
}

const notAll = invariant<Subject>('some node is off', ({ node }) => node.some(({ isOn }) => !isOn));
const CRASH = ['--set', 'crash=1,restart=1'];

describe('a combination that only pairs admit', () => {
  test('is refuted', async () => {
    expect(await json(twoOfThree([notAll]))).toMatchObject({
      verdict: 'HOLDS',
      covering: true,
      method: 'pair proof',
      cells: 1,
    });
  });

  test('is found in a later cell, in which it is real', async () => {
    expect(await json(twoOfThree([notAll]), ...CRASH)).toMatchObject({
      verdict: 'VIOLATED',
      method: 'pair proof',
    });
  });

  test('leaves the verdict to the covering search if refuting it takes too long', async () => {
    tuning.backwardWork = -1e9;
    const result = await json(twoOfThree([notAll]));
    expect(result).toMatchObject({ verdict: 'HOLDS', method: 'covering search' });
    expect(result).not.toHaveProperty('cells');
  });

  test('does not hide that an action is never taken', async () => {
    const lamps = twoOfThree([notAll], (node) => ({ ...node, heard: Set() }));
    const { method, diagnostics } = await json(lamps);
    expect(method).toBe('pair proof');
    expect(diagnostics).toContainEqual(
      expect.objectContaining({ code: 'action-never-taken', subject: 'celebrate' }),
    );
  });

  test('does not count as pruned by a bound', async () => {
    const heard = atMost<Subject, 'node'>(2, 'node', (node) => node.heard.size);
    expect(await json(twoOfThree([notAll], undefined, { bounds: { heard } }))).toMatchObject({
      method: 'pair proof',
      limits: [{ name: 'round' }, { name: 'heard', cut: 0 }],
    });
  });

  const fail = (): never => {
    throw new Error('all three');
  };

  test.each([
    ['an action', twoOfThree([notAll], fail)],
    [
      'a property',
      twoOfThree([
        invariant(
          'calm',
          each('node', ({ heard }) => heard.size < 3 || fail()),
        ),
      ]),
    ],
  ])('may make %s throw, which counts only if it is real', async (_, lamps) => {
    expect(await json(lamps)).toMatchObject({ verdict: 'HOLDS', method: 'covering search' });
    const { properties } = await json(lamps, ...CRASH);
    expect(JSON.stringify(properties)).toContain('all three');
  });

  test('may make a property read the network, which does not skip it', async () => {
    const quiet = invariant<Subject>(
      'quiet',
      ({ node }, world) => node.some(({ isOn }) => !isOn) || world.inFlight.isEmpty(),
    );
    expect(await json(twoOfThree([quiet]))).toMatchObject({ verdict: 'HOLDS' });
  });
});

test('the report names the method, and counts cells', async () => {
  const { text } = await checkCommand(twoOfThree([notAll]), '--details');
  expect(text).toContain('search pair proof');
  expect(text).toContain('explored 1 cell ');
  expect(text).not.toContain('covering state');
});

test.each(['', '--all --update'])('a pass of check %s counts no cells', async (options) => {
  const proved = { ...twoOfThree([notAll]), scopes: { one: {}, two: { crash: 1 } } };
  const line = `check ${proved.name} ${options}`.trim().split(' ');
  const { code, out, err } = await run(line, [proved], { isTerminal: true });
  expect(code).toBe(0);
  expect(out).toMatch(/pair proof|proof for any network/);
  expect(out + err).not.toMatch(/\d cell/);
});

test('the audit notices a pair with a message that the proof has lost', async () => {
  const { newMessagesFor } = Cell.prototype;
  // The last node gets no messages, so it never sends one either.
  vi.spyOn(Cell.prototype, 'newMessagesFor').mockImplementation(function (
    this: Cell,
    process,
    ...rest
  ) {
    return process === 2 ? [] : newMessagesFor.call(this, process, ...rest);
  });
  const { code, text } = await checkCommand(twoOfThree([notAll]));
  expect(text).toContain(
    'finds a pair of local states or messages that the pair proof has ruled out',
  );
  expect(code).toBe(2);
});

describe('a witness that only a scope with any network reaches', () => {
  const again = reachable<Subject>('all are on', ({ node }) => node.every(({ isOn }) => isOn));
  const scopes = { plain: { network: 'unordered' }, any: { crash: 1, restart: 1 } };
  const statusWith = async (other: Property<Subject>) =>
    (await json(twoOfThree([again, other], undefined, { scopes }))).properties[0].status;

  test('counts if that scope decides every other property', async () => {
    const few = invariant<Subject>(
      'few',
      each('node', ({ heard }) => heard.size <= 3),
    );
    expect(await statusWith(few)).toBe('reached');
  });

  test('does not count if a property relies on the other scopes', async () => {
    const few = invariant<Subject>('few', (_, { inFlight }) => inFlight.size <= 3);
    expect(await statusWith(few)).toBe('unreachable');
  });
});

describe('endlessly many local states in the first round do not hide a bug in the second', () => {
  type Counter = { readonly round: number; readonly count: number };
  const node = role<Counter>({
    initial: () => ({ round: 0, count: 0 }),
    actions: {
      count: (me) => me.round === 0 && step({ ...me, count: me.count + 1 }),
      leave: (me) => me.count === 3 && step({ ...me, round: 1 }),
    },
  });
  const counter = protocol({ name: 'counter', roles: () => ({ node: { count: 1, role: node } }) });

  test.each([
    ['in one cell', () => false as const],
    ['in a cell each', (count: number) => count],
  ])('%s', async (_, factOf) => {
    const model = remember(counter, {
      facts: { counts: Set<number>() },
      by: { node: (_, { count }) => ({ counts: factOf(count) }) },
    });
    const endless = spec(model, {
      about: 'an endless counter',
      network: 'any',
      properties: [
        invariant(
          'stays',
          each('node', ({ round }) => round === 0),
        ),
      ],
      bounds: { round: atMost(1, 'node', ({ round }) => round) },
    });
    expect(await json(endless)).toMatchObject({ verdict: 'VIOLATED', method: 'covering search' });
  });
});

test('a limit on states also limits the proof', async () => {
  expect(await json(twoOfThree([notAll]), '--max-states', '3')).toMatchObject({
    verdict: 'INCONCLUSIVE',
    method: 'covering search',
  });
});
