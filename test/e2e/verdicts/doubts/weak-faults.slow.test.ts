// Faults that a model declares, but keeps from doing what the real ones do. The search then cannot tell a broken design from a correct one,
// so both are UNTESTED. After the report's remedy it can.

import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  adversary,
  each,
  invariant,
  type ProcessId,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { expectVerdict } from '../expect-verdict.ts';

type Message = { kind: 'charge' | 'report' | 'decision'; value: number };

interface Design {
  readonly isBroken: boolean;
  readonly isRemedied: boolean;
}

/** A job runs at every boot, so its charge must be idempotent. */
function startupJob({ isBroken, isRemedied }: Design): Spec {
  const { role, protocol, step, send, start } = vocabulary<Message, 'node' | 'bank', 'run'>();
  const node = role<number>({
    initial: () => step(0, start('run', 1)),
    timers: { run: () => step(1, send('bank', { kind: 'charge', value: 1 })) },
    ...(isRemedied && { recover: (me) => step(me, start('run', 1)) }),
  });
  const bank = role<number>({
    initial: () => 0,
    on: { charge: (sum, { value }) => step(isBroken ? sum + value : value) },
  });
  const model = protocol({
    name: 'job',
    roles: () => ({ node: { count: 1, role: node }, bank: { count: 1, role: bank } }),
  });
  return spec(model, {
    about: 'a job at startup',
    faults: { crash: 1, restart: 1 },
    crashing: ['node'],
    properties: [
      invariant(
        'one charge',
        each('bank', (sum) => sum <= 1),
      ),
    ],
  });
}

/** Recovery moves a record from the log to the table, so it must write the table first. */
function replayedLog({ isBroken, isRemedied }: Design): Spec {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  type Node = { log: number; table: number; isRecovering: boolean };
  const replay = ({ log, table }: Node) =>
    step({ log: 0, table: Math.max(log, table), isRecovering: false });
  const node = role<Node>({
    initial: () => ({ log: 1, table: 0, isRecovering: false }),
    durable: ['log', 'table'],
    recover: isRemedied ? (me) => step({ ...me, isRecovering: true }) : replay,
    actions: isRemedied ? { replay: (me) => me.isRecovering && replay(me) } : {},
  });
  const model = protocol({ name: 'log', roles: () => ({ node: { count: 1, role: node } }) });
  return spec(model, {
    about: 'a write-ahead log',
    faults: { crash: 2, restart: 2, tornWrite: 1 },
    writeOrder: { node: isBroken ? ['log', 'table'] : ['table', 'log'] },
    properties: [
      invariant(
        'the record survives',
        each('node', ({ log, table }) => log + table > 0),
      ),
    ],
  });
}

const { role, protocol, step, send } = vocabulary<Message, 'node' | 'adversary'>();
const LIE: Message = { kind: 'report', value: 9 };

/** Nodes report 1 or 2, and decide on one value of three reports. A traitor can sway their maximum, but not their median. */
function agreement(isBroken: boolean, lies: readonly Message[], hasSame: boolean): Spec {
  const node = role<{ hasReported: boolean; decided: number }>({
    initial: () => ({ hasReported: false, decided: 0 }),
    actions: {
      report: (me) =>
        !me.hasReported &&
        [1, 2].map((value) =>
          step({ ...me, hasReported: true }, send('adversary', { kind: 'report', value })),
        ),
    },
    on: { decision: (me, { value }) => step({ ...me, decided: value }) },
  });
  const justifies = (...reports: Message[]): Message[] => [
    { kind: 'decision', value: reports.map(({ value }) => value).sort()[isBroken ? 2 : 1]! },
  ];
  const traitor = adversary<Message>({
    traitors: 1,
    invents: () => lies,
    certificates: { choice: { of: 'report', quorum: 3, ...(hasSame && { same: [] }), justifies } },
  });
  const model = protocol({
    name: 'agreement',
    roles: () => ({ node: { count: 2, role: node }, adversary: traitor }),
  });
  return spec(model, {
    about: 'a valid decision',
    network: 'any',
    properties: [
      invariant(
        'no lie is decided',
        each('node', ({ decided }) => decided <= 2),
      ),
    ],
  });
}

/** A node believes a value with enough reports. Two traitors need a threshold of three. */
function threshold({ isBroken, isRemedied }: Design): Spec {
  const quorum = isBroken ? 2 : 3;
  const node = role<{ senders: Set<ProcessId>; believes: boolean }>({
    initial: () => ({ senders: Set(), believes: false }),
    actions: { forget: (me) => !me.believes && step({ ...me, senders: Set() }) },
    on: isRemedied
      ? { decision: (me) => step({ ...me, believes: true }) }
      : {
          report: (me, { from }) =>
            step({ senders: me.senders.add(from), believes: me.senders.add(from).size >= quorum }),
        },
  });
  const justifies = ({ value }: Message): Message[] => [{ kind: 'decision', value }];
  const traitor = adversary<Message>({
    traitors: 2,
    invents: () => [LIE],
    certificates: isRemedied ? { enough: { of: 'report', quorum, justifies } } : {},
  });
  const model = protocol({
    name: 'threshold',
    roles: () => ({ node: { count: 1, role: node }, adversary: traitor }),
  });
  return spec(model, {
    about: 'a threshold of reports',
    network: 'any',
    properties: [
      invariant(
        'no lie is believed',
        each('node', ({ believes }) => !believes),
      ),
    ],
  });
}

test.each<[string, (design: Design) => Spec]>([
  ['timers-not-restarted', startupJob],
  ['recover-never-torn', replayedLog],
  [
    'traitors-never-lie',
    ({ isBroken, isRemedied }) => agreement(isBroken, isRemedied ? [LIE] : [], true),
  ],
  [
    'certificate-without-same',
    ({ isBroken, isRemedied }) => agreement(isBroken, [LIE], isRemedied),
  ],
  ['traitors-count-once', threshold],
])('%s hides the difference between a broken and a correct design', async (code, specOf) => {
  for (const isBroken of [true, false]) {
    const text = await expectVerdict(specOf({ isBroken, isRemedied: false }), 'UNTESTED');
    expect(text).toContain(`does not count because of ${code}`);
    await expectVerdict(specOf({ isBroken, isRemedied: true }), isBroken ? 'VIOLATED' : 'HOLDS');
  }
});
