import { once } from 'node:events';
import net from 'node:net';
import { beforeAll, describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, because, inEveryOrder, register, spec } from '../../../../checker/index.ts';
import { diagramToSvg } from '../../../../checker/output/render/diagram-svg.ts';
import { traceToMermaid } from '../../../../checker/output/render/formats/mermaid.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { wrapLines } from '../../../../checker/output/text/layout.ts';
import { stopwatch } from '../../../../checker/output/text/numbers.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import { recorder } from '../../../../checker/systems/histories/recorder.ts';
import { PORT, SERVER, sleep } from './support.ts';

const object = register(0);
let calls = recorder(object);

/** Checks a server that answers 0 to everything, and a client whose set-up takes 7 s. */
async function traceOf(requests: (ask: (text: string) => Promise<number>) => object) {
  const model = inEveryOrder({
    name: 'forgetful',
    network: true,
    world: () => {
      calls = recorder(object);
      return {};
    },
    tasks: {
      server: () =>
        void net.createServer((socket) => socket.on('data', () => socket.write('0'))).listen(PORT),
      async client() {
        await sleep(7000);
        const socket = net.connect(PORT, SERVER);
        return requests(async (text) => {
          socket.write(text);
          return Number(await once(socket, 'data'));
        });
      },
    },
  });
  const isLinearizable = atEnd('it is linearizable', () => {
    const { outcome, text } = checkHistory(calls.history, object);
    return outcome !== 'violated' || because(text);
  });
  const forgetful = spec(model, { about: 'a lost write', properties: [isLinearizable] });
  return (await check(forgetful, { set: { preemptions: 0 } })).counterexample!.trace;
}

const WRITE = { kind: 'write', value: 1 } as const;

describe('a write, and a read ten minutes later', () => {
  let trace: Trace;
  beforeAll(async () => {
    trace = await traceOf((ask) => ({
      async use() {
        await calls.call('ann', WRITE, () => ask('write'));
        await sleep(602_000);
        await calls.call('bob', { kind: 'read' }, () => ask('read'));
      },
    }));
  });

  test('have their times and their steps in the text', () => {
    expect(traceToText(trace).replaceAll(/[\w./-]*\.ts:\d+/g, 'FILE')).toMatchInlineSnapshot(`
      "forgetful: 6 steps
        Times are minutes and seconds since the set-up.

         1  0:00   client  use begins
         2         server  receives ‹write› from client: sends ‹0› to client
         3         client  receives ‹0› from server
         4  10:02  client  a 10 min timer fires (FILE)
         5         server  receives ‹read› from client: sends ‹0› to client
         6         client  receives ‹0› from server: use returns

      Violated: it is linearizable
        not linearizable, because no ordering of the 2 operations produces these 2 responses:
          steps 1–3  ann  write 1
          steps 4–6  bob  read: 0
        It still fails 10.5 min after the last request, delay or fault.
      "
    `);
  });

  test('have them in the diagrams, with a line for each call', () => {
    const svg = diagramToSvg(traceToDiagram(trace));
    expect(svg.match(/(?<=>)at [\d:]+(?=<)/g)).toEqual(['at 0:00', 'at 10:02']);
    expect(svg).toMatch(/>steps 1–3 +ann +write 1<.*>steps 4–6 +bob +read: 0</s);
    expect(traceToMermaid(trace)).toContain('at 10:02');
  });

  test('keep them in a file, whose times are validated', () => {
    const json = traceToJson(trace);
    const { format, steps } = traceFromJson(json);
    expect(format).toBe('holds-trace/4');
    expect(steps.map(({ time }) => time)).toEqual([0, 0, 0, 602_000, 602_000, 602_000]);
    expect(() => traceFromJson(json.replace('602000', '-1'))).toThrow(/steps\[3\]\.time/);
  });
});

test('a trace shows the heartbeat in which a call of the history is made', async () => {
  const trace = await traceOf((ask) => ({
    async use() {
      await calls.call('ann', WRITE, () => ask('write'));
      let beats = 0;
      const read = () => calls.call('bob', { kind: 'read' }, () => ask('beat'));
      const heartbeat = setInterval(() => (++beats === 3 ? read() : ask('beat')), 5000);
      setTimeout(clearInterval, 22_000, heartbeat);
    },
  }));
  expect(trace.property.reason).toMatch(/steps 4–6 +bob/);
  expect(trace.steps.slice(3, 6).map(({ time }) => time)).toEqual([15_000, 15_000, 15_000]);
});

test.each([
  [0, '0:00'],
  [250, '0:00.25'],
  [600_000, '10:00'],
  [1_202_001, '20:02.001'],
  [3_600_000, '1:00:00'],
  [36_000_000, '10:00:00'],
  [31 * 86_400_000 + 10_000, '31 d 0:00:10'],
])('%i ms read %s', (time, text) => {
  expect(stopwatch(time)).toBe(text);
});

test.each(['   2  1:00   primary  ', '   9         primary  ', '  10  31 d 0:00:10  primary  '])(
  'a long step continues below its text after "%s"',
  (start) => {
    const [, second] = wrapLines(start + 'word '.repeat(30));
    expect(second?.indexOf('word')).toBe(start.length + 2);
  },
);
