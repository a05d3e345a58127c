/**
 * Creates the clients through which tasks call snapshotted fakes. A client turns each method call into a request for the scheduler, and
 * hides the fake's fields.
 */

import type { ReplacedImports } from '../modules/replace-imports.ts';
import { abortSearch } from '../runtime/runtime.ts';
import { IMPLICIT_MEMBERS } from '../tasks/client-findings.ts';
import { driverOf, type SendRequest } from '../tasks/driver.ts';
import { memberAt, prototypeChain } from '../tasks/values/members.ts';
import type { Fake } from './fakes/fake.ts';
import { withGenerators } from './fakes/generators.ts';
import type { CallFake, Connect } from './replay/process-replay.ts';

/** Gives a process a client for each fake, both as an argument and in place of the objects that it imports. */
export const connectTo =
  (fakes: ReadonlyMap<string, Fake>, replaced: ReplacedImports): Connect =>
  (callFake) => {
    const clients = Object.fromEntries(
      Array.from(fakes, ([name, fake]) => {
        const isReplacing = [...replaced.values()].some(([fakeName]) => fakeName === name);
        return [name, connectedClient(fake, withGenerators(fake, callFake), isReplacing)];
      }),
    );

    return {
      clients,
      classesOf: (fakeName) => fakes.get(fakeName)?.classes,
      fakeOf: (fakeName) => fakes.get(fakeName)?.instance,
      sharesResult: (fakeName, method) => fakes.get(fakeName)?.sharesResult(method) === true,
      replacements: new Map(
        Array.from(replaced, ([object, path]) => [object, memberAt(clients, path)]),
      ),
    };
  };

/** Describes a fake, which may be nested in another, for error messages. */
interface ClientInfo {
  readonly label: string;
  /** Receives the name of a member that a task reads and the fake lacks. */
  readonly onMissing: (member: string) => undefined;
}

function connectedClient(fake: Fake, callFake: CallFake, isReplacing: boolean): object {
  const { name, instance, methods, nestedFakes, missingMembers } = fake;
  // A replaced object, or the library that a built-in fake imitates, has the member. In other fakes it may be an optional one.
  const infoOf = (label: string, object: object): ClientInfo => ({
    label,
    onMissing: (member) =>
      isReplacing || driverOf(instance) || driverOf(object)
        ? abortSearch(
            `${label}.${member} is not implemented by the fake. Add a method ${member} to its class, or to a subclass. If the code only reads it, add a getter: get ${member}() { return undefined; }`,
          )
        : void missingMembers.add(`${label}.${member}`),
  });
  const connect = (object: object, send: SendRequest): SendRequest =>
    driverOf(object)?.connect({ fake: object, send, clientWith }) ?? send;
  function clientWith(send: SendRequest): object {
    const nestedClients = Object.entries(nestedFakes).map(([field, names]) => {
      const object: object = Reflect.get(instance, field);
      const sendToNested = connect(object, (method, args) => send(`${field}.${method}`, args));
      return [field, clientOf(object, infoOf(`${name}.${field}`, object), names, sendToNested)];
    });
    const nested = Object.fromEntries(nestedClients);
    return clientOf(instance, infoOf(name, instance), methods, send, nested);
  }
  return clientWith(connect(instance, (method, args) => callFake(name, method, args)));
}

/**
 * The object through which a task calls a fake. Getters and methods that take a callback run as part of the task, with the client as `this`,
 * so each call that they make is a step.
 */
function clientOf(
  fake: object,
  info: ClientInfo,
  methods: readonly string[],
  send: SendRequest,
  nestedFakes: object = {},
): object {
  const members = methods.map((method) => [
    method,
    (...args: readonly unknown[]) =>
      args.some((arg) => typeof arg === 'function') && !driverOf(fake)?.takesCallback?.(method)
        ? Reflect.apply(Reflect.get(fake, method), client, args)
        : send(method, args),
  ]);
  const client = hideFields(fake, info, { ...Object.fromEntries(members), ...nestedFakes });
  return client;
}

/** Adds the fake's getters to the members, and keeps tasks from its fields. */
function hideFields(fake: object, { label, onMissing }: ClientInfo, members: object): object {
  const rejectField = (name: string | symbol): never =>
    abortSearch(
      `${label}.${String(name)} is a field of the fake, so only the fake's ordinary methods can access it. A getter, or a method that takes a callback, runs as part of the calling task and must call another method instead. If the field is a constant, make it a getter. A fake cannot store a listener, so for a subscription let the task loop over a blocking method.`,
    );
  return new Proxy(members, {
    get: (target, name, client) => {
      if (typeof name === 'symbol' || name in target || IMPLICIT_MEMBERS.includes(name))
        return Reflect.get(target, name);
      if (isGetter(fake, name)) return Reflect.get(fake, name, client);
      return Object.hasOwn(fake, name) ? rejectField(name) : onMissing(name);
    },
    set: (_, name) => rejectField(name),
  });
}

function isGetter(object: object, name: string): boolean {
  for (const owner of prototypeChain(object)) {
    const descriptor = Reflect.getOwnPropertyDescriptor(owner, name);
    if (descriptor !== undefined) return descriptor.get !== undefined;
  }
  return false;
}
