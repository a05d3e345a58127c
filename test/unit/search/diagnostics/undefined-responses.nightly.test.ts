import { List, Map } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  calls,
  keyValueMap,
  linearizable,
  type ProcessId,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Result = number | 'ok' | null | undefined;
type Message =
  | { kind: 'put'; key: string; value: number }
  | { kind: 'get'; key: string }
  | { kind: 'done'; result: Result };

const { role, mutableRole, protocol, step, send, sendAll } = vocabulary<
  Message,
  'store' | 'client'
>();
const GET = { kind: 'get', key: 'k' } as const;
const PROGRAM = [{ kind: 'put', key: 'k', value: 1 }, GET] as const;
const object = keyValueMap<string, number>();

/** Its data is not durable. @param missing its response for a key that it lacks */
const storeWith = (missing: null | undefined) =>
  role({
    initial: () => Map<string, number>(),
    on: {
      put: (data, { from, key, value }) =>
        step(data.set(key, value), send(from, { kind: 'done', result: 'ok' })),
      get: (data, { from, key }) =>
        step(data, send(from, { kind: 'done', result: data.get(key) ?? missing })),
    },
  });

class Client {
  done = 0;
  waits = false;
  result: Result = undefined;
}

const pureClient = role<Client>({
  initial: () => ({ ...new Client() }),
  actions: {
    call: (me) =>
      !me.waits && me.done < 2 && step({ ...me, waits: true }, send('store', PROGRAM[me.done]!)),
  },
  on: { done: (me, { result }) => step({ done: me.done + 1, waits: false, result }) },
});

const mutableClient = mutableRole({
  initial: () => new Client(),
  view: 'object',
  actions: {
    call(me, { when, send }) {
      when(!me.waits && me.done < 2);
      me.waits = true;
      send('store', PROGRAM[me.done]!);
    },
  },
  on: {
    done: (me, { result }) => void Object.assign(me, { done: me.done + 1, waits: false, result }),
  },
});

type Answered<Local> = (before: Local, after: Local) => Result;
const ifWaiting: Answered<Client> = (before, after) => (before.waits ? after.result : undefined);

function lostPut(missing: null | undefined, answered = ifWaiting, client = pureClient): Spec {
  const roles = () => ({
    store: { count: 1, role: storeWith(missing) },
    client: { count: 1, role: client },
  });
  const model = calls(protocol({ name: 'lost-put', roles }), {
    object,
    clients: { client: { invoked: (_, after) => after.waits && PROGRAM[after.done], answered } },
  });
  return spec(model, {
    about: 'a store forgets its data in a crash',
    faults: { crash: 1, restart: 1 },
    crashing: ['store'],
    properties: [linearizable('it is a map', model)],
  });
}

interface Reader {
  readonly at: 'start' | 'waiting' | 'backoff' | 'done';
  readonly replies: List<ProcessId>;
  readonly result: Result;
}

/** Reads from two stores, and may give up. @param afterOne where the first reply leads */
function quorumRead(afterOne: Reader['at'], answered: Answered<Reader>): Spec {
  const client = role<Reader>({
    initial: () => ({ at: 'start', replies: List(), result: undefined }),
    actions: {
      read: (me, { all }) =>
        me.at === 'start' && step({ ...me, at: 'waiting' }, sendAll(all('store'), GET)),
      next: (me) =>
        (me.at === 'backoff' && step({ ...me, at: 'waiting' })) ||
        (me.at === 'waiting' && step({ ...me, at: 'done' })),
    },
    on: {
      done(me, { from, result }) {
        if (me.at !== 'waiting') return undefined;
        const replies = me.replies.push(from);
        return step(
          replies.size < 2 ? { ...me, at: afterOne, replies } : { at: 'done', replies, result },
        );
      },
    },
  });
  const roles = () => ({
    store: { count: 2, symmetric: true, role: storeWith(null) },
    client: { count: 1, role: client },
  });
  const model = calls(protocol({ name: 'quorum-read', roles }), {
    object,
    clients: { client: { invoked: (before) => before?.at === 'start' && GET, answered } },
  });
  return spec(model, {
    about: 'a read waits for two replies',
    faults: { loss: 1 },
    properties: [linearizable('it is a map', model)],
  });
}

describe.each(['fast', 'reference'] as const)('with the %s engine', (engine) => {
  async function findingsOf(checked: Spec) {
    const { outcome, diagnostics } = await check(checked, { engine });
    expect(outcome).toBe('holds');
    return diagnostics
      .filter(({ subject }) => subject === 'client')
      .map(({ severity, code }) => `${severity} ${code}`);
  }

  test.each([
    ['was waiting', lostPut(undefined)],
    [
      'has stopped waiting',
      lostPut(undefined, (_, { waits, result }) => (waits ? undefined : result)),
    ],
    [
      'counts its calls',
      lostPut(undefined, (before, { done, result }) => (done > before.done ? result : undefined)),
    ],
    ['is a class', lostPut(undefined, ifWaiting, mutableClient)],
  ])('the response undefined causes a warning for a client that %s', async (_, checked) => {
    expect(await findingsOf(checked)).toEqual(['warning call-left-pending']);
  });

  test('the response null shows the lost write', async () => {
    expect((await check(lostPut(null), { engine })).outcome).toBe('violated');
  });

  describe.each(['waiting', 'backoff'] as const)(
    'lost replies and a partial quorum in %s',
    (at) => {
      test.each<[string, Answered<Reader>]>([
        ['always', (_, after) => after.result],
        ['while waiting', (before, after) => (before.at === 'waiting' ? after.result : undefined)],
        [
          'at each reply',
          (before, after) => (after.replies.size > before.replies.size ? after.result : undefined),
        ],
      ])('cause only a note if the result is read %s', async (_, answered) => {
        expect(await findingsOf(quorumRead(at, answered))).toEqual(['note undefined-response']);
      });

      test('cause nothing if the result is read only with a quorum', async () => {
        const checked = quorumRead(at, (_, { replies, result }) =>
          replies.size === 2 ? result : undefined,
        );
        expect(await findingsOf(checked)).toEqual([]);
      });
    },
  );
});
