/** A state in the interactive explorer, with what the page shows for it: the enabled transitions, and the result of each property. */

import { ModelError } from '../../language/errors.ts';
import { NO_TASK_FAILURE } from '../../language/model/monitor.ts';
import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { exceededBound, isDeadlock, isFault } from '../../search/semantics/configured-system.ts';
import { findViolation, isWitness, reasonOf } from '../../search/semantics/evaluate-predicate.ts';
import type { StateForm } from '../../search/semantics/transition.ts';
import type { Successor } from '../../search/semantics/transition-system.ts';
import { descriptionOf, formatMessage } from '../../search/semantics/transition-text.ts';
import { traceOfExecution } from '../../search/trace/build-trace.ts';
import { displayStepsOf } from '../../search/trace/display-steps.ts';
import { lastStateOf, type ModelExecution, withStep } from '../../search/trace/execution.ts';
import { NO_EXCEPTION, taskFailureAt } from '../../search/trace/failure.ts';
import { finalInput } from '../../search/trace/replay.ts';
import { gathered } from './sending.ts';

/** A transition that is enabled in a state. */
export interface Choice {
  /** Its index among all transitions of the state. */
  readonly number: number;
  readonly successor: Successor;
  /** The bound that prunes it in a search. */
  readonly cut: string | undefined;
  /** Its changes and messages, if another choice has the same name. */
  readonly effects: readonly string[];
}

/** The result of evaluating a property in a state, and on the step that led to it. */
export interface Judgement {
  readonly name: string;
  readonly kind: Property<Subject>['kind'];
  /** For a liveness property, `true here` or `false here` says only whether its predicate holds in this state. */
  readonly answer: 'holds' | 'violated' | 'reached' | 'not reached' | 'true here' | 'false here';
  readonly reason?: string | undefined;
}

/** A state, with the execution that led to it. Its successors are computed on first use. */
export class Position {
  readonly configuration: Configuration;
  readonly run: ModelExecution;
  /** The position one step before; undefined at the start. */
  readonly previous: Position | undefined;
  readonly #next = new Map<number, Position>();
  #form: StateForm | undefined;
  #choices: readonly Choice[] | string | undefined;
  #judgements: readonly Judgement[] | undefined;

  constructor(configuration: Configuration, run: ModelExecution, previous?: Position) {
    this.configuration = configuration;
    this.run = run;
    this.previous = previous;
  }

  get form(): StateForm {
    this.#form ??= this.run.system.form(lastStateOf(this.run));
    return this.#form;
  }

  /** All transitions, in the order of the semantics; or the message of an exception that the model throws. */
  get choices(): readonly Choice[] | string {
    this.#choices ??= unlessThrown(() => choicesAfter(this.configuration, this.run));
    return this.#choices;
  }

  /** The choices that no bound prunes, faults last. */
  get possible(): readonly Choice[] {
    if (typeof this.choices === 'string') return [];
    const possible = this.choices.filter(({ cut }) => cut === undefined);
    const ofFault = ({ successor }: Choice) => isFault(successor.transition);
    return [...possible.filter((one) => !ofFault(one)), ...possible.filter(ofFault)];
  }

  /** The position after the choice with this index; undefined if there is none, or a bound prunes it. */
  after(choice: number): Position | undefined {
    const known = this.#next.get(choice);
    if (known !== undefined || typeof this.choices === 'string') return known;
    const chosen = this.choices[choice];
    if (chosen === undefined || chosen.cut !== undefined) return undefined;
    const next = new Position(this.configuration, withStep(this.run, chosen.successor), this);
    this.#next.set(choice, next);
    return next;
  }

  get judgements(): readonly Judgement[] {
    this.#judgements ??= this.#judged();
    return this.#judgements;
  }

  #judged(): readonly Judgement[] {
    const { choices } = this;
    const all = this.configuration.properties
      // A temporal formula cannot be evaluated in a single state.
      .filter(({ kind }) => kind !== 'formula')
      .map((property) => this.#judge(property));
    const reason = taskFailureAt(this.configuration, this.run);
    if (reason !== undefined)
      all.push({ name: NO_TASK_FAILURE, kind: 'invariant', answer: 'violated', reason });
    return typeof choices === 'string'
      ? [...all, { name: NO_EXCEPTION, kind: 'invariant', answer: 'violated', reason: choices }]
      : all;
  }

  #judge(property: Property<Subject>): Judgement {
    const { name, kind, predicate } = property;
    const reason = unlessThrown(() => {
      if (kind === 'deadlock-free' && !this.#isDeadlock) return undefined;
      const moment = finalInput(this.run);
      return isLiveness(kind) ? findViolation(predicate, moment) : reasonOf(property, moment);
    });
    const isFound = reason !== undefined;
    if (isLiveness(kind)) return { name, kind, answer: isFound ? 'false here' : 'true here' };
    if (isWitness(kind)) return { name, kind, answer: isFound ? 'reached' : 'not reached', reason };
    return { name, kind, answer: isFound ? 'violated' : 'holds', reason };
  }

  get #isDeadlock(): boolean {
    const { choices } = this;
    return typeof choices !== 'string' && isDeadlock(choices.map(({ successor }) => successor));
  }
}

function choicesAfter(configuration: Configuration, run: ModelExecution): readonly Choice[] {
  const successors = run.system.successors(lastStateOf(run));
  const names = successors.map(({ transition }) => descriptionOf(transition));
  return successors.map((successor, number) => {
    const { target } = successor;
    const bound = exceededBound(configuration, target, run.system.view(target));
    const isAlone = names.indexOf(names[number]!) === names.lastIndexOf(names[number]!);
    return {
      number,
      successor,
      cut: bound && `${bound.name} ≤ ${bound.limit}`,
      effects: isAlone ? [] : effectsOf(configuration, run, successor),
    };
  });
}

/** Describes a step's changes, and the messages that it sends. */
function effectsOf(
  configuration: Configuration,
  run: ModelExecution,
  successor: Successor,
): readonly string[] {
  const step: ModelExecution = { ...run, start: lastStateOf(run), steps: [successor] };
  const [scene] = displayStepsOf(
    traceOfExecution(configuration, step, { name: '', kind: 'invariant', reason: '' }),
  );
  const sent = gathered(scene?.sends ?? []);
  return [
    ...(scene?.changes ?? []),
    ...(scene?.shared ?? []),
    ...sent.map(({ message, to }) => `sends ${formatMessage(message)} to ${to.join(', ')}`),
  ];
}

/** Returns the result, or the error message if a function of the model or a property throws. */
export function unlessThrown<Result>(compute: () => Result): Result | string {
  try {
    return compute();
  } catch (error) {
    if (error instanceof ModelError) return error.message;
    throw error;
  }
}
