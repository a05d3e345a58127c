import type { Configuration } from '../../../language/spec/configuration.ts';
import type { StateForm } from '../../semantics/transition.ts';
import type { Covers } from '../covers.ts';
import type { Receivers } from '../unhandled.ts';
import type { KernelMemory } from './kernel/kernel-memory.ts';
import type { ModelCalls } from './memo/model-calls.ts';
import type { MemoisedPropertyChecker } from './properties/memoised-property-checker.ts';
import type { StateBounds } from './properties/state-bounds.ts';
import type { EnvironmentSteps } from './protocol/environment-steps.ts';
import type { Representatives } from './reduction/representatives.ts';
import type { Symmetry } from './reduction/symmetry/symmetry.ts';
import type { Transformations } from './reduction/transformations.ts';
import type { Layout, Slots } from './slots/slots.ts';
import type { StepLabels } from './steps/step-labels.ts';
import type { Steps } from './steps/steps.ts';

/** The identity of a message, for fairness. */
interface MentionedMessage {
  readonly id: number;
  /** The normalised families that the message has rising numbers of, as bits. */
  readonly families: number;
}

/** A configuration with the choices that the engine has made for it. */
export interface EngineConfiguration extends Configuration {
  readonly layout?: Layout;
  /** Whether symmetry is tested in every state, beyond the budget of the guards. */
  readonly provesSymmetry?: boolean;
  /** As in `SearchOptions`. */
  readonly covers?: Covers | undefined;
}

/**
 * A configured model, ready to be searched, with the way back from integers to values. States are vectors of small integers, the numbers of their
 * values; no value of the model passes to the search.
 */
export interface CompiledModel {
  /** The number of integers in a vector, and that of slots in a row, see `kernel/source/rows.ts`. */
  readonly width: number;
  readonly slots: number;
  /** The number of bounds, with one for functions that throw exceptions. */
  readonly bounds: number;
  /** The initial states, which are not reduced. */
  readonly initial: readonly Int32Array[];
  /** What the steps ask for values, see `disk/calls.ts`. */
  readonly asked: readonly object[];
  /** The steps of the model, for the loops in a memory. */
  stepsIn(memory: KernelMemory): Steps;
  /** Undefined if time never passes and there are no partitions. */
  readonly environment?: EnvironmentSteps | undefined;
  readonly stateBounds: StateBounds;
  /** Tests the declarations by which states are merged, in a state that is to be expanded; undefined if steps test them. */
  readonly test?: ((state: Int32Array) => void) | undefined;
  readonly propertyChecker: MemoisedPropertyChecker;
  /** Undefined if states are not reduced by symmetry. */
  readonly symmetry: Symmetry | undefined;
  /** The changes of states (renamings and shifts) by which the search merges states. They must make no difference to the model. */
  readonly changes: readonly Transformations[];
  /** Undefined without symmetry and without bounds on rising numbers. */
  readonly orbits: Representatives | undefined;
  /** Runs and counts the calls of model functions. */
  readonly calls: ModelCalls;
  readonly labels: StepLabels;
  /** The message that the transitions of a label are about, if any. */
  messageOf(label: number): MentionedMessage | undefined;
  formOf(state: Int32Array): StateForm;
  /** Whether the canonical key of a value in a state or of a message has all these parts. */
  hasInKey(parts: readonly string[]): boolean;
  /** See `Exploration`. */
  readonly sent?: Receivers;
  /** The slots of a state-machine model; undefined for a protocol. */
  readonly slotLayout?: Slots;
  /** See `Figures`. */
  unsentFields(): readonly string[];
}
