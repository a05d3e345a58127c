import type { SourceLocation, StackFrame } from '../../language/findings/source-location.ts';
import type { ParameterValues } from '../../language/model/parameters.ts';
import type { CallsForm } from '../../language/property/calls-form.ts';
import type { StoryboardPart } from '../../language/spec/storyboard.ts';
import type { Json } from '../../language/values/canonical.ts';
import type { AbstractStep } from '../semantics/abstract-step.ts';
import type { MessageForm, StateForm, Transition } from '../semantics/transition.ts';

/** A message sent in a step. */
export interface Sent {
  readonly to: string;
  readonly message: MessageForm;
}

/** A message that was in flight when a connection ended. */
export interface Lost extends Sent {
  readonly from: string;
  /** As in `TraceStep`. */
  readonly sentAt: number;
}

/**
 * A decision in which a variant differs from the model: a rule, such as `mayBeCounted(1, 3)`, with its answer and the answer of the
 * variant. In a crash: a field that should have survived, with its value before and after.
 */
export interface OverruledForm {
  readonly rule: string;
  readonly answer: Json;
  /** The answer of the variant. */
  readonly instead: Json;
}

/** One step of a trace. */
export interface TraceStep {
  readonly transition: Transition;
  /** What the model says that it chose, if several steps were possible. Only for the reader: the changes identify the step. */
  readonly choice?: Json;
  /** The slots that changed, with their new values; without `network`, which follows from the messages. */
  readonly changed: StateForm;
  /** The slots that had changed before it, in steps that the trace leaves out, with their values then. */
  readonly meanwhile?: StateForm;
  /** The numbers, words and ids of a plain system that the action writes once more, such as a counter in a lost update. */
  readonly rewritten?: readonly string[];
  /** The field of a plain system that the action reads without changing it, if it says so: the fake that async code queries. */
  readonly reads?: string;
  readonly sent: readonly Sent[];
  /** Of a step that takes a message from the network: the number of the step that sent it; 0 if none did. */
  readonly sentAt?: number;
  /** The messages that a crash or restart takes from the network, since their connections end. */
  readonly lost?: readonly Lost[];
  /** The decisions in which the variant differs from the model. */
  readonly overruled?: readonly OverruledForm[];
  /** In the trace of a refinement: the step of the abstract system. */
  readonly abstract?: AbstractStep;
  /** With real servers: why the step matters, if it does, and the line of the user's code that has issued its statement. */
  readonly mark?: string;
  readonly source?: SourceLocation;
}

/** The state after a step that matters, for the storyboard of a long trace. */
export interface Frame {
  /** The number of the step. */
  readonly step: number;
  /** The milestone that it reaches: `server-1 becomes leader`. */
  readonly text?: string;
  /** The displayed parts of each process. */
  readonly shows: Readonly<Record<string, readonly StoryboardPart[]>>;
}

/** A run that violates a property or is a witness of one, with all that is needed to replay it. */
export interface Trace {
  /** Traces of async code have format 2, which has the same members but other hidden state. */
  readonly format: 'holds-trace/1' | 'holds-trace/2';
  readonly spec: string;
  /** The file that exports the spec, if that is not in the folder specs/. `replay` and `explore` load it. */
  readonly module?: string;
  readonly variant: string | null;
  readonly parameters: ParameterValues;
  /** The spec's own values of the parameters that the variant changes, if there are any. (In `OverruledForm` the same word stands for the new value.) */
  readonly instead?: ParameterValues;
  /** The source comments of the rules that the variant overrules: `mayBeCounted(entry, own): Only entries of …`. */
  readonly rules?: readonly string[];
  readonly property: {
    readonly name: string;
    /** Its standard name, if the spec gives one. */
    readonly label?: string;
    readonly kind: string;
    /** `pruned`: a bound prunes the next step, and so leaves the property undecided. */
    readonly shows: 'violation' | 'witness' | 'pruned';
    readonly reason: string;
    /** The parts of the state that the property read: see `readsOf`. */
    readonly reads?: readonly string[];
    /** For an exception, the frames of the user's code. Trace files omit them, because lines move and `replay` finds them again. */
    readonly stack?: readonly StackFrame[];
  };
  /** Set if the time ran out before the trace was built from the model. Its steps then lack their messages; see `outlineOf`. */
  readonly outline?: true;
  /** Of a property about the calls of a shared object: the calls. */
  readonly calls?: CallsForm;
  /** The processes, in the order in which they are drawn; empty for a plain system. */
  readonly processes: readonly string[];
  readonly initial: StateForm;
  /** If there are several initial states: the slots in which they differ. */
  readonly starts?: readonly string[];
  /** Of a refinement: the name of the abstract system, and its initial state. */
  readonly abstract?: { readonly system: string; readonly initial: StateForm };
  /** Of async code that is re-executed: the moves that repeat this execution, such as `ann` and `bob:crash`. */
  readonly schedule?: readonly string[];
  /** Is present if there are real servers: the columns that identify the rows of each table, such as `db.accounts`. */
  readonly primaryKeys?: Readonly<Record<string, readonly string[]>>;
  /** The tables and keys whose changes are shown even for folded steps. */
  readonly focus?: readonly string[];
  readonly steps: readonly TraceStep[];
  /** Present if its spec has a storyboard, and empty if the trace is short. */
  readonly frames?: readonly Frame[];
  /**
   * Of an infinite run: the number of steps before its cycle, which has all other steps. If there are no others, the run stops there for
   * ever.
   */
  readonly loop?: number;
  /** Of an infinite run: the families whose rising numbers are all higher after each cycle, and by how much. */
  readonly rises?: Readonly<Record<string, number>>;
  /** Of an infinite run: why it is fair, by the transitions that happen again and again. Empty if no assumption requires a transition. */
  readonly fairness?: readonly string[];
}

/** A path as an engine returns it: an initial state, and each transition with the state after it. */
export interface Path {
  readonly initial: StateForm;
  /** As in `Trace`. */
  readonly loop?: number;
  /** The number of leading steps that come from the trace that the search continued. They are never changed or reordered. */
  readonly prefix?: number;
  /** The number of steps by which it is shorter than the path that the search found, if it was shortened. */
  readonly removed?: number;
  readonly steps: readonly { readonly transition: Transition; readonly state: StateForm }[];
}
