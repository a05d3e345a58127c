// A filter must flag each kind of evidence, or a parallel search would lose the warning that rests on it.
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { describe, expect, test } from 'vitest';
import {
  ExecutionEvidence,
  summaryOf,
} from '../../../../../checker/async/reexecution/search/evidence.ts';
import { taskWaitsForever } from '../../../../../checker/async/tasks/failures.ts';
import { atEnd, inEveryOrder, spec } from '../../../../../checker/index.ts';
import { notePieces } from '../../../../../checker/language/values/secret-pieces.ts';
import { noteVariable } from '../../../../../checker/language/values/secrets.ts';
import { findDifferentInput } from '../../../../../checker/search/purity/external-inputs.ts';
import { ignore, PORT, SERVER, sleep, specOf } from '../../network/support.ts';
import { comparable, runningIn, searchWith } from './in-process.ts';

class Board {
  order = '';
  extra: Record<string, number> = { known: 0 };

  async write(name: string) {
    this.order += name;
    return this.order;
  }
  async draw() {
    return Math.random();
  }
  async cursor() {
    return { next: () => 1 };
  }
}

/** One of the last interleavings to be tried. */
const RARE = 'babaab';

/** The processes that have run the rare execution. */
const places = new Set<string>();
const notePlace = () => places.add(runningIn === 0 ? 'search' : 'filter');

/** Receives the client of the board, and the board itself. */
type Action = (db: Client, board: Board) => unknown;
type Client = Pick<Board, 'write' | 'draw' | 'cursor'>;

/** Two writers. In one interleaving, the last does something else too, and `atEnd` returns `rareVerdict`. */
function writers(action: Action, rareVerdict: () => unknown = () => true) {
  let board = new Board();
  const writer =
    (name: string) =>
    async ({ db }: { db: Client }) => {
      for (let round = 0; round < 3; round++)
        if ((await db.write(name)) === RARE && notePlace()) return action(db, board);
      return undefined;
    };
  const world = () => {
    board = new Board();
    return { db: board };
  };
  return spec(inEveryOrder({ name: 'writers', world, tasks: { a: writer('a'), b: writer('b') } }), {
    about: 'two writers',
    properties: [atEnd('it ends', ({ db }) => db.order !== RARE || rareVerdict())],
  });
}

async function expectPlaces(expected: readonly string[], ...args: Parameters<typeof writers>) {
  const options = { set: { preemptions: 4, maxSteps: 8 } };
  places.clear();
  const result = await searchWith(1, writers(...args), options);
  expect([...places]).toEqual(expected);
  expect(comparable(result)).toEqual(comparable(await searchWith(0, writers(...args), options)));
}

test('an execution without news runs only in a filter', () => expectPlaces(['filter'], ignore));

describe('the search repeats an execution', () => {
  test.each<[string, Action, (() => unknown)?]>([
    ['that is cut off', (db) => void repeatForever(db)],
    ['with a new field', (_, { extra }) => void Object.assign(extra, { other: 1 })],
    ['whose atEnd returns undefined', ignore, () => undefined],
    ['with a random number that is not explored', async (db) => void (await db.draw())],
    ['with a result whose methods are not observed yet', async (db) => void (await db.cursor())],
    ['with the first timer', () => sleep(1)],
    ['that reads a file', () => void readFileSync('package.json')],
    ['that cuts a secret', () => notePieces(new Map([['a token of', 'RARE_TOKEN']]))],
    ['with a violation', ignore, () => false],
  ])('%s', (_, action, verdict) => expectPlaces(['filter', 'search'], action, verdict));

  async function repeatForever(db: Client): Promise<never> {
    for (;;) await db.write('');
  }

  test.each([
    ['with the first connection on a network', true, ['filter', 'search']],
    ['but no other on a network', false, ['filter']],
  ])('%s', async (_, isFirst, expected) => {
    let order = '';
    const client = (name: string) => () => ({
      send() {
        order += name;
        if (order === 'cba') notePlace();
        if (order === 'cba' || (order.length === 3 && !isFirst))
          connect(PORT, SERVER).on('error', ignore);
      },
    });
    const server = () => {
      order = '';
      createServer().listen(PORT);
      return {};
    };
    const tasks = { server, a: client('a'), b: client('b'), c: client('c') };
    const nodes = specOf(tasks, () => true);
    places.clear();
    await searchWith(1, nodes, { set: { preemptions: 0 } });
    expect([...places]).toEqual(expected);
  });
});

describe('the summary', () => {
  const blank = () => new ExecutionEvidence({ tasks: ['ann'] });
  const wait = { task: 'ann', name: 'ann', text: 'waits', isNoticed: false };
  const failure = { task: 'ann', kind: 'error', message: 'no' } as const;

  test.each<readonly [string, (evidence: ExecutionEvidence) => unknown]>([
    ['a caveat', ({ caveats }) => caveats.add('Some were left out.')],
    ['a finding', (evidence) => evidence.report([taskWaitsForever(wait)])],
    ['a task that was cut off', ({ prunedTasks }) => prunedTasks.set('ann', undefined)],
    ['an input', () => findDifferentInput({ 'the path rare.invalid': '' })],
    ['a secret', () => noteVariable('RARE_TOKEN', 'a token of some length')],
    ['a result', ({ outcomes }) => outcomes.noteResult('ann', 1)],
    ['a wait', ({ outcomes }) => outcomes.noteWait(wait)],
    ['a failure', ({ outcomes }) => outcomes.noteFailure(failure, false, () => wait)],
    ['a class', ({ fields }) => fields.classes.set('Reply', {})],
    ['a truthy result', ({ falsyResults }) => falsyResults.note('it ends', 1)],
    ['the first request', (evidence) => Object.assign(evidence, { hasRequests: true })],
    ['the first end', (evidence) => Object.assign(evidence, { hasReachedEnd: true })],
    ['the first short wait', (evidence) => Object.assign(evidence, { hasShortWaits: true })],
    ['a new kind of evidence', (evidence) => Object.assign(evidence, { other: new Set([1]) })],
  ])('changes with %s', (_, change) => {
    const evidence = blank();
    const before = summaryOf(evidence);
    change(evidence);
    expect(summaryOf(evidence)).not.toBe(before);
  });

  test('rejects evidence that it cannot see', () => {
    const evidence = Object.assign(blank(), { other: new (class Hidden {})() });
    expect(() => summaryOf(evidence)).toThrow('needs toJSON');
  });
});
