import { Redis } from 'ioredis';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { PREFIX, QUEUE } from '../../../../checker/commands/queue/job.ts';
import { Submission } from '../../../../checker/commands/queue/submit.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { endServers, missingRedis, redisServer } from '../../../support/servers.ts';
import { slowSpec } from './slow.ts';

afterAll(endServers);

/** Records each command with the length of the longest chain of round trips that its client completed before sending it. */
function recordCommands() {
  const commands: { readonly name: string; readonly roundTrips: number }[] = [];
  const completed = new Map<Redis, number>();
  const { sendCommand } = Redis.prototype;
  const spy = vi.spyOn(Redis.prototype, 'sendCommand');
  spy.mockImplementation(function (this: Redis, command, ...others) {
    const roundTrips = completed.get(this) ?? 0;
    commands.push({ name: command.name, roundTrips });
    const complete = () => completed.set(this, Math.max(completed.get(this) ?? 0, roundTrips + 1));
    command.promise.then(complete, complete);
    return sendCommand.call(this, command, ...others);
  });
  onTestFinished(() => spy.mockRestore());
  return commands;
}

test.skipIf(missingRedis)(
  'the keys are renewed every three round trips while 200 searches are looked up, and a lost one is submitted again',
  async () => {
    const redis = await redisServer({ appendonly: 'no' });
    let onRenewed = () => {};
    const submission = await Submission.connect(
      redis.url,
      '',
      () => onRenewed(),
      () => {},
    );
    onTestFinished(() => submission.close());
    const renewal = () =>
      new Promise<void>((resolve) => {
        onRenewed = resolve;
      });
    const commands = recordCommands();
    const configuration = configure(slowSpec);
    for (let count = 0; count < 200; count++) void submission.run(configuration, searching('bfs'));
    const waiting = `${PREFIX}:${QUEUE}:wait`;
    const countWaiting = () => Number(redis.command('LLEN', waiting));
    await expect.poll(countWaiting, { timeout: 60_000 }).toBe(200);
    const newest = redis.command('LPOP', waiting).trim();
    redis.command('DEL', `${PREFIX}:${QUEUE}:${newest}`);
    while (countWaiting() < 200) await renewal();

    const renewals = commands.filter(({ name }) => name === 'set').slice(-4);
    const first = renewals[0]?.roundTrips ?? 0;
    expect(renewals.map(({ roundTrips }) => roundTrips - first)).toEqual([0, 3, 6, 9]);
    const lookups = commands.filter(
      ({ name, roundTrips }) => name === 'hgetall' && roundTrips > first,
    );
    expect(lookups).toHaveLength(200);
  },
);
