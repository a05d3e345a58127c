/** Writes a random protocol and its questions with the API of Holds. */

import {
  atRandom,
  type ProcessId,
  processes,
  randomTicks,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { mapValues } from '../../../../checker/language/collections.ts';
import type { Question } from '../old-numbers/random-model.ts';
import { propertyOf } from '../old-numbers/spec-of-model.ts';
import {
  type Cause,
  codeOf,
  type Effect,
  type Kind,
  type Local,
  type Protocol,
} from './random-protocol.ts';

type View = { readonly node: { get(id: ProcessId): Local | undefined } };

const { role, protocol, step, send, start } = vocabulary<{ kind: Kind }, 'node', 'alarm'>();

export function specOf(table: Protocol, questions: readonly Question[]): Spec {
  const { nodes, min, max, isFifo, capacity, isOneWay, drift, faults } = table;
  const ids: readonly ProcessId[] = processes('node', nodes.length);
  const stepOf = ({ next, sends, durations: [shortest, longest] }: Effect) =>
    step(
      next,
      sends.map(({ to, kind }) => send(ids[to]!, { kind })),
      shortest !== undefined && start('alarm', longest ? randomTicks(shortest, longest) : shortest),
    );
  const react = (cause: Cause, { phase }: Local, self: ProcessId) => {
    const { effects, isDrawn } = nodes[ids.indexOf(self)]!.on[cause][phase]!;
    return isDrawn && effects.length > 1 ? atRandom(effects.map(stepOf)) : effects.map(stepOf);
  };
  const node = role<Local>({
    initial: ({ self }) => stepOf(nodes[ids.indexOf(self)]!.first),
    durable: ['phase', 'mark'],
    recover: (me) => step(me, start('alarm', 1)),
    alphabet: () => [{ kind: 'pong' }],
    actions: { work: (me, { self }) => react('work', me, self) },
    timers: { alarm: (me, { self }) => react('alarm', me, self) },
    on: {
      ping: (me, _, { self }) => react('ping', me, self),
      pong: (me, _, { self }) => react('pong', me, self),
    },
  });
  const lookUp = (truths: readonly boolean[]) => (view: View) =>
    truths[codeOf(ids.map((id) => view.node.get(id)!))]!;
  const roles = () => ({ node: { count: ids.length, role: node } });
  return spec(protocol({ name: 'random', roles }), {
    about: 'a random protocol with a latency',
    synchronous: true,
    latency: { min, max },
    network: isFifo ? 'fifo' : 'unordered',
    ...(capacity < Infinity && { capacity }),
    partitions: isOneWay ? 'one-way' : 'symmetric',
    drift,
    faults: mapValues(faults, (budget) => (budget < Infinity ? budget : 'unlimited')),
    properties: questions.map((question, index) => propertyOf(question, index, lookUp)),
  });
}
