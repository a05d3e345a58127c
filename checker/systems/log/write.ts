/** Generates logs from a model, so that a mapping can be tested without the real system, and so that `holds/core` can log its steps. */

import type { ProtocolInstance } from '../../language/model/instance.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { FaultBudget } from '../../language/spec/faults.ts';
import { randomNumbers } from '../../language/values/random-numbers.ts';
import type { LogMapping } from './mapping.ts';
import { type LogStep, ProcessSteps, type Reached } from './process-steps.ts';
import { Projection } from './projection.ts';

/** A fault that the spec allows happens once in this many opportunities. */
const FAULTY = 40;

/** With this number of messages in flight, every second step is an action; with more messages, fewer steps are. */
const BALANCED = 10;

/**
 * Generates the log of a random execution of the model, as the real system would write it.
 * @param steps it ends earlier if nothing can happen any more
 */
export function* writeLog(mapping: LogMapping, steps: number, seed = 1): Generator<unknown> {
  const { model, environment } = configure(mapping.spec, { set: mapping.set });
  // `logOf` only takes protocols.
  const protocol = model as ProtocolInstance;
  const projection = new Projection(protocol, mapping);
  const run = randomRun(protocol, environment.budget, randomNumbers(seed));
  for (let step = 0; step < steps; step++)
    yield* linesOf(run.next().value ?? [], projection, mapping);
}

/** Yields the steps of each transition; none if a message is lost. */
function* randomRun(
  protocol: ProtocolInstance,
  budget: FaultBudget,
  random: (limit: number) => number,
): Generator<readonly LogStep[], undefined> {
  const { processes } = protocol;
  const possible = new ProcessSteps(protocol);
  const oneOf = <Item>(all: readonly Item[]) => all[random(all.length)];
  const isFault = (fault: keyof FaultBudget) => budget[fault] > 0 && random(FAULTY) === 0;
  const starts = processes.flatMap((_, at) => oneOf(possible.starts(at)) ?? []);
  const states: Reached[] = [...starts];
  const inFlight: Envelope[] = starts.flatMap(({ sent }) => sent);
  const actions = processes.flatMap(({ role }, at) =>
    Object.keys({ ...role.actions, ...role.timers }).map((name) => ({ at, name })),
  );
  const delivered = (): readonly Reached[] => {
    const place = random(inFlight.length);
    const [one] = isFault('duplication') ? [inFlight[place]] : inFlight.splice(place, 1);
    const receiver = processes.findIndex(({ id }) => id === one?.to);
    if (one === undefined || isFault('loss')) return [];
    return possible.receive(states[receiver]!, one, undefined, 0);
  };
  const restarted = () => possible.restart(states[random(states.length)]!, 0);
  /** The states after the first enabled action, starting at a random one. */
  const acted = (): readonly Reached[] => {
    const first = random(actions.length);
    for (const { at, name } of [...actions.slice(first), ...actions.slice(0, first)]) {
      const next = possible.act(states[at]!, name, 0);
      if (next.length > 0) return next;
    }
    return inFlight.length > 0 ? delivered() : [];
  };
  for (;;) {
    const isAction = random(inFlight.length + BALANCED) < BALANCED;
    const next = oneOf(isFault('crash') ? restarted() : isAction ? acted() : delivered());
    if (next !== undefined) states[next.at] = { ...next, steps: [] };
    inFlight.push(...(next?.steps ?? []).flatMap(({ sent }) => sent));
    yield next?.steps ?? [];
  }
}

/**
 * The lines that the system logs for a step. A crash and its restart count as one step.
 * @param input the action's external input
 */
export function linesOf(
  steps: readonly LogStep[],
  projection: Projection,
  mapping: LogMapping,
  input?: unknown,
): readonly unknown[] {
  const step = steps.at(-1);
  if (step === undefined) return [];
  const { at, kind, action, received, after, sent } = step;
  if (action !== undefined && mapping.unlogged.includes(action)) return [];
  const logged = sent.filter(({ message }) => !mapping.unlogged.includes(message.kind));
  const lines = mapping.write({
    process: projection.nameOf(at),
    before: projection.state({ at, local: steps[0]!.before }),
    ...(action !== undefined && { act: action }),
    ...(input !== undefined && { input }),
    ...(received && { receives: projection.message(received) }),
    ...(kind === 'restart' && { restarts: true }),
    sends: logged.map((one) => projection.message(one)).filter((one) => one !== undefined),
    after: projection.state({ at, local: after }),
  });
  return Array.isArray(lines) ? lines : [lines];
}
