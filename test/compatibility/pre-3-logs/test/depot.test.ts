import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type ProcessId, register, type SubjectOf } from '../checker/index.ts';
import {
  type CheckedHistory,
  checkHistory,
  type HistoryOptions,
  type RecordedCall,
  type Recorder,
  recorder,
} from '../checker/library/check.ts';
import {
  type DrivableRun,
  type DriveOptions,
  type Driver,
  type RoleDriver,
  runsToDrive,
} from '../checker/library/vitest.ts';
import { depotLog } from '../logs/depot.ts';
import { depots, type Message } from '../models/depot.ts';
import { depotSpec } from '../specs/depot.ts';

type Depots = SubjectOf<typeof depots>;

const options: DriveOptions<Depots> = {
  set: { carriers: 1, crash: 1, restart: 1, loss: 1, duplication: 1 },
  cover: { depot: (parcels) => parcels.size },
  pairs: true,
  states: 10_000,
};
const runs: readonly DrivableRun<Depots, Message>[] = await runsToDrive(depots, depotSpec, options);

test('a few runs cover the model', () => {
  expect(runs.length).toBeGreaterThan(2);
  expect(runs.flatMap(({ covers }) => covers)).toContain('carrier: bring');
});

for (const run of runs)
  test(run.name, async () => {
    const parcels: string[] = [];
    const happened = new Set<string>();
    const carrier: RoleDriver<Message> = {
      actions: { bring: (_: ProcessId, name: string) => ({ label: name }) },
      on: { thanks: ({ from }) => happened.add(`thanks of ${from}`) },
      timers: { rest: () => happened.add('rest') },
      crash: () => happened.add('crash'),
      restart: () => happened.add('restart'),
      loss: ({ kind }) => happened.add(`loss of ${kind}`),
      duplication: ({ kind }) => happened.add(`copy of ${kind}`),
    };
    const driver: Driver<Depots, Message> = {
      roles: {
        carrier,
        depot: {
          on: { parcel: (_, __, { label }: { label: string }) => parcels.push(label) },
          crash: () => happened.add('crash'),
          restart: () => happened.add('restart'),
          loss: ({ kind }) => happened.add(`loss of ${kind}`),
          duplication: ({ kind }) => happened.add(`copy of ${kind}`),
        },
      },
      tick: () => happened.add('tick'),
      compare: ({ depot }, sent, { faults }) => {
        expect([depot.first()?.toArray()]).toEqual([parcels]);
        expect(sent.every(({ message }) => message.kind !== 'parcel' || message.name !== '')).toBe(
          true,
        );
        expect(happened.has('crash')).toBe(faults.crash > 0);
      },
    };
    await run.drive(driver);
  });

test('a log is a run of the model', () => {
  const log = readFileSync(new URL('../logs/depot.txt', import.meta.url), 'utf8');
  expect(log).toBeARunOf(depotLog);
  expect(log.replace('"parcels":1', '"parcels":7')).not.toBeARunOf(depotLog);
});

test('recorded calls are linearizable', async () => {
  const object = register(0);
  let value = 0;
  const calls: Recorder<{ kind: 'read' } | { kind: 'write'; value: number }, number | 'ok'> =
    recorder(object, { isRefusal: (error) => error === 'refused' });
  await calls.call('ann', { kind: 'write', value: 1 }, () => {
    value = 1;
  });
  await expect(calls.call('bob', { kind: 'read' }, () => Promise.reject('refused'))).rejects.toBe(
    'refused',
  );
  expect(await calls.call('bob', { kind: 'read' }, () => value)).toBe(1);
  const history: readonly RecordedCall[] = calls.history;
  expect(history).toHaveLength(2);
  const few: HistoryOptions = { limits: { states: 100 } };
  expect(calls.history).toBeLinearizable(object, few);
  await calls.call('bob', { kind: 'read' }, () => 0);
  expect(calls.history).not.toBeLinearizable(object);
  const { outcome, contradiction, text, picture }: CheckedHistory = checkHistory(
    calls.history,
    object,
    few,
  );
  expect({ outcome, contradiction }).toEqual({
    outcome: 'violated',
    contradiction: [calls.history[1], calls.history[2]],
  });
  expect(text).toContain('bob  read: 0');
  expect(picture).toContain('<svg');
});
