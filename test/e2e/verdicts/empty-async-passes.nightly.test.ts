import { expect, test } from 'vitest';
import { inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { type Clients, expectUntested, join, Store } from './empty-async-passes.ts';
import { expectVerdict } from './expect-verdict.ts';

test('a heartbeat that stops the clock before two jobs can race', async () => {
  const sleep = (milliseconds: number) =>
    new Promise((resolve) => setTimeout(resolve, milliseconds));
  const job = async ({ store }: Clients) => {
    await sleep(120_000);
    if ((await store.read()).length === 0) await store.write([...(await store.read()), 'sent']);
  };
  const beat = async ({ store }: Clients) => {
    for (;;) await store.read().then(() => sleep(2000));
  };
  const model = inEveryOrder({
    name: 'reminders',
    world: { store: new Store() },
    tasks: { a: job, b: job, beat },
  });
  const properties = [invariant('sent once', (state) => Object(state).store.names.length < 2)];
  const subject = spec(model, { about: 'a reminder', properties });
  const report = await expectVerdict(subject, 'UNTESTED', { set: { lateStart: 0, slowCall: 0 } });
  expect(report).toContain("'task-cut-off: beat': 'the reason'");
  // A slow call of the heartbeat lets the jobs wake.
  await expectVerdict(subject, 'VIOLATED');
});

test('a coupon whose date from the real clock has long passed on the virtual one', async () => {
  const redeem = async ({ store }: Clients) => {
    const [endsAt = '', use] = await store.read();
    if (use === undefined && Date.parse(endsAt) > Date.now()) await join('used')({ store });
  };
  const store = Object.assign(new Store(), {
    names: [new Date(Date.now() + 86_400_000).toISOString()],
  });
  const model = inEveryOrder({
    name: 'coupon',
    world: { store },
    tasks: { ann: redeem, bob: redeem },
  });
  const properties = [invariant('used once', (state) => Object(state).store.names.length < 3)];
  await expectUntested(
    spec(model, { about: 'a coupon', properties }),
    'initial-data-in-real-time: store',
  );
});
