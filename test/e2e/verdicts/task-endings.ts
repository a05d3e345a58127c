// Tasks that throw or hang, and assertions in fakes, under default settings and with both executors.
import assert from 'node:assert';
import { expect, test } from 'vitest';
import '../../../checker/commands/library/vitest.ts';
import { check } from '../../../checker/commands/library/check.ts';
import {
  atEnd,
  inEveryOrder,
  invariant,
  reachable,
  type Spec,
  spec,
} from '../../../checker/index.ts';
import {
  NO_HANG,
  NO_TASK_ERROR,
  NO_TASK_FAILURE,
} from '../../../checker/language/model/built-in-properties.ts';
import type { Accepted } from '../../../checker/language/spec/accept.ts';
import { checkCommand, run } from '../../unit/commands/cli/fake-io.ts';
import { expectVerdict, withPrintedAccept } from './expect-verdict.ts';

export class Shop {
  left = 1;
  charges = 0;
  async take() {
    if (this.left === 0) return false;
    this.left--;
    return true;
  }
  async isPaid() {
    return this.charges > 0;
  }
  async charge() {
    assert.equal(this.charges, 0, 'charged twice');
    this.charges++;
  }
  async ping() {}
}

class Mutex {
  #last: Promise<unknown> = Promise.resolve();
  run<Result>(work: () => Promise<Result>) {
    const result = this.#last.then(work);
    this.#last = result.catch(() => {});
    return result;
  }
}

type Client = Omit<Shop, 'left' | 'charges'>;
type Task = (clients: { shop: Client }) => unknown;
type Status = { readonly at: string; readonly error?: string };

export const buy =
  (message = 'sold out'): Task =>
  async ({ shop }) => {
    if (!(await shop.take())) throw new Error(message);
    return 'ticket';
  };

const calling =
  (method: keyof Client): Task =>
  ({ shop }) =>
    shop[method]();

export const pay: Task = async ({ shop }) => {
  try {
    if (!(await shop.isPaid())) await shop.charge();
    return 200;
  } catch {
    return 502;
  }
};

const transfers =
  (isOrdered: boolean): Task =>
  ({ shop }) => {
    const [a, b] = [new Mutex(), new Mutex()];
    const transfer = (first: Mutex, second: Mutex) =>
      first.run(() => shop.ping().then(() => second.run(() => shop.ping())));
    return { ann: () => transfer(a, b), bob: () => (isOrdered ? transfer(a, b) : transfer(b, a)) };
  };

export const violatedIn = async (subject: Spec, set = {}) =>
  (await check(subject, { set })).counterexample?.property;

/** Creates specs for one of the executors. Bob only pings, unless he gets another task. */
export const specsWith =
  (name: string) =>
  (
    given: { ann: Task; bob?: Task },
    accept: Accepted = {},
    witness?: (ann: Status) => boolean,
  ): Spec => {
    const tasks = { bob: calling('ping'), ...given };
    const properties = [
      invariant('never oversold', (state) => Object(state).shop.left >= 0),
      ...(witness ? [reachable('refused', (state) => witness(Object(state).ann))] : []),
    ];
    const definition = { about: 'a shop', accept, properties };
    return name === 'live'
      ? spec(inEveryOrder({ name, world: () => ({ shop: new Shop() }), tasks }), definition)
      : spec(inEveryOrder({ name, world: { shop: new Shop() }, tasks }), definition);
  };

/** Declares the tests of errors. */
export function testErrors(form: string): void {
  const specOf = specsWith(form);

  test.each([
    'sold out',
    'can\'t sell \\ "this"\n  seat',
    `the ticket for ${'a very long journey, '.repeat(9)}is gone`,
    'ann',
    'postgres://shop:hunter2@localhost/shop is full',
  ])(
    'an error that escapes is a violation, until its printed line accepts it: %j',
    async (message) => {
      const subject = specOf({ ann: buy(message), bob: buy(message) });
      const report = await expectVerdict(subject, 'VIOLATED');
      expect(report).toContain(`"${NO_TASK_ERROR}" fails`);
      expect(report).not.toContain('hunter2');
      const passed = await expectVerdict(withPrintedAccept(subject, report), 'HOLDS');
      expect(passed).not.toMatch(/task-throws|unused-accept/);
    },
  );

  test('the line is not wrapped, and toHold prints it too', async () => {
    const subject = specOf({ ann: buy(), bob: buy() });
    const line = "accept: { 'task-throws: sold out': 'the reason' },";
    expect((await checkCommand(subject)).out).toContain(`\n      ${line}\n`);
    await expect(expect(subject).toHold()).rejects.toThrow(line);
  });

  test.each([
    ['task-throws', undefined],
    ['task-throws: is taken', undefined],
    ['task-throws: seat 7', NO_TASK_ERROR],
    // This names a task, although it is also a part of both messages.
    ['task-throws: ann', NO_TASK_ERROR],
  ])('the entry "%s" leaves the violation %s', async (key, violated) => {
    const tasks = { ann: buy('seat 7 is taken, ann'), bob: buy('seat 8 is taken by ann') };
    expect(await violatedIn(specOf(tasks, { [key]: 'intended' }))).toBe(violated);
  });
}

/** Declares the tests of other failures beside an intended one. */
export function testOtherFailures(form: string): void {
  const specOf = specsWith(form);

  test('accept does not hide a bug', async () => {
    const ann: Task = async ({ shop }) => Reflect.get(Object(await shop.ping()), 'a').b;
    expect(await violatedIn(specOf({ ann }, { 'task-throws': 'intended' }))).toBe(NO_TASK_FAILURE);
  });

  test.each<[string, () => unknown, string]>([
    ['another error', () => Promise.reject(new Error('duplicate key')), NO_TASK_ERROR],
    ['a bug', () => assert(false), NO_TASK_FAILURE],
    ['a hang', () => new Promise(() => {}), NO_HANG],
  ])(
    'a witness that expects one error does not hide %s in a longer execution',
    async (_, fail, property) => {
      const ann: Task = async ({ shop }) => {
        if (await shop.isPaid()) throw new Error('paid already');
        await shop.ping();
        if (await shop.isPaid()) await fail();
      };
      const tasks = { ann, bob: calling('charge') };
      const subject = specOf(tasks, {}, ({ error }) => error === 'paid already');
      expect(await violatedIn(subject)).toBe(property);
      if (form === 'snapshotted')
        expect((await checkCommand(subject, '--keep-going')).text).toContain(`"${property}" fails`);
    },
  );

  test('a witness declares an error intended', async () => {
    const tasks = { ann: buy(), bob: calling('take') };
    await expectVerdict(
      specOf(tasks, {}, ({ at }) => at === 'failed'),
      'HOLDS',
    );
  });

  test.each<[string, (ann: Status, shop: Shop) => boolean]>([
    ['speaks of the end', (ann, shop) => ann.at === 'running' || shop.left === 0],
    ['speaks of a failure', (ann, shop) => ann.at !== 'failed' || shop.left === 0],
    ['reads the error', (ann) => ann.error !== 'timeout'],
  ])('a property that %s excuses no error', async (name, condition) => {
    const subject = specOf({ ann: buy(), bob: calling('take') });
    const holds = (state: unknown) => condition(Object(state).ann, Object(state).shop);
    for (const declare of form === 'live' ? [invariant, atEnd] : [invariant]) {
      const reading = { ...subject, properties: [declare(name, holds)] };
      expect(await violatedIn(reading)).toBe(NO_TASK_ERROR);
    }
  });

  test('an error beside a task that runs forever is a violation', async () => {
    const ann: Task = ({ shop }) => shop.ping().then(() => Promise.reject(new Error('broken')));
    const bob: Task = async ({ shop }) => {
      for (;;) await shop.ping();
    };
    const subject = specOf({ ann, bob }, { 'task-cut-off': 'it polls' });
    expect(await violatedIn(subject, { maxSteps: 5 })).toBe(NO_TASK_ERROR);
  });
}

/** Declares the tests of hangs and assertions. */
export function testHangs(form: string): void {
  const specOf = specsWith(form);

  test('a deadlock is a violation, which is reported once', async () => {
    const report = await expectVerdict(specOf({ ann: transfers(false) }), 'VIOLATED');
    expect(report.match(/ann\.bob waits forever/g)).toHaveLength(1);
    await expectVerdict(specOf({ ann: transfers(true) }), 'HOLDS');
  });

  test('the printed line accepts an idle worker, but no other wait', async () => {
    const idle: Task = ({ shop }) => shop.ping().then(() => new Promise(() => {}));
    const subject = specOf({ ann: buy(), bob: idle });
    const accepted = withPrintedAccept(subject, await expectVerdict(subject, 'VIOLATED'));
    expect(await expectVerdict(accepted, 'HOLDS')).not.toMatch(/task-waits-forever|unused-accept/);
    expect(await violatedIn(specOf({ ann: transfers(false), bob: idle }, accepted.accept))).toBe(
      NO_HANG,
    );
  });

  test('an assertion that fails in a fake is a violation, although the task catches it', async () => {
    const report = await expectVerdict(specOf({ ann: pay, bob: pay }), 'VIOLATED');
    expect(report).toContain('shop.charge fails an assertion: charged twice');
  });

  test('so is one in a request whose response nobody receives', async () => {
    // The assertion fails only if the request that has timed out takes effect after the last one.
    const ann: Task = async ({ shop }) => {
      await shop.charge().catch(async () => {
        await shop.take();
        if (!(await shop.isPaid())) await shop.charge();
      });
    };
    expect(await violatedIn(specOf({ ann }))).toBeUndefined();
    expect(await violatedIn(specOf({ ann }), { loss: 1 })).toBe(NO_TASK_FAILURE);
  });

  test.each<[string, { ann: Task; bob?: Task }]>([
    ['an error', { ann: buy(), bob: buy() }],
    ['a hang', { ann: transfers(false) }],
    ['a caught assertion', { ann: pay, bob: pay }],
  ])('the trace of %s replays', async (_, tasks) => {
    const specs = [specOf(tasks)];
    const { files } = await run(['check', form], specs);
    const trace = [...files.keys()].find((path) => path.endsWith('.json')) ?? '';
    expect((await run(['replay', trace], specs, { files })).code).toBe(0);
  });
}
