// Properties that read a field that does not exist, or a getter that the copy of a result lacks.
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';

const NOBODY = { name: 'nobody' };

class Seat {
  readonly data = { bookings: 0 };
  readonly holders: Record<string, string> = {};
  readonly owner = NOBODY;
  declare visitor?: string;
  readonly #log: { guest: string; isLate?: boolean }[] = [];
  get log() {
    return this.#log;
  }
  async isTaken() {
    this.visitor = 'somebody';
    return this.data.bookings > 0;
  }
  async take() {
    delete this.visitor;
    this.holders['orderA'] = 'somebody';
    this.#log.push({ guest: 'somebody' });
    return ++this.data.bookings;
  }
}

let getterCalls = 0;

class Reply {
  readonly status: number;
  constructor(status: number) {
    this.status = status;
  }
  get ok() {
    getterCalls++;
    return this.status < 400;
  }
}

type Client = Pick<Seat, 'isTaken' | 'take'>;

const reply = async (seat: Client) =>
  new Reply((await seat.isTaken()) ? 409 : (await seat.take()) && 201);

/** Only a race gives the fields `overbooked` and `reply`. */
async function book(seat: Client) {
  if (await seat.isTaken()) return { seats: 0 };
  return (await seat.take()) > 1
    ? { seats: 1, overbooked: true, reply: new Reply(500) }
    : { seats: 1 };
}

/** Specs also run without a type check, so the state has no type here. */
type Test = (state: ReturnType<typeof Object>) => boolean;

function checkWith(
  property: typeof invariant | typeof atEnd,
  holds: Test,
  work: (seat: Client) => Promise<unknown>,
) {
  const model = inEveryOrder({
    name: 'seat',
    world: () => ({ seat: new Seat() }),
    tasks: { ann: ({ seat }) => work(seat), bob: ({ seat }) => work(seat) },
  });
  return check(spec(model, { about: 'two guests', properties: [property('p', holds)] }));
}

test.each<[string, Test, readonly string[], typeof reply?]>([
  [
    'a getter of a result',
    ({ ann, bob }) => !(ann.result?.ok && bob.result?.ok),
    ['holds', 'ok'],
    reply,
  ],
  [
    'a getter that causes a violation',
    ({ ann }) => ann.at !== 'done' || ann.result.ok === true,
    ['violated', 'ok'],
    reply,
  ],
  ['a getter that only a race returns', ({ ann }) => !ann.result?.reply?.ok, ['holds', 'ok']],
  ['a field of a result', ({ ann }) => !(ann.result?.seat > 1), ['holds', 'seat']],
  ['an optional field of a result', ({ ann }) => !ann.result?.error, ['holds']],
  ['a field of a status', ({ ann }) => ann.reslt !== 1, ['holds', 'reslt']],
  ['a task', ({ anne }) => anne?.at !== 'failed', ['holds', 'anne']],
  ['a field of a fake', ({ seat }) => !seat.isBroken, ['holds', 'isBroken']],
  ['a nested field of a fake', ({ seat }) => !(seat.data.booking > 1), ['holds', 'booking']],
  ['an optional nested field of a fake', ({ seat }) => !seat.data.failedAt, ['holds']],
  ['an absent key that resembles another', ({ seat }) => !seat.holders.orderB, ['holds']],
  ['a misspelt field behind a getter', ({ seat }) => seat.log[0]?.gest !== '', ['holds', 'gest']],
  ['an optional field behind a getter', ({ seat }) => !seat.log[0]?.isLate, ['holds']],
  ['the fields beside a getter', ({ ann }) => ann.result?.status !== 500, ['holds'], reply],
  ['a field that some execution has', ({ ann }) => ann.result?.overbooked !== false, ['holds']],
  ['a field that some state has', ({ seat }) => seat.visitor !== '', ['holds']],
  ['the error of a task that never fails', ({ ann }) => ann.error === undefined, ['holds']],
  ['an absent key', ({ seat }) => !seat.holders.ann, ['holds']],
  ['the identity of an object', ({ seat }) => seat.owner === NOBODY, ['holds']],
  ['that identity, which it denies', ({ seat }) => seat.owner !== NOBODY, ['violated']],
])('a property reads %s', async (_, holds, [outcome, ...fields], work) => {
  for (const property of [invariant, atEnd]) {
    const result = await checkWith(property, holds, work ?? book);
    expect(result.outcome).toBe(outcome);
    expect(warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`)).toEqual(
      fields.map((field) => `unknown-field: ${field} in p`),
    );
  }
  expect(getterCalls).toBe(0);
});

test.each<[string, string, Test]>([
  ['resembles a field', 'UNTESTED', ({ seat }) => !(seat.dta?.bookings > 1)],
  ['resembles a nested field', 'UNTESTED', ({ seat }) => !(seat.data.booking > 1)],
  ['resembles a later field', 'UNTESTED', ({ ann }) => ann.reslt !== 1],
  ['may be optional', 'HOLDS', ({ seat }) => !seat.isBroken],
])('a pass with an unknown name that %s is %s', async (_, verdict, holds) => {
  for (const property of [invariant, atEnd])
    expect((await checkWith(property, holds, book)).verdict).toBe(verdict);
});

test('the warnings name the cause and the remedy', async () => {
  const result = await checkWith(
    atEnd,
    ({ ann, seat }) => !ann.result.ok && !seat.data.bokings,
    reply,
  );
  expect(warningsOf(result).map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "The property "p" reads ok, a getter or method of the class Reply in a task's result. Properties see a copy that has only the fields, so it is always undefined. Read the fields instead, or let the task return plain data that includes ok.",
      "The property "p" reads bokings, a field that seat has in no execution. It is always undefined, so a condition on it always has the same result. Did you mean bookings?",
    ]
  `);
});
