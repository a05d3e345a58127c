import { List, Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { type Announcing, type Event, sagaChoreography } from '../../models/saga-choreography.ts';
import {
  type Orchestrator,
  type Saga,
  sagaOrchestration,
} from '../../models/saga-orchestration.ts';
import {
  attempt,
  compensate,
  type Entry,
  entryOf,
  type Service,
  type StepName,
} from '../../models/saga-services.ts';
import { processOf } from './processes.ts';

const { id } = processOf(sagaOrchestration, 'orchestrator');
const [mine, theirs] = [id('customer-1'), id('customer-2')];

const done: Entry = { done: 1, undone: 0, refused: null };
const undone: Entry = { ...done, undone: 1 };
const soldOut: Entry = { done: 0, undone: 0, refused: 'soldOut' };
const declined: Entry = { ...soldOut, refused: 'declined' };

/** A service with an entry for one order. */
const having = (order: typeof mine, entry: Entry): Service => ({ orders: Map([[order, entry]]) });

describe('a service', () => {
  const outcomes = (before: Service, step: StepName) =>
    attempt(before, step, mine).map((after) => entryOf(after, mine));

  test('does its step or declines it, once', () => {
    expect(outcomes({ orders: Map() }, 'payment')).toEqual([done, declined]);
    for (const entry of [done, undone, declined])
      expect(outcomes(having(mine, entry), 'payment')).toEqual([entry]);
  });

  test('has one item in stock, which an order keeps until it is compensated', () => {
    expect(outcomes(having(theirs, done), 'stock')).toEqual([soldOut]);
    expect(outcomes(having(theirs, undone), 'stock')).toEqual([done, declined]);
  });

  test('compensates its step once, and does nothing without a step', () => {
    const back = (entry: Entry) => entryOf(compensate(having(mine, entry), 'payment', mine), mine);
    expect([done, undone, declined].map(back)).toEqual([undone, undone, declined]);
  });
});

describe('the orchestrator', () => {
  const { receive } = processOf(sagaOrchestration, 'orchestrator');
  const at = (at: Saga['at'], ...standing: StepName[]): Orchestrator => ({
    sagas: Map([[mine, { at, standing: List(standing) }]]),
  });
  const hears = (state: Orchestrator, kind: string, from: string) =>
    receive(state, { kind, order: mine }, from);

  test('requests the next step when one is done, until all are done', () => {
    expect(hears(at('forward', 'order'), 'done', 'payment')).toEqual([
      { next: at('forward', 'order', 'payment'), sends: ['attempt → stock'] },
    ]);
    expect(hears(at('forward', 'order', 'payment', 'stock'), 'done', 'shipping')).toEqual([
      { next: at('complete', 'order', 'payment', 'stock', 'shipping'), sends: [] },
    ]);
  });

  test('requests compensations from the last step to the first when a step is refused', () => {
    expect(hears(at('forward', 'order', 'payment'), 'refused', 'stock')).toEqual([
      { next: at('backward', 'order', 'payment'), sends: ['compensate → payment'] },
    ]);
    expect(hears(at('backward', 'order', 'payment'), 'undone', 'payment')).toEqual([
      { next: at('backward', 'order'), sends: ['compensate → order'] },
    ]);
    expect(hears(at('backward', 'order'), 'undone', 'order')).toEqual([
      { next: at('cancelled'), sends: [] },
    ]);
  });

  test('ignores answers that it does not wait for', () => {
    expect(hears(at('forward', 'order'), 'done', 'order')).toEqual([]);
    expect(hears(at('backward', 'order'), 'refused', 'payment')).toEqual([]);
  });
});

describe('a service of the choreography', () => {
  const { act, receive } = processOf(sagaChoreography, 'payment');
  const holding = (entry: Entry, ...events: Event[]): Announcing => ({
    ...having(mine, entry),
    outbox: events.length === 0 ? Map() : Map([[mine, List(events)]]),
    published: Set(),
  });

  test('writes its result to its outbox, and acknowledges the event', () => {
    const told = { kind: 'refused', order: mine };
    const sends = ['ack → stock'];
    expect(receive(holding(done, 'done'), told, 'stock')).toEqual([
      { next: holding(undone, 'done', 'undone'), sends },
    ]);
    expect(receive(holding(undone), told, 'stock')).toEqual([{ next: holding(undone), sends }]);
  });

  test('publishes its oldest event until that one is acknowledged', () => {
    const full = holding(undone, 'done', 'undone');
    const published = { ...full, published: Set([mine]) };
    expect(act('publish', full)).toEqual([{ next: published, sends: ['done → stock'] }]);
    expect(act('publish', published)).toEqual([]);
    const acks = (of: Event) => receive(published, { kind: 'ack', of, order: mine }, 'stock');
    expect(acks('done')).toEqual([{ next: holding(undone, 'undone'), sends: [] }]);
    expect(acks('undone')).toEqual([]);
  });
});
