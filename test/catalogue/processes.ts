import type { ProcessId } from '../../checker/index.ts';
import type { Message, Outcome, Send } from '../../checker/language/model/effects.ts';
import { Step } from '../../checker/language/model/effects.ts';
import type { ModelInstance, ProtocolInstance } from '../../checker/language/model/instance.ts';
import {
  type ParameterDeclarations,
  type ParameterValues,
  parameterOf,
} from '../../checker/language/model/parameters.ts';
import { NO_TIMERS, withClock } from '../../checker/language/model/role.ts';
import { toStateValue } from '../../checker/language/values/state-value.ts';

/** One possible step of a process. */
export interface Result {
  readonly next: unknown;
  readonly sends: readonly Send[];
}

/** A message of any protocol. */
type Sent = Message & Readonly<Record<string, unknown>>;

interface Instantiable {
  readonly parameters: ParameterDeclarations;
  instantiate(values: ParameterValues): ModelInstance;
}

/** A protocol with the given settings, and defaults for the other parameters. */
function instanceOf(
  { parameters, instantiate }: Instantiable,
  settings: ParameterValues,
): ProtocolInstance {
  const defaults = Object.entries(parameters).map(([name, declared]) => [
    name,
    parameterOf(declared).default,
  ]);
  const instance = instantiate({ ...Object.fromEntries(defaults), ...settings });
  if (instance.kind !== 'protocol') throw new Error('a plain system has no processes');
  return instance;
}

const idsOf = ({ processes }: ProtocolInstance, role: string): readonly ProcessId[] =>
  processes.filter(({ roleName }) => roleName === role).map(({ id }) => id);

const results = (outcome: Outcome<unknown>): readonly Result[] =>
  [outcome]
    .flat()
    .filter((one) => one instanceof Step)
    .map(({ next, sends }) => ({ next, sends }));

/** The processes of a protocol, for tests of single steps. Freezes every input. */
export function processesOf(protocol: Instantiable, settings: ParameterValues = {}) {
  const instance = instanceOf(protocol, settings);
  const all = (role: string) => idsOf(instance, role);
  const contextOf = (self: ProcessId) =>
    toStateValue({ ...NO_TIMERS, self, peers: all(self.role).filter((id) => id !== self), all });
  const roleOf = (self: ProcessId) => instance.processes.find(({ id }) => id === self)!.role;
  return {
    all,
    initial: (self: ProcessId) => roleOf(self).initial(contextOf(self)),
    durable: (self: ProcessId) => roleOf(self).durable,
    /** The alternatives of an action. */
    act: (self: ProcessId, action: string, local: unknown): readonly Result[] =>
      results(roleOf(self).actions?.[action]?.(toStateValue(local), contextOf(self))),
    /** The step of a process that receives a message; undefined if it ignores the message. */
    receive(self: ProcessId, local: unknown, from: ProcessId, message: Sent): Result | undefined {
      const handler = roleOf(self).on?.[message.kind];
      const found = results(
        handler?.(toStateValue(local), toStateValue({ ...message, from }), contextOf(self)),
      );
      if (found.length > 1) throw new Error(`${message.kind} has ${found.length} outcomes`);
      return found[0];
    },
  };
}

/**
 * One process of a protocol, given by its name, for tests of single steps. Freezes every input, and returns steps with their messages as
 * `kind → receiver`.
 * @param running the names of the running timers
 */
export function processOf(
  protocol: Instantiable,
  name: string,
  settings: ParameterValues = {},
  running: readonly string[] = [],
) {
  const instance = instanceOf(protocol, settings);
  const processNamed = (wanted: string) => {
    const found = instance.processes.find(({ id }) => String(id) === wanted);
    if (found === undefined) throw new Error(`there is no process ${wanted}`);
    return found;
  };
  const { id: self, roleName, role } = processNamed(name);
  const all = (wanted: string) => idsOf(instance, wanted);
  const readable = {
    self,
    peers: all(roleName).filter((id) => id !== self),
    all,
    remaining: () => undefined,
    isRunning: (timer: string) => running.includes(timer),
  };
  const context = toStateValue(withClock(readable, undefined));
  return {
    durable: role.durable,
    initial: role.initial(context),
    id: (wanted: string) => processNamed(wanted).id,
    act: (action: string, local: unknown) =>
      stepsOf(role.actions?.[action]?.(toStateValue(local), context)),
    receive: (local: unknown, message: Sent, from: string) =>
      stepsOf(
        role.on?.[message.kind]?.(
          toStateValue(local),
          toStateValue({ ...message, from: processNamed(from).id }),
          context,
        ),
      ),
    expire: (timer: string, local: unknown) =>
      stepsOf(role.timers?.[timer]?.(toStateValue(local), context)),
    recover: (local: unknown) => stepsOf(role.recover?.(toStateValue(local), context)),
  };
}

const stepsOf = (outcome: Outcome<unknown>) =>
  results(outcome).map(({ next, sends }) => ({
    next,
    sends: sends.map(({ to, message }) => `${message.kind} → ${to}`),
  }));
