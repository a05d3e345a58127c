// A breadth-first search of a plan on a network with explicit sockets. It imports nothing from the checker.
import {
  currentOf,
  drop,
  endOf,
  isLate,
  isOvertaken,
  Network,
  type Packet,
  peerOf,
  socketsOf,
  unions,
  type Wire,
} from './network.ts';
import type { Effect, Fault, Plan } from './plan.ts';

interface World extends Wire {
  /** The local state of each host. */
  readonly values: number[];
  readonly left: Record<Fault, number>;
}

/** Something that happens in a transition. `closed` and `reconnected` are notices, and `close` is the effect. */
export type Tag =
  | Fault
  | 'closed'
  | 'reconnected'
  | 'close'
  | 'late read'
  | 'overtaken read'
  | 'close after a late read';

interface Move {
  readonly tags: readonly Tag[];
  readonly world: World;
}

/** An event at a host. `begin` consumes it in a copy of the world, before the effect of its handler, and returns the message, if any. */
interface HostEvent {
  readonly tags: readonly Tag[];
  readonly effect: Effect | undefined;
  readonly back?: number;
  readonly begin: (world: World) => Packet | undefined;
}

/** Changes a copy of the world, given the copies of some of its parts. */
function changed<Parts>(before: World, parts: Parts, change: (world: World, parts: Parts) => void) {
  const [world, copies] = structuredClone([before, parts] as const);
  change(world, copies);
  return world;
}

function fault<Parts>(
  before: World,
  budgets: readonly Fault[],
  parts: Parts,
  change: (world: World, parts: Parts) => void,
): Move[] {
  if (budgets.some((name) => before.left[name] === 0)) return [];
  const world = changed(before, parts, change);
  for (const name of budgets) world.left[name]--;
  return [{ tags: budgets, world }];
}

/** Host 0 has role b. */
const roleName = (self: number) => (self === 0 ? 'b' : 'a');

class Simulator {
  readonly #plan: Plan;
  readonly #ids: readonly number[];
  readonly #network: Network;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.#ids = [...Array(plan.countOfA + 1).keys()];
    this.#network = new Network(plan, (host) => this.#role(host).onDisconnect !== undefined);
  }

  initial(): World {
    const values = this.#ids.map(() => 0);
    const world = { values, sockets: [], packets: [], down: [], left: { ...this.#plan.budget } };
    for (const self of this.#ids) this.#apply(world, self, this.#role(self).first);
    return world;
  }

  keyOf(world: World): string {
    const hosts = this.#ids.map((self) => [
      world.down.includes(self),
      this.#ids.map((peer) => this.#network.describe(world, self, peer)),
    ]);
    return JSON.stringify([world.values, hosts, world.left]);
  }

  /** Includes those that the bound prunes. */
  moves(before: World): Move[] {
    const ofHosts = this.#ids.flatMap((self) => [
      ...this.#ids.flatMap((peer) => this.#channelFaults(before, self, peer)),
      ...(before.down.includes(self) ? this.#whileDown(before, self) : this.#whileUp(before, self)),
    ]);
    return [...this.#breaks(before), ...ofHosts];
  }

  fits(world: World): boolean {
    return this.#plan.isMerged || world.packets.length <= this.#plan.inFlight;
  }

  #role(self: number) {
    return this.#plan.roles[roleName(self)];
  }

  #breaks(before: World): Move[] {
    const network = this.#network;
    return before.sockets
      .filter((socket) => network.isBreakable(before, socket))
      .flatMap((socket) =>
        unions(socket.ends.map(({ host }) => network.possibleLosses(before, socket, host))).flatMap(
          (lost) =>
            fault(before, ['disconnect'], { socket, lost }, (world, { socket, lost }) => {
              drop(world, lost);
              network.end(socket);
            }),
        ),
      );
  }

  #channelFaults(before: World, self: number, peer: number): Move[] {
    const losses = this.#network
      .distinct(before, peer, self)
      .flatMap((packet) => fault(before, ['loss'], [packet], drop));
    const slow = this.#network.overtakable(before, self, peer);
    if (slow === undefined) return losses;
    const overtakes = fault(before, ['overtake'], endOf(slow, self), (_, end) => {
      end.isOvertaken = true;
    });
    return [...losses, ...overtakes];
  }

  #crashes(before: World, budgets: readonly Fault[], self: number, value: number): Move[] {
    const losses = socketsOf(before, self).map((socket) =>
      this.#network.possibleLosses(before, socket, peerOf(socket, self)),
    );
    return unions(losses).flatMap((lost) =>
      fault(before, budgets, lost, (world, lost) => {
        drop(world, lost);
        this.#network.crash(world, self);
        world.values[self] = value;
      }),
    );
  }

  #whileDown(before: World, self: number): Move[] {
    const discards = this.#ids
      .flatMap((peer) => this.#network.readable(before, self, peer))
      .map((packet) => ({ tags: [], world: changed(before, [packet], drop) }));
    const restarts = fault(before, ['restart'], undefined, (world) => {
      this.#network.restart(world, self);
      this.#apply(world, self, this.#role(self).recover[world.values[self]!]);
    });
    return [...discards, ...restarts];
  }

  #whileUp(before: World, self: number): Move[] {
    const value = before.values[self]!;
    const { act, isDurable } = this.#role(self);
    const mayCrash = this.#plan.crashing === roleName(self);
    const events = [...this.#arrivals(before, self), ...this.#notices(before, self)];
    if (act[value]) events.push({ tags: [], effect: act[value], begin: () => undefined });
    const moves = events.flatMap(({ tags, effect, back, begin }): Move[] => {
      const world = structuredClone(before);
      const closes = this.#apply(world, self, effect, back, begin(world));
      const done = { tags: [...tags, ...closes], world };
      const writesAndSends =
        isDurable &&
        effect &&
        effect.next !== value &&
        this.#outputsOf(self, effect, back).some(({ kind }) => kind !== 'close');
      if (!(mayCrash && writesAndSends && this.fits(world))) return [done];
      const begun = changed(before, undefined, begin);
      return [done, ...this.#crashes(begun, ['tornWrite', 'crash'], self, effect.next)];
    });
    if (!mayCrash) return moves;
    return [...moves, ...this.#crashes(before, ['crash'], self, isDurable ? value : 0)];
  }

  #arrivals(before: World, self: number): HostEvent[] {
    return this.#ids
      .flatMap((peer) => this.#network.readable(before, self, peer))
      .map((packet) => ({
        tags: isLate(packet) ? [isOvertaken(packet) ? 'overtaken read' : 'late read'] : [],
        effect: this.#role(self).on[packet.kind][before.values[self]!],
        back: packet.from,
        begin: (world) => {
          const copy = world.packets[before.packets.indexOf(packet)]!;
          this.#network.read(world, copy);
          return copy;
        },
      }));
  }

  #notices(before: World, self: number): HostEvent[] {
    const { onDisconnect } = this.#role(self);
    if (onDisconnect === undefined) return [];
    return this.#ids
      .filter((peer) => peer !== self)
      .flatMap((peer) =>
        this.#network.dueNotices(before, self, peer).map((socket): HostEvent => {
          const current = currentOf(before, self, peer);
          const name = current === undefined || current === socket ? 'closed' : 'reconnected';
          const begin = (world: World) =>
            void this.#network.notify(world, self, world.sockets[before.sockets.indexOf(socket)]!);
          return {
            tags: [name],
            effect: onDisconnect[name][before.values[self]!],
            back: peer,
            begin,
          };
        }),
      );
  }

  #outputsOf(self: number, { outputs }: Effect, back?: number) {
    const across = this.#ids.filter((id) => roleName(id) !== roleName(self));
    const peers = this.#ids.filter((id) => id !== self && !across.includes(id));
    const targets = { across, peers, self: [self], back: back === undefined ? across : [back] };
    return outputs
      .flatMap(([target, kind]) => targets[target].map((to) => ({ to, kind })))
      .filter(({ to, kind }) => kind !== 'close' || to !== self);
  }

  /** Returns a tag for each socket that the effect closes. */
  #apply(world: World, self: number, effect?: Effect, back?: number, received?: Packet): Tag[] {
    if (effect === undefined) return [];
    world.values[self] = effect.next;
    const tags: Tag[] = [];
    let request = received && isLate(received) ? received : undefined;
    for (const { to, kind } of this.#outputsOf(self, effect, back)) {
      if (kind !== 'close') this.#network.send(world, self, to, kind, request);
      else if (request?.socket && request.from === to) {
        this.#network.close(world, self, request.socket);
        tags.push('close after a late read');
        request = undefined;
      } else {
        const socket = currentOf(world, self, to);
        if (socket === undefined) continue;
        this.#network.close(world, self, socket);
        tags.push('close');
      }
    }
    return tags;
  }
}

export interface NaiveResult {
  readonly states: number;
  /** The tags of each transition. */
  readonly transitions: readonly (readonly Tag[])[];
  /** The fewest steps to each `VALUE_OF_AN_A VALUE_OF_B DOES_B_AWAIT_A_NOTICE`, of which the bound may prune the last. */
  readonly depths: ReadonlyMap<string, number>;
}

/** Returns undefined if there are more than `maxStates` states. */
export function naiveSearch(plan: Plan, maxStates: number): NaiveResult | undefined {
  const simulator = new Simulator(plan);
  const initial = simulator.initial();
  const found = new Map([[simulator.keyOf(initial), { world: initial, depth: 0 }]]);
  const transitions: (readonly Tag[])[] = [];
  const depths = new Map<string, number>();
  const see = (world: World, depth: number) => {
    const [ofB, ...others] = world.values;
    const awaits = socketsOf(world, 0).some((socket) => endOf(socket, 0).awaitsNotice);
    for (const ofA of others) {
      const seen = `${ofA} ${ofB} ${awaits}`;
      depths.set(seen, depths.get(seen) ?? depth);
    }
  };
  see(initial, 0);
  for (const { world, depth } of found.values()) {
    if (found.size > maxStates) return undefined;
    for (const { tags, world: next } of simulator.moves(world)) {
      see(next, depth + 1);
      if (!simulator.fits(next)) continue;
      transitions.push(tags);
      const key = simulator.keyOf(next);
      if (!found.has(key)) found.set(key, { world: next, depth: depth + 1 });
    }
  }
  return { states: found.size, transitions, depths };
}
