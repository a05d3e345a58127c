import { describe, expect, test } from 'vitest';
import {
  type Call,
  calls,
  linearizable,
  register,
  type SequentialObject,
  sequentiallyConsistent,
  spec,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { traceOf } from '../../../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { FAULTS, KEPT, replicated, specThat } from './replicated-register.ts';

describe.each(KEPT)('calls that are recorded with a %s', (keep) => {
  const spec = specThat(keep);

  test('calls of one replica are linearizable', async () => {
    expect((await checkConfiguration(configure(spec), searching('bfs'))).outcome).toBe('holds');
  });

  test('calls are not linearizable if a client accepts a reply to a call from before its crash', async () => {
    const settings = { ...FAULTS, believesOldReplies: true };
    const result = await checkConfiguration(configure(spec, { set: settings }), searching('bfs'));
    expect(result.properties[0]?.status).toBe('violated');
    expect(result.properties[0]?.reason).toContain('×');
  });

  test('calls of two replicas are not linearizable, and the trace replays', async () => {
    const configuration = configure(spec, { set: { second: true } });
    const result = await checkConfiguration(configuration, searching('bfs'));
    const [found] = result.properties;
    const { name, kind, path, reason } = found ?? {};
    if (name === undefined || kind === undefined || path === undefined || reason === undefined)
      throw new Error('a violation has a path and a reason');
    const trace = traceOf(configuration, path, { name, kind, reason });
    expect(replayTrace(traceFromJson(traceToJson(trace)), configuration)).toEqual({
      verdict: 'confirmed',
      trace,
    });
    expect(path.steps).toHaveLength(6);
    expect(reason.split('\n')).toHaveLength(4);
    expect(reason).toContain("explains client-2's read: 0");
  });
});

test('two replicas read once are sequentially consistent', async () => {
  const configuration = configure(specThat('history'), { set: { second: true } });
  const result = await checkConfiguration(configuration, searching('bfs', { keepGoing: true }));
  expect(result.properties.map(({ status }) => status)).toEqual(['violated', 'holds']);
});

test('a monitor cannot be used for sequential consistency', () => {
  const observed = calls(replicated, { object: register(0), clients: {}, keep: 'monitor' });
  expect(() => sequentiallyConsistent('it is', observed)).toThrow(/keep: 'history'/);
});

test.each(KEPT)('an object that returns undefined is rejected, with a %s', async (keep) => {
  const observed = calls(replicated, {
    object: register<number | undefined>(undefined) as SequentialObject<Call, number | 'ok'>,
    clients: {
      client: {
        invoked: (before, { at }) => before?.at !== at && at === 'reading' && { kind: 'read' },
        answered: (_, { told }) => told ?? undefined,
      },
    },
    keep,
  });
  const one = spec(observed, { about: '', properties: [linearizable('it is', observed)] });
  await expect(checkConfiguration(configure(one), searching('bfs'))).rejects.toThrow(
    'object "register" returns undefined for read, but undefined means that the call is still pending',
  );
});
