/** The public types of `mutableRole`: its definition, the context of its handlers, and its objects as properties see them. */

import type * as immutable from 'immutable';
import type { ProcessId } from '../../values/process-id.ts';
import type { Rising } from '../../values/rising.ts';
import type { Message } from '../effects.ts';
import type { Context, Delivered, DisconnectNotice, Durable, Role } from '../role.ts';
import type { EventLoop } from './event-loop.ts';
import type { Snapshot } from './snapshot.ts';

/** The functions that the context of a mutable role adds. They act on the running step, so an object may keep them. */
export interface Commands<M extends Message, TimerName extends string> {
  /** Sends a copy of the message to a process, or to the process with this name. */
  send(to: ProcessId | string, message: M): void;
  sendAll(to: Iterable<ProcessId | string>, message: M): void;
  /** Closes the connection to a peer, which can still read what was sent before. */
  close(peer: ProcessId | string): void;
  start(timer: TimerName, ticks: number): void;
  stop(timer: TimerName): void;
  /** Returns each of the values in a step of its own. */
  choose<const Value>(values: readonly Value[]): Value;
  /** Abandons the step, with all that it has done, unless the condition is true. */
  when(condition: boolean): void;
}

/** Storage that survives a crash. It stores and returns copies. */
export interface Disk {
  /** The value of the last completed write. */
  read<Value>(key: string): Value | undefined;
  /** Completes in a later step, or is lost if the process crashes first. Only writes to the same key keep their order. */
  write(key: string, value: unknown): Promise<void>;
}

/** The members of the context that need `replay: eventLoop()`. An object may keep them, too. */
export interface AsyncCommands<M extends Message = Message> {
  /** Sends a message, and resolves with the result of the receiver's handler. If either message is lost, it never settles. */
  request<Reply>(to: ProcessId | string, message: M): Promise<Reply>;
  readonly disk: Disk;
}

export type MutableContext<
  M extends Message,
  R extends string,
  T extends string,
  Time extends Rising,
> = Context<R, T, Time> & Commands<M, T> & AsyncCommands<M>;

type CommonFields = 'initialTimers' | 'durableTimers' | 'clock' | 'alphabet';

/** A role whose functions change an ordinary object. A call that changes nothing and has no effects is not a step. */
export interface MutableRole<State, View, M extends Message, TimerName extends string, C>
  extends Pick<Role<unknown, M, string, TimerName>, CommonFields> {
  readonly initial: (context: C) => State;
  // The compiler checks this before it has inferred the type of the state.
  readonly durable?: NoInfer<object extends View ? Durable<Snapshot> : Durable<View>>;
  /**
   * With `'object'`, properties see the object itself instead of a plain copy of its fields. A function returns the data that properties,
   * diagrams and `durable` see instead of the fields. A view never merges states.
   */
  readonly view?: 'object' | ((state: State) => View);
  /** Ignores the order of insertion of Maps, Sets and fields, on which the code must then not depend. Symmetry usually needs this. */
  readonly unordered?: boolean;
  /**
   * Stores the inputs of a process instead of its object, if that cannot be copied. Its states never repeat. With `eventLoop()`, the role
   * may also use promises and timers.
   */
  readonly replay?: boolean | EventLoop;
  /** Classes and other constants that a state may refer to, if the production runtime (`holds/core`) does not find them by sampling steps. */
  readonly constants?: readonly (object | symbol)[];
  readonly on?: {
    readonly [Kind in M['kind']]?: (
      state: State,
      message: Delivered<M, Kind>,
      context: C,
    ) => unknown;
  };
  readonly onDisconnect?: (state: State, notice: DisconnectNotice, context: C) => unknown;
  readonly actions?: { readonly [name: string]: (state: State, context: C) => unknown };
  readonly timers?: { readonly [Name in TimerName]?: (state: State, context: C) => unknown };
  /** With a `view` function, the object is a new one, and `saved` is the view with its `durable` fields. */
  readonly recover?: (state: State, context: C, saved: NoInfer<View>) => unknown;
}

/** The view of a role with `replay: eventLoop()` also has the completed writes, by key. */
export type WithDisk<View, Replay> = [Replay] extends [EventLoop]
  ? View & { readonly disk: Readonly<Record<string, unknown>> }
  : View;

declare const IS_OBJECT: unique symbol;

/** The object of a role with `view: 'object'`, as properties see it. */
export type ObjectView<State> = State & { readonly [IS_OBJECT]?: true };

/** A local state as logs and services see it, which is always data. */
export type Stored<Local> = typeof IS_OBJECT extends keyof Local ? Data<Local> : Local;

type Scalar = string | number | bigint | boolean | null | undefined | ProcessId | Rising;
type Method = (...args: never[]) => unknown;

/** An object as properties and diagrams see it: its fields, with Immutable.js collections and without methods. */
export type Data<V> = V extends Scalar | { asImmutable: Method }
  ? V
  : V extends symbol
    ? string
    : V extends Date
      ? Extended<V, Date, number>
      : V extends Uint8Array
        ? { readonly hex: string }
        : V extends ReadonlyMap<infer Key, infer Item>
          ? Extended<V, Map<Key, Item>, Keyed<Key, immutable.Map<Key, Data<Item>>, [Key, Item]>>
          : V extends ReadonlySet<infer Item>
            ? Extended<V, Set<Item>, Keyed<Item, immutable.Set<Item>, Item>>
            : V extends readonly (infer Item)[]
              ? Extended<V, Item[], Items<V>, readonly Data<Item>[]>
              : Fields<V>;

type Fields<V> = {
  readonly [Name in keyof V as V[Name] extends Method ? never : Exclude<Name, symbol>]: Data<
    V[Name]
  >;
};

/** An object with more members than the built-in one is seen as its fields, with its built-in contents in `super`. */
type Extended<V, BuiltIn, Plain, Contents = Plain> = keyof V extends keyof BuiltIn | `${number}`
  ? Plain
  : Fields<Omit<V, keyof BuiltIn>> & { readonly super: Contents };

type Items<List> = { readonly [Index in keyof List]: Data<List[Index]> };
type Keyed<Key, Collection, Entry> = [Key] extends [Scalar] ? Collection : readonly Data<Entry>[];
