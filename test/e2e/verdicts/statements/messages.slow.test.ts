// Compares the printed text of random executions with the network in each of their states, which a trace does not store.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Envelope } from '../../../../checker/language/model/subject.ts';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { executionToText } from '../../../../checker/output/render/trace-text.ts';
import { traceOfExecution } from '../../../../checker/search/trace/build-trace.ts';
import {
  initialExecutions,
  lastStateOf,
  type ModelExecution,
  statesOf,
  withStep,
} from '../../../../checker/search/trace/execution.ts';
import { featureTables } from '../../../oracles/reference/random-environments.ts';
import { protocolSpecOf } from '../../../oracles/reference/random-protocols.ts';
import { hasNewSeed } from '../../../support/samples.ts';

/** A random execution. It prefers ticks, which are rarely enabled. */
function walk(configuration: Configuration, choices: readonly number[]): ModelExecution {
  return choices.reduce((execution, choice) => {
    const all = execution.system.successors(lastStateOf(execution));
    const next =
      all.find(({ transition }) => transition.kind === 'tick') ?? all[choice % all.length];
    return next ? withStep(execution, next) : execution;
  }, initialExecutions(configuration)[0]!);
}

const fact = (...parts: readonly unknown[]) => parts.join(' | ');

/** For each message: the step that has sent it, its kind, its receiver and its fate. */
function factsOf(execution: ModelExecution): readonly string[] {
  const { system, steps } = execution;
  const networks = statesOf(execution).map((state) => system.view(state).inFlight);
  const fateOf = (envelope: Envelope, start: number) => {
    const end = networks.findIndex((all, index) => index >= start && !all.includes(envelope));
    if (end < 0) return 'has not arrived';
    if (end > start)
      return `${steps[end - 1]!.envelope === envelope ? steps[end - 1]!.transition.kind : 'lost'} in step ${end}`;
    const isEqual = (other: Envelope) => JSON.stringify(other) === JSON.stringify(envelope);
    return networks[end]!.some(isEqual) ? 'already in flight' : 'dropped by a full channel';
  };
  return networks.flatMap((network, start) =>
    [
      ...(steps[start - 1]?.sent ?? []),
      ...network.filter((one) => !networks[start - 1]?.includes(one)),
    ].map((one) => {
      const fate = fateOf(one, start);
      // The step that loses a message does not say when it was sent.
      return fact(fate.startsWith('lost') ? '' : start, one.message.kind, one.to, fate);
    }),
  );
}

/** The statements of a printed trace, in the form of `factsOf`. */
function statementsIn(text: string): readonly string[] {
  return text.split(/^(?= {0,3}(?:[\d–]+|…) )/m).flatMap((block) => {
    const [number, lane] = block.trim().replace(/^\d+–/, '').split(/ +/);
    const [kind] = /p[io]ng/.exec(block) ?? [];
    const origin = block.includes('the start)')
      ? 0
      : (/step (\d+)\)/.exec(block)?.[1] ?? Number(number) - 1);
    if (number === '…') return fact(origin, kind, lane, /\) (.*)/.exec(block)?.[1]);
    const sends = [
      ...block.matchAll(/sends (p[io]ng)(?: \{[^}]*\})? to ([\w, -]+) \((?!is ignored)([^)]+)\)/g),
    ].flatMap(([, sent, receivers, fate]) =>
      receivers!.split(', ').map((to) => fact(number, sent, to, fate)),
    );
    for (const [, lost, to] of block.matchAll(/loses (p[io]ng).*? to ([\w-]+)/g))
      sends.push(fact('', lost, to, `lost in step ${number}`));
    for (const [, to, missed] of block.matchAll(/([\w-]+) is down and misses (p[io]ng)/g))
      sends.push(fact('', missed, to, `lost in step ${number}`));
    return block.includes('  receives ')
      ? [...sends, fact(origin, kind, lane, `deliver in step ${number}`)]
      : sends;
  });
}

test.each([
  ['synchronous', 'lost in step'],
  ['connections', 'lost in step'],
  ['capacity', 'dropped by a full channel'],
  ['merged messages', 'already in flight'],
  ['unlimited faults', 'deliver in step'],
  ['everything', 'has not arrived'],
] as const)('each statement about a message is true (%s)', (feature, typical) => {
  const seen: string[] = [];
  const walks = fc.array(fc.nat(999), { minLength: 14, maxLength: 14 });
  fc.assert(
    fc.property(featureTables(feature), walks, (table, choices) => {
      const configuration = configure(protocolSpecOf(table));
      const execution = walk(configuration, choices);
      const conclusion = { name: 'walk', kind: 'invariant', reason: 'it ends' } as const;
      const trace = traceOfExecution(configuration, execution, conclusion);
      const text = executionToText(traceFromJson(traceToJson(trace)));
      const [facts, statements] = [factsOf(execution), statementsIn(text)];
      expect(
        statements.filter((one) => !facts.includes(one)),
        text,
      ).toEqual([]);
      seen.push(...statements);
    }),
    { numRuns: feature === 'synchronous' ? 60 : 20, endOnFailure: true },
  );
  if (!hasNewSeed) expect(seen.join()).toContain(typical);
});
