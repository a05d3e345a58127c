/** What a report says about a counterexample that needs time to pass. */

import { expect, test } from 'vitest';
import { exactDuration } from '../../../checker/async/tasks/time.ts';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import { FakeRedis, inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { checkCommand, run } from '../commands/cli/fake-io.ts';

const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

class Counter {
  count = 0;
  async read() {
    return this.count;
  }
  async add() {
    this.count++;
  }
}

const webhook = spec(
  inEveryOrder({
    name: 'webhook',
    world: { redis: new FakeRedis(), mails: new Counter() },
    tasks: {
      async handler({ redis, mails }) {
        if (await redis.set('event', '1', 'EX', 86_400, 'NX')) await mails.add();
      },
    },
  }),
  {
    about: 'a key detects repeats for a day',
    faults: { duplication: 1 },
    properties: [invariant('one mail is sent', ({ mails }) => mails.count <= 1)],
  },
);

test("the line keeps the spec's faults, but not those of --set, and says what it hides", async () => {
  const line = 'faults: { duplication: 1, lateStart: 0 },';
  const { out, text } = await checkCommand(webhook, '--set=crash=1');
  expect(text).toMatch(/it has a bug, which the line below would hide.* replace the spec's faults/);
  expect(out).toContain(`\n      ${line}\n`);
  expect(text).toContain('1 day passes before the first step of handler again');
  const { message } = await matchers.toHold.call({ isNot: false }, webhook);
  expect(message()).toContain(`\n${line}\n`);
});

/** The client gives up only if it has to wait for both parts of the job. One slow call cannot delay both. */
const tasks = {
  async client({ jobs }: { jobs: Pick<Counter, 'read'> }) {
    for (const parts of [0, 0, 0, 0, 1, 1, 1, 1]) {
      if ((await jobs.read()) !== parts) return 'done';
      await sleep(1000);
    }
    return 'gave up';
  },
  async worker({ jobs }: { jobs: Pick<Counter, 'add'> }) {
    await jobs.add();
    await jobs.add();
  },
};

test.each([
  ['snapshots', inEveryOrder({ name: 'poll', world: { jobs: new Counter() }, tasks })],
  ['live fakes', inEveryOrder({ name: 'poll', world: () => ({ jobs: new Counter() }), tasks })],
])('with %s, a late start and a slow call are key steps, and get one line', async (_, model) => {
  const { text } = await checkCommand(
    spec(model, {
      about: 'polls',
      properties: [invariant('it ends', ({ client }) => client.result !== 'gave up')],
    }),
  );
  expect(text).toMatch(/Key steps:.* pass before worker begins.* pass while /);
  expect(text).toContain('The setting lateStart: 0 also rules out this execution.');
  expect(text.match(/faults: \{.*?\},/g)).toEqual([
    expect.stringMatching(/^faults: \{ longestCall: \d999 \},$/),
  ]);
});

test('a pass with a warning prints the key that accepts it', async () => {
  const model = inEveryOrder({
    name: 'logs',
    world: { log: { add(_line: string) {} } },
    tasks: { ann: ({ log }) => void [log.add('a'), log.add('b')] },
  });
  const { out } = await checkCommand(spec(model, { about: 'two lines', properties: [] }));
  expect(out).toContain("\n      accept: { 'synchronous-calls: log': 'the reason' },\n");
});

test('longestCall is a setting of faults, scopes and --set, and a lower one is a weaker guarantee', async () => {
  const model = inEveryOrder({
    name: 'jobs',
    world: { jobs: new Counter() },
    tasks: { worker: tasks.worker },
  });
  const specWith = (scopes: Record<string, { longestCall?: number }>) =>
    spec(model, {
      about: 'a job',
      scopes,
      properties: [invariant('two parts', ({ jobs }) => jobs.count <= 2)],
    });
  const [plain, limited] = [specWith({ only: {} }), specWith({ only: { longestCall: 500 } })];
  expect((await checkCommand(plain)).text).not.toContain('longestCall');
  expect((await checkCommand(plain, '--set=longestCall=20')).text).toContain('longestCall = 20');
  expect(await checkCommand(plain, '--set=longestCall=-1')).toMatchObject({ code: 2 });
  const { files } = await run(['check', '--all', '--update'], [plain]);
  const { out } = await run(['check', '--all'], [limited], { files });
  expect(out).toContain('longestCall went from 3600000 to 500');
});

test.each([
  [2500, '2500 ms'],
  [840_000, '14 min'],
  [3_690_000, '1 h 1 min 30 s'],
  [86_400_001, '1 day 1 ms'],
  [2_678_400_000, '31 days'],
])('%d ms read "%s"', (milliseconds, text) => expect(exactDuration(milliseconds)).toBe(text));
