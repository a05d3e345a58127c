import type { AsyncLimit } from '../../language/spec/async-limits.ts';
import type { ServerConnection, Servers } from '../servers/contract.ts';
import type { LiveFault } from '../tasks/settings.ts';
import type { TaskActor } from './enabled-step.ts';
import type { ExecutionEnvironment } from './execution-environment.ts';
import type { LiveFakes } from './live-fakes.ts';
import type { Task } from './task.ts';

export type Connection = ServerConnection<Task>;

/**
 * The interface of a running execution that the `*-steps.ts` files use to list and take steps. It is separate from `Execution` to avoid an
 * import cycle.
 */
export interface StepContext {
  readonly environment: ExecutionEnvironment;
  readonly servers: Servers<Task>;
  readonly fakes: LiveFakes;
  /** The present incarnation of each task. */
  readonly tasks: readonly Task[];
  /** Also the earlier ones, whose code may still unwind. */
  readonly incarnations: readonly Task[];
  /** The keys of the steps that were taken. */
  readonly schedule: readonly string[];
  /** The task or request whose step this is. */
  readonly current: TaskActor | undefined;
  /** Sentences that the verdict must include because of this execution. */
  readonly caveats: Set<string>;
  /** Notes that a limit has left something out. */
  onLimit(limit: AsyncLimit): void;
  hasBudget(fault: LiveFault): boolean;
  budgetLeft(fault: LiveFault): number;
  /** Attributes the following code to an actor. After undefined, no switch is a preemption. */
  switchTo(actor: TaskActor | undefined): void;
  /** Notes a response of a server or a fake in this step, without its values. A repetition must observe the same. */
  observe(signature: string): void;
  /** Adds a line to the trace, if the execution is logged. */
  log(actor: TaskActor, text: () => string): void;
  /** See `WaitSteps.holdsResponse`. */
  holdsResponse(actor: TaskActor, call: object): Promise<boolean>;
  /** Lets the code and the servers work until they are quiescent. */
  settle(): Promise<void>;
  crash(task: Task): Promise<void>;
  /** Replaces a crashed task by its next incarnation. */
  restart(task: Task): Task;
}
