import { describe, expect, test } from 'vitest';
import { deadlockFree, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { missingMessages } from '../../../../checker/output/display/message-lifetimes.ts';
import type { Box } from '../../../../checker/output/render/diagram.ts';
import { drawSequenceDiagram } from '../../../../checker/output/render/sequence-diagram.ts';
import { drawStoryboardTable } from '../../../../checker/output/render/storyboard-table.ts';
import { executionToText } from '../../../../checker/output/render/trace-text.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { findTrace } from './search.ts';

type Message = { kind: 'ask' | 'no' | 'finish' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'client' | 'server'>();

const client = role<'asked'>({
  initial: ({ all }) =>
    step(
      'asked',
      sendAll(all('server'), { kind: 'ask' }),
      sendAll(all('server'), { kind: 'finish' }),
    ),
  on: { no: (at) => step(at) },
});
const server = role<'up' | 'done'>({
  initial: () => 'up',
  on: { ask: (at, { from }) => step(at, send(from, { kind: 'no' })), finish: () => step('done') },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

const refusal = spec(protocol({ name: 'refusal', roles }), {
  about: 'a refusal is binding',
  network: 'fifo',
  properties: [
    invariant(
      'not done while refusing',
      ({ server }, { inFlight }) =>
        !server.includes('done') || !inFlight.some(({ message }) => message.kind === 'no'),
    ),
    invariant('not done', ({ server }) => !server.includes('done')),
    invariant(
      'not done while asked',
      ({ client, server }) => !server.includes('done') || !client.includes('asked'),
    ),
    reachable('done', ({ client, server }) => server.includes('done') && client.includes('asked')),
    deadlockFree('no deadlock'),
  ],
});

const traceOf = (property: string, set = {}) => findTrace(configure(refusal, { set }), property);

const missingIn = (trace: Trace) =>
  missingMessages(trace).map(({ to, message }) => `${message.kind} → ${to}`);

const textOf = (box: Box | undefined) =>
  box?.text
    .flatMap(({ lines }) => lines)
    .join(' ')
    .replaceAll(/\s+/g, ' ');

describe('a step that only sends a message', () => {
  test('is shown if the property reads the network', () => {
    expect(executionToText(traceOf('not done while refusing'))).toMatchInlineSnapshot(`
      "refusal: 2 steps

         1  server  receives ask from client: sends no to client (has not arrived)
         2  server  receives finish from client (in flight from the start): up → done
         …  client  no from server (step 1) has not arrived
      "
    `);
  });

  test('is shown if the property reads the receiver', () => {
    expect(executionToText(traceOf('not done while asked'))).toContain('1  server  receives ask');
  });

  test('is omitted if the property reads neither', () => {
    expect(executionToText(traceOf('not done'))).toMatchInlineSnapshot(`
      "refusal: 2 steps

         1  server  receives ask from client: sends no to client (has not arrived)
         2  server  receives finish from client (in flight from the start): up → done
      "
    `);
  });
});

test('a deadlock shows the steps that empty the network', () => {
  expect(executionToText(traceOf('no deadlock'))).toMatchInlineSnapshot(`
    "refusal: 3 steps

       1  server  receives ask from client: sends no to client
       2  client  receives no from server: no effect
       3  server  receives finish from client (in flight from the start): up → done
    "
  `);
});

test('a message is missing if its receiver proceeds without it', () => {
  expect(missingIn(traceOf('not done', { network: 'unordered' }))).toEqual(['ask → server']);
});

test('a message is missing if its receiver has crashed', () => {
  const trace = traceOf('not done');
  const crash = {
    transition: { kind: 'crash', process: 'client' },
    changed: {},
    sent: [],
  } as const;
  expect(missingIn(trace)).toEqual([]);
  expect(missingIn({ ...trace, steps: [...trace.steps, crash] })).toEqual(['no → client']);
});

test('a message is not missing if an equal one arrives', () => {
  const trace = traceOf('not done');
  const ask = { from: 'client', to: 'server', message: { kind: 'ask' } };
  const network = [ask, ask, { ...ask, message: { kind: 'finish' } }];
  expect(missingIn({ ...trace, initial: { ...trace.initial, network } })).toEqual([]);
});

test('a witness has no missing messages', () => {
  expect(missingIn(traceOf('done'))).toEqual([]);
});

test('the receiver of a missing message has a lane, even if it takes no step', () => {
  const { boxes, lines } = drawSequenceDiagram(traceOf('not done while refusing'), 0);
  const boxNamed = (name: string) => boxes.find((box) => box.name === name);
  expect(boxNamed('lane_1')?.text[0]?.lines).toEqual(['client']);
  expect(textOf(boxNamed('step_1'))).toContain('sends no to client (has not arrived)');
  expect(lines.filter(({ name }) => name.startsWith('message_1_'))).toEqual([]);
});

test('the arrows of two messages that arrive in order do not cross', () => {
  const { lines } = drawSequenceDiagram(traceOf('not done while refusing'), 0);
  const startOf = (name: string) => lines.find((line) => line.name === name)?.points[0]?.y ?? NaN;
  expect(startOf('message_0_1')).toBeLessThan(startOf('message_0_2'));
});

describe('a gate that opens before it is locked', () => {
  const keeper = role<'sent'>({
    initial: ({ all }) => step('sent', sendAll(all('server'), { kind: 'no' })),
  });
  const gate = role({
    initial: () => ({ isOpen: false, isLocked: false }),
    actions: { open: (own) => !own.isLocked && step({ ...own, isOpen: true }) },
    on: { no: (own) => step({ ...own, isLocked: true }) },
  });
  const traceWith = (count: number) => {
    const roles = () => ({ client: { count: 1, role: keeper }, server: { count, role: gate } });
    const gates = spec(protocol({ name: 'gates', roles }), {
      about: 'gates stay shut',
      properties: [invariant('one is shut', ({ server }) => server.some(({ isOpen }) => !isOpen))],
    });
    return findTrace(configure(gates), 'one is shut');
  };

  test('has a column for the field that the step reads, although nothing changes it', () => {
    const { boxes } = drawStoryboardTable(traceWith(1), 0, 965, 550);
    const headers = boxes.filter(({ name }) => /^fields_\d+$/.test(name));
    expect(headers.flatMap(({ text }) => text[0]?.lines)).toEqual(['isOpen', 'isLocked']);
  });

  test('names the initial messages that never arrive in the header of their sender', () => {
    const { boxes, lines } = drawSequenceDiagram(traceWith(2), 0);
    expect(textOf(boxes.find(({ name }) => name === 'lane_1'))).toContain(
      'sends no to server-1, server-2 (has not arrived)',
    );
    expect(lines.filter(({ name }) => name.startsWith('message_'))).toEqual([]);
  });
});
