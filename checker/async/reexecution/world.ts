/**
 * Calls the user's `world` function for each execution, validates the servers and live fakes that it returns, and routes `fetch` to them.
 */

import { describeValue, ModelError, thrownMessage } from '../../language/errors.ts';
import { isObject } from '../../language/validators.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import { isLocalServer } from '../servers/local-servers.ts';
import { isServer, type Server } from '../servers/server.ts';
import { driverOf } from '../tasks/driver.ts';
import type { LiveProgram, WorldMembers } from './program.ts';
import { serialiseLiveValue } from './serialise.ts';

/** The members of a world, by kind. */
interface MembersByKind {
  readonly servers: Readonly<Record<string, Server>>;
  readonly fakes: WorldMembers;
}

/** @throws ModelError if the function throws, or does not return servers and fakes */
export function createWorld({ world, tasks }: LiveProgram): MembersByKind {
  const members = callWorld(world);
  if (!isObject(members) || Array.isArray(members) || members instanceof Promise)
    throw new ModelError(
      `world returned ${describeValue(members)}. Return the servers and fakes by name, as in world: () => ({ store: new FakeStore() }), and do async setup before the check.`,
    );
  const servers: Record<string, Server> = {};
  const fakes: Record<string, object> = {};
  for (const [name, member] of Object.entries(members)) {
    if (tasks.has(name))
      throw new ModelError(
        `"${name}" names both a member of the world and a task. Properties refer to both by name, so rename one of them.`,
      );
    if (isServer(member)) servers[name] = member;
    else fakes[name] = asFake(name, member);
  }
  return { servers, fakes };
}

function callWorld(world: LiveProgram['world']): unknown {
  try {
    return world();
  } catch (error) {
    throw new ModelError(`world failed: ${thrownMessage(error)}`, { cause: error });
  }
}

function asFake(name: string, member: unknown): object {
  if (!isObject(member) && typeof member !== 'function')
    throw new ModelError(
      `world.${name} is ${describeValue(member)}. It must be a server, an object with methods, or a function.`,
    );
  if (driverOf(member) !== undefined)
    throw new ModelError(
      `world.${name} is a built-in fake, which works only with snapshots. Write world: { … } with fakes alone, or use postgres(url) or redis(url) instead.`,
    );
  return member;
}

/** Returns a function that rejects a later world if it has the same fake as this one, with other data. */
export function reuseDetector(first: WorldMembers): (nextWorld: WorldMembers) => void {
  const dataOf = (fake: object) => stringifyJson(serialiseLiveValue(fake));
  const initial = new Map(Object.values(first).map((fake) => [fake, dataOf(fake)]));
  return (nextWorld) => {
    for (const [name, fake] of Object.entries(nextWorld))
      if (initial.has(fake) && initial.get(fake) !== dataOf(fake))
        throw new ModelError(
          `world.${name} still has the data of an earlier execution. Create it inside the function, as in world: () => ({ ${name}: new Fake() }).`,
        );
  };
}

/** The fake that handles a `fetch`: one with a `fetch` method, and with the `origin` of the URL or without any. */
export function responderTo(
  url: string,
  fakes: WorldMembers,
): readonly [string, object] | undefined {
  const responders = Object.entries(fakes).filter(
    ([, fake]) => typeof Reflect.get(fake, 'fetch') === 'function',
  );
  const withOrigin = (origin: string | undefined) =>
    responders.find(([, fake]) => originOf(fake) === origin);
  return withOrigin(new URL(url).origin) ?? withOrigin(undefined);
}

function originOf(fake: object | undefined): string | undefined {
  const origin: string | undefined = Object(fake).origin;
  return origin !== undefined && URL.canParse(origin) ? new URL(origin).origin : origin;
}

/** A server of this process gets a `fetch` unless a fake names its origin. */
export const isForLocalServer = (url: string, fakes: WorldMembers): boolean =>
  isLocalServer(url) && originOf(responderTo(url, fakes)?.[1]) === undefined;
