import type { Configuration } from '../../../../language/spec/configuration.ts';
import type { PropertyResult } from '../../../../search/engine/result.ts';
import { changedSlots } from '../../../../search/semantics/abstract-step.ts';
import type { StateForm } from '../../../../search/semantics/transition.ts';
import type { Path, TraceStep } from '../../../../search/trace/trace.ts';
import { headingOf } from '../../../../search/trace/trace-of.ts';
import { dataWithoutPasswords, withoutPasswords } from '../../servers/passwords.ts';
import type { Execution } from '../execution.ts';
import type { Line } from '../step-log.ts';
import { Moment } from './evaluation.ts';
import type { Decision } from './judge.ts';

/** The steps of an execution up to some point. */
export interface Recording {
  readonly initial: StateForm;
  readonly lines: readonly Line[];
  readonly schedule: readonly string[];
}

/** Notes the state after each step of one execution. */
export class Recorder {
  #initial: StateForm | undefined;
  #latest: StateForm | undefined;

  async note(execution: Execution): Promise<void> {
    const state = (await Moment.of(execution)).form(undefined, this.#latest);
    this.#latest = state;
    this.#initial ??= state;
    const last = execution.stage.log.lines.at(-1);
    if (last !== undefined) last.state = state;
  }

  /** If no state was noted, the recording has only the steps. */
  recordingOf({ stage, schedule, tasks }: Execution): Recording {
    const running = tasks.map(({ name }) => [name, { at: 'running' }]);
    return {
      initial: this.#initial ?? Object.fromEntries(running),
      lines: stage.log.lines.map((line) => ({ ...line })),
      schedule: [...schedule],
    };
  }
}

/** The result of a decided property, with its trace. */
export function resultOf(
  configuration: Configuration,
  { name, kind, reason: unmasked, stack }: Decision,
  { schedule, ...recording }: Recording,
): PropertyResult {
  const reason = withoutPasswords(unmasked);
  const path = pathOf(dataWithoutPasswords(recording));
  const steps = path.steps.map(({ transition, state }, at): TraceStep => {
    const changed = changedSlots(path.steps[at - 1]?.state ?? path.initial, state);
    return { transition, changed, sent: [] };
  });
  const { initial } = path;
  const trace = {
    ...headingOf(configuration, { name, kind, reason, stack }),
    initial,
    schedule,
    steps,
  };
  const status = kind === 'reachable' ? 'reached' : 'violated';
  return { name, kind, status, reason, path, trace, ...(stack?.length && { stack }) };
}

function pathOf({ initial, lines }: Omit<Recording, 'schedule'>): Path {
  let state = initial;
  const steps = lines.map(({ lane, text, state: after = state }) => {
    state = after;
    const who = lane === undefined ? { action: 'clock' } : { action: lane, member: lane };
    return { transition: { kind: 'action', ...who, words: text } as const, state };
  });
  return { initial, steps };
}
