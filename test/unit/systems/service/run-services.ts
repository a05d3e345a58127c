import { logOf, type Spec } from '../../../../checker/index.ts';
import type { Message } from '../../../../checker/language/model/effects.ts';
import type {
  ProtocolInstance,
  ProtocolProcess,
} from '../../../../checker/language/model/instance.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import {
  type Core,
  type CoreOptions,
  coreOf,
  type Event,
  type Step,
} from '../../../../checker/systems/service/core-of.ts';
import { uncheckedFaults } from '../../../../checker/systems/service/unchecked-faults.ts';

/** What applications give to actions. None of it is in the models. */
const INPUTS: Readonly<Record<string, unknown>> = {
  'raft clientRequest': 'a command of a client',
  'read-repair write': { number: 7, value: 'new' },
  'anti-entropy write': { key: 'b', value: 'X' },
};

/** A process as a service keeps it: its state is a text, and it forgets everything else between two events. */
class Service {
  readonly name: string;
  readonly mayRestart: boolean;
  readonly #core: Core<unknown, Message>;
  readonly #role: ProtocolProcess['role'];
  readonly #save: (step: Step<unknown, Message>) => void;
  #stored = '';
  readonly #timers = new Map<string, number>();

  constructor(
    { id, role }: ProtocolProcess,
    core: Core<unknown, Message>,
    mayRestart: boolean,
    save: (step: Step<unknown, Message>) => void,
  ) {
    this.name = String(id);
    this.mayRestart = mayRestart;
    this.#core = core;
    this.#role = role;
    this.#save = save;
    this.#keep(core.first);
  }

  /** The actions that may be possible, and the timers that run. */
  get actions(): readonly string[] {
    return [...Object.keys(this.#role.actions ?? {}), ...this.#timers.keys()];
  }

  /** @param choose chooses one of several steps */
  handle(event: Event<Message>, choose: (limit: number) => number): void {
    if ('act' in event) this.#timers.delete(event.act);
    if ('receives' in event && this.#role.on?.[event.receives.kind] === undefined) return;
    const local = this.#core.read(JSON.parse(this.#stored));
    const steps = this.#core.steps(local, event, Object.fromEntries(this.#timers));
    if (steps.length > 0) this.#keep(steps[choose(steps.length)]!);
  }

  #keep(step: Step<unknown, Message>): void {
    this.#stored = JSON.stringify(this.#core.write(step.next));
    for (const { timer, ticks } of step.timers)
      if (ticks === null) this.#timers.delete(timer);
      else this.#timers.set(timer, ticks);
    this.#save(step);
  }
}

/**
 * Runs all processes of a protocol as services, over a queue that loses, repeats and reorders messages. They are started again if a scope
 * of the spec has that for their role. Returns their log.
 */
export function runServices(spec: Spec, events: number, options: CoreOptions = {}) {
  // The spec is of a protocol, with its types erased.
  const model = spec.model as unknown as Protocol<Record<string, unknown>, unknown>;
  const { processes, roles } = configure(spec).model as ProtocolInstance;
  const shown = (local: unknown) => ({ local });
  const log = logOf(model, spec, {
    set: { duplication: 1 },
    state: Object.fromEntries(Object.keys(roles).map((role) => [role, shown])),
    message: (message, { from, to }) => ({ ...message, from, to }),
  });
  const random = randomNumbers(1);
  const queue: Step<unknown, Message>['sent'][number][] = [];
  const lines: string[] = [];
  const save = ({ sent, lines: written }: Step<unknown, Message>) => {
    queue.push(...sent);
    lines.push(...written.map((line) => JSON.stringify(line)));
  };
  const services = processes.map((one) => {
    // Some models were checked for an idea, not for a service.
    const never = [
      ...uncheckedFaults(spec, one.roleName),
      ...(['overtaking', 'outliving'] as const),
    ];
    const own = { self: String(one.id), log, never, ...options };
    const core = coreOf(model, spec, one.roleName, own);
    return new Service(one, core, !never.includes('restart'), save);
  });
  const deliver = () => {
    const place = random(queue.length);
    const [one] = random(20) === 0 ? [queue[place]!] : queue.splice(place, 1);
    const receiver = services.find(({ name }) => name === one?.to);
    if (one && random(20) > 0) receiver?.handle({ receives: one.message, from: one.from }, random);
  };
  for (let event = 0; event < events; event++) {
    const service = services[random(services.length)]!;
    const act = service.actions[random(service.actions.length)];
    if (service.mayRestart && random(20) === 0) service.handle({ restarts: true }, random);
    else if (random(queue.length + 10) >= 10) deliver();
    else if (act !== undefined)
      service.handle({ act, input: INPUTS[`${model.name} ${act}`] }, random);
  }
  return { log, lines };
}
