/** Describes each fault of a protocol once: its wording, when it applies and what supports it. `search/semantics/` has its transitions. */

import { hasDisk, hasDurableState } from '../model/disk.ts';
import { definitionOf } from '../model/mutable/pure-role.ts';
import type { Role } from '../model/role.ts';
import type { FaultsSoFar } from '../model/subject.ts';

export type ProtocolFault = keyof FaultsSoFar;

/** The fields of a spec that restrict a fault to some roles. */
export const ROLE_FIELDS = ['crashing', 'pausing', 'jumping', 'partitioning', 'lying'] as const;

/** The facts about a configuration that decide whether a fault applies. */
export interface FaultContext {
  /** The processes that the spec exposes to the fault. */
  readonly exposed: readonly { readonly role: Role<unknown>; readonly roleName: string }[];
  readonly processCount: number;
  readonly synchronous: boolean;
  readonly rising: boolean;
  /** The result of `whyNoConnections`. */
  readonly connectionObstacle: string | false;
}

/** Completes "…, because" with a reason and its remedy, or returns false if there is no obstacle. */
type Obstacle = (context: FaultContext) => string | false;

interface FaultDescription {
  readonly nouns: readonly [singular: string, plural: string];
  /** The field that restricts it to some roles. */
  readonly roles?: (typeof ROLE_FIELDS)[number];
  /** A spec's own definitions that may take its name. A bound counts as a parameter. Without this field, the name is reserved. */
  readonly shadowedBy?: readonly ('parameter' | 'rule')[];
  /** The fault whose budget it uses besides its own. */
  readonly countsAs?: ProtocolFault;
  /** The other budgets without which it cannot happen. */
  readonly needs?: readonly ProtocolFault[];
  /** The fault without which no process sees its damage. */
  readonly revealedBy?: ProtocolFault;
  /** Whether `network: 'any'` applies its budget, includes its effects without a budget, or rejects it. */
  readonly inAnyNetwork: 'budgeted' | 'included' | 'rejected';
  /** Whether an asymmetric model with this fault is searched without reduction instead of being rejected. */
  readonly allowsAsymmetry?: true;
  /** Its position among the faults that a pass suggests. Most systems are meant to tolerate the first ones. Default: next to last. */
  readonly priority?: number;
  /** Why it can never happen. */
  readonly whyImpossible: Obstacle;
  /** Why a search with a budget for it must be rejected. */
  readonly whyUnsupported?: Obstacle;
}

const unlessSomeRole =
  (test: (role: Role<unknown>) => boolean, reason: string): Obstacle =>
  ({ exposed }) =>
    !exposed.some(({ role }) => test(role)) && reason;

const NO_DISK =
  "no role that may crash has durable state. If the real process stores a field, declare it in the role, as in durable: ['log']";

const OF_MESSAGE = {
  inAnyNetwork: 'budgeted',
  whyImpossible: unlessSomeRole(
    ({ on = {} }) => Object.keys(on).length > 0,
    'no role receives messages',
  ),
} satisfies Partial<FaultDescription>;

const OF_PROCESS = {
  roles: 'crashing',
  inAnyNetwork: 'budgeted',
  whyImpossible: ({ exposed }) =>
    exposed.length === 0 && 'no process may crash. Add a role to crashing',
} satisfies Partial<FaultDescription>;

const OF_DISK = {
  roles: 'crashing',
  shadowedBy: ['parameter'],
  countsAs: 'crash',
  needs: ['crash'],
  revealedBy: 'restart',
  inAnyNetwork: 'budgeted',
} satisfies Partial<FaultDescription>;

/** The faults, in the order in which reports list them. */
export const FAULT_TABLE: Readonly<Record<ProtocolFault, FaultDescription>> = {
  loss: { ...OF_MESSAGE, nouns: ['lost message', 'lost messages'], priority: 4 },
  duplication: {
    ...OF_MESSAGE,
    nouns: ['duplicate delivery', 'duplicate deliveries'],
    priority: 5,
  },
  crash: { ...OF_PROCESS, nouns: ['crash', 'crashes'], priority: 1 },
  restart: { ...OF_PROCESS, nouns: ['restart', 'restarts'], needs: ['crash'], priority: 2 },
  partition: {
    nouns: ['partition', 'partitions'],
    roles: 'partitioning',
    inAnyNetwork: 'included',
    allowsAsymmetry: true,
    whyImpossible: ({ exposed, processCount }) =>
      (processCount < 2 || exposed.length === 0) &&
      'no process can be cut off from another. Add a process, or a role to partitioning',
  },
  pause: {
    nouns: ['pause', 'pauses'],
    roles: 'pausing',
    inAnyNetwork: 'included',
    allowsAsymmetry: true,
    whyImpossible: ({ exposed }) =>
      exposed.length === 0 && 'no process may be paused. Add a role to pausing',
  },
  jump: {
    nouns: ['forward jump of timers', 'forward jumps of timers'],
    roles: 'jumping',
    inAnyNetwork: 'included',
    allowsAsymmetry: true,
    whyImpossible: unlessSomeRole(
      ({ timers = {} }) => Object.keys(timers).length > 0,
      'it makes timers fire early, and no role whose clock may jump has timers',
    ),
  },
  late: {
    nouns: ['tick of message delay', 'ticks of message delay'],
    inAnyNetwork: 'included',
    whyImpossible: ({ synchronous }) =>
      !synchronous &&
      'messages can already take any time. It applies only with synchronous=true, which allows fewer delays',
  },
  byzantine: {
    nouns: ['Byzantine process', 'Byzantine processes'],
    roles: 'lying',
    inAnyNetwork: 'rejected',
    allowsAsymmetry: true,
    whyImpossible: unlessSomeRole(
      ({ alphabet }) => alphabet !== undefined,
      'no role that may lie declares an "alphabet" of the messages it can forge',
    ),
  },
  tornWrite: {
    ...OF_DISK,
    nouns: ['torn write', 'torn writes'],
    // A model with a single durable field often has no step to tear.
    priority: Infinity,
    whyImpossible: unlessSomeRole(hasDurableState, NO_DISK),
    whyUnsupported: ({ exposed }) => {
      const whole = exposed.find(({ role }) => definitionOf(role)?.durable === 'everything');
      return (
        whole !== undefined &&
        `the mutable role ${whole.roleName} has durable: 'everything', which stores its object as a whole. List its durable fields instead`
      );
    },
  },
  diskLoss: {
    ...OF_DISK,
    nouns: ['lost disk', 'lost disks'],
    whyImpossible: unlessSomeRole(hasDisk, NO_DISK),
    whyUnsupported: ({ rising }) =>
      rising &&
      'it resets rising numbers, of which states keep only the distances. Set rising=false',
  },
  disconnect: {
    nouns: ['broken connection', 'broken connections'],
    shadowedBy: ['parameter', 'rule'],
    inAnyNetwork: 'rejected',
    priority: 0,
    whyImpossible: ({ processCount }) => processCount < 2 && 'a connection needs two processes',
    whyUnsupported: ({ connectionObstacle }) => connectionObstacle,
  },
  overtake: {
    nouns: ['overtaken connection', 'overtaken connections'],
    shadowedBy: ['parameter', 'rule'],
    inAnyNetwork: 'rejected',
    priority: 0,
    whyImpossible: ({ processCount }) => processCount < 2 && 'a connection needs two processes',
    whyUnsupported: ({ connectionObstacle }) => connectionObstacle,
  },
};
