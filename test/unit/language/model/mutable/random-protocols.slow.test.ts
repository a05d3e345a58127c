import fc from 'fast-check';
import { Map as ImmutableMap, Set as ImmutableSet } from 'immutable';
import { expect, test } from 'vitest';
import {
  each,
  invariant,
  messagesInFlight,
  type ProcessId,
  type Role,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { hasNewSeed, runs } from '../../../../support/samples.ts';

// A program is a table of instructions. One interpreter runs it on immutable values, and another on a class.

type Note = { kind: 'note'; value: number };
const { role, mutableRole, protocol, step, sendAll } = vocabulary<Note, 'node'>();

const instructions = fc.record({
  /** The phase in which it does nothing. */
  unless: fc.nat(3),
  phases: fc.uniqueArray(fc.nat(2), { minLength: 1, maxLength: 2 }),
  update: fc.constantFrom('add', 'delete', 'set', 'push', 'clear'),
  sends: fc.boolean(),
});
const programs = fc.record({
  act: instructions,
  receive: instructions,
  durable: fc.subarray<'phase' | 'seen' | 'last' | 'log'>(['phase', 'seen', 'last', 'log']),
  symmetric: fc.boolean(),
  network: fc.constantFrom('fifo', 'unordered'),
  faults: fc.constantFrom({}, { loss: 1 }, { duplication: 1 }, { crash: 1, restart: 1 }),
  worst: fc.integer({ min: 2, max: 5 }),
});
type Program = typeof programs extends fc.Arbitrary<infer One> ? One : never;
type Instruction = Program['act'];

interface Local {
  readonly phase: number;
  readonly seen: ImmutableSet<ProcessId>;
  readonly last: ImmutableMap<ProcessId, number>;
  readonly log: readonly { readonly value: number }[];
}

function pure({ act, receive, durable }: Program): Role<Local, Note, 'node'> {
  const run = (
    local: Local,
    one: Instruction,
    id: ProcessId,
    value: number,
    peers: readonly ProcessId[],
  ) => {
    const { seen, last, log } = local;
    const changes = {
      add: { seen: seen.add(id) },
      delete: { seen: seen.delete(id) },
      set: { last: last.set(id, value % 2) },
      push: { log: [...log, { value }].slice(0, 1) },
      clear: { last: last.clear(), log: [] },
    }[one.update];
    const steps = one.phases.map((phase) =>
      step<Local>(
        { ...local, ...changes, phase },
        one.sends && sendAll(peers, { kind: 'note', value: phase }),
      ),
    );
    return local.phase !== one.unless && steps;
  };
  return role<Local>({
    initial: () => ({ phase: 0, seen: ImmutableSet(), last: ImmutableMap(), log: [] }),
    durable,
    actions: { act: (local, { self, peers }) => run(local, act, self, local.phase, peers) },
    on: { note: (local, { from, value }, { peers }) => run(local, receive, from, value, peers) },
  });
}

class Entry {
  value = 0;
}

class Node {
  phase = 0;
  seen = new Set<ProcessId>();
  last = new Map<ProcessId, number>();
  log: Entry[] = [];

  update({ update }: Instruction, id: ProcessId, value: number): void {
    if (update === 'add') this.seen.add(id);
    if (update === 'delete') this.seen.delete(id);
    if (update === 'set') this.last.set(id, value % 2);
    if (update === 'push' && this.log.length === 0)
      this.log.push(Object.assign(new Entry(), { value }));
    if (update !== 'clear') return;
    this.last.clear();
    this.log.length = 0;
  }
}

const mutable = ({ act, receive, durable }: Program): Role<Local, Note, 'node'> =>
  mutableRole({
    initial: () => new Node(),
    unordered: true,
    durable,
    actions: {
      act(node, { self, peers, sendAll, choose, when }) {
        node.update(act, self, node.phase);
        when(node.phase !== act.unless);
        node.phase = choose(act.phases);
        if (act.sends) sendAll(peers, { kind: 'note', value: node.phase });
      },
    },
    on: {
      note(node, { from, value }, { peers, sendAll, choose }) {
        if (node.phase === receive.unless) return;
        node.update(receive, from, value);
        node.phase = choose(receive.phases);
        if (receive.sends) sendAll(peers, { kind: 'note', value: node.phase });
      },
    },
  });

async function figuresOf(program: Program, node: Role<Local, Note, 'node'>) {
  const { symmetric, network, faults, worst } = program;
  const isSmall = ({ phase, seen, last, log }: Local) =>
    phase + seen.size + last.size + log.length < worst;
  const checked = spec(
    protocol({ name: 'random', roles: () => ({ node: { count: 2, symmetric, role: node } }) }),
    {
      about: 'a random protocol',
      network,
      faults,
      bounds: { inFlight: messagesInFlight(2) },
      properties: [invariant('small', each('node', isSmall))],
    },
  );
  const { outcome, states, symmetry, properties } = await checkConfiguration(
    configure(checked),
    searching('bfs', { purpose: 'engine test' }),
  );
  return outcome === 'holds'
    ? { outcome, states, symmetry }
    : { outcome, steps: properties[0]?.path?.steps.length };
}

test('a protocol has the same states and verdict in both forms', async () => {
  const outcomes = new Set<string>();
  const agree = async (program: Program) => {
    const expected = await figuresOf(program, pure(program));
    expect(await figuresOf(program, mutable(program))).toEqual(expected);
    expect(expected.states ?? expected.steps).toBeGreaterThan(0);
    outcomes.add(expected.outcome);
  };
  await fc.assert(fc.asyncProperty(programs, agree), {
    numRuns: runs(80),
  });
  if (!hasNewSeed) expect(outcomes).toEqual(new Set(['holds', 'violated']));
});
