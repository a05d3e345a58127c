// The oracle for disk faults. It imports nothing from the checker, and tears a step by performing its writes one by one in every order.
import {
  EMPTY,
  FIELDS,
  type Field,
  type Local,
  type Plan,
  type Reaction,
  react,
  sizeOf,
  sumOf,
} from './plan.ts';

interface Message {
  readonly kind: 'm' | 'n';
  /** Identifies its connection if that has ended, and is 0 otherwise. */
  readonly ended: number;
}

interface Process {
  local: Local;
  isUp: boolean;
  isTimerDue: boolean;
  inbox: Message[];
}

interface State {
  processes: Process[];
  budget: Record<keyof Plan['budget'], number>;
}

type Move = readonly [name: 'step' | keyof Plan['budget'], target: State];

/** Returns a copy of the state, in which `change` has modified one process or anything else. */
function changed(state: State, self: number, change: (me: Process, copy: State) => void): State {
  const processes = state.processes.map((one) => ({ ...one, inbox: [...one.inbox] }));
  const copy = { processes, budget: { ...state.budget } };
  change(processes[self]!, copy);
  return copy;
}

const isWithinBudget = ({ budget }: State): boolean => Math.min(...Object.values(budget)) >= 0;

function isWithinBounds(plan: Plan, { processes }: State): boolean {
  const { bounds } = plan;
  const sums = processes.map(({ local }) => sumOf(local));
  return (
    processes.every(({ local }) => sizeOf(plan, local) <= bounds.each) &&
    sums.reduce((a, b) => a + b) <= bounds.overall &&
    processes.flatMap(({ inbox }) => inbox).length <= bounds.inFlight
  );
}

const run = (state: State, self: number, reaction: Reaction | undefined, isLost = false): State =>
  changed(state, self, (me, { processes }) => {
    const next = reaction && react(reaction, me.local);
    if (!reaction || !next) return;
    me.local = next;
    me.isTimerDue ||= reaction.startsTimer;
    const sent = isLost ? [] : reaction.sends.map((kind) => ({ kind, ended: 0 }));
    processes[(self + 1) % processes.length]!.inbox.push(...sent);
  });

/** The inboxes that a crash of their only sender may leave: a prefix of each connection, or any subset if the network is unordered. */
function remainsOf({ isFifo, budget }: Plan, inbox: readonly Message[]): readonly Message[][] {
  const newest = Math.max(0, ...inbox.map(({ ended }) => ended));
  const isLimited = newest > 0 && Math.min(budget.crash, budget.restart) === Infinity;
  const tagged = inbox
    .filter(({ ended }) => ended !== 0 || !isLimited)
    .map(({ kind, ended }) => ({ kind, ended: isFifo ? ended || newest + 1 : 1 }));
  const subsets: Message[][] = [[]];
  for (const [index, message] of tagged.entries()) {
    const earlier = tagged.slice(0, index).filter(({ ended }) => isFifo && ended === message.ended);
    const gapless = subsets.filter((kept) => earlier.every((one) => kept.includes(one)));
    subsets.push(...gapless.map((kept) => [...kept, message]));
  }
  const keyOfKept = (kept: Message[]) =>
    String(isFifo ? kept.map(textOf) : kept.map(textOf).sort());
  return [...new Map(subsets.map((kept) => [keyOfKept(kept), kept])).values()];
}

const textOf = ({ kind, ended }: Message): string => kind + ended;

function crash(
  plan: Plan,
  state: State,
  self: number,
  fault: 'crash' | 'tornWrite' | 'diskLoss',
  disk: Pick<Process, 'local' | 'isTimerDue'>,
): readonly Move[] {
  const target = changed(state, self, (me, copy) => {
    me.local = overwrite(EMPTY, plan.durable, disk.local);
    me.isTimerDue = plan.hasDurableTimer && disk.isTimerDue;
    me.isUp = false;
    for (const used of new Set(['crash', fault] as const)) copy.budget[used]--;
    if (plan.hasConnections) me.inbox = [];
  });
  // There are at most two processes.
  const other = target.processes[1 - self];
  if (!plan.hasConnections || other === undefined) return [[fault, target]];
  return remainsOf(plan, other.isUp ? other.inbox : []).map((inbox) => [
    fault,
    changed(target, 1 - self, (process) => {
      process.inbox = inbox;
    }),
  ]);
}

const overwrite = (local: Local, fields: readonly Field[], source: Local): Local => ({
  ...local,
  ...Object.fromEntries(fields.map((field) => [field, source[field]])),
});

/** The contents of the disk after each further write, with repetitions. */
function disksOnTheWay(plan: Plan, disk: Local, goal: Local): readonly Local[] {
  const isPending = (field: Field) => disk[field] !== goal[field];
  const ordered = plan.order.filter((group) => group.some(isPending)).slice(0, 1);
  const free = plan.durable.filter(
    (field) => isPending(field) && !plan.order.flat().includes(field),
  );
  return [...ordered, ...free.map((field) => [field])]
    .map((fields) => overwrite(disk, fields, goal))
    .flatMap((next) => [next, ...disksOnTheWay(plan, next, goal)]);
}

/** A step and, unless a bound prunes it, its torn writes. @param started the state without the message or timer that causes it */
function attempts(
  plan: Plan,
  before: Process,
  started: State,
  self: number,
  reaction: Reaction,
  isLost = false,
): readonly Move[] {
  const finished = run(started, self, reaction, isLost);
  if (!isWithinBounds(plan, finished)) return [['step', finished]];
  const after = finished.processes[self]!;
  const disks = new Map(
    disksOnTheWay(plan, before.local, after.local).map((disk) => [JSON.stringify(disk), disk]),
  );
  const torn = [...disks.values()].flatMap((local) => {
    const isComplete = plan.durable.every((field) => local[field] === after.local[field]);
    if (isComplete && reaction.sends.length === 0) return [];
    return crash(plan, started, self, 'tornWrite', isComplete ? after : { ...before, local });
  });
  return [['step', finished], ...torn];
}

function movesOf(plan: Plan, state: State, self: number): readonly Move[] {
  const me = state.processes[self]!;
  const next = plan.isFifo ? me.inbox.slice(0, 1) : me.inbox;
  const messages = [...new Map(next.map((message) => [textOf(message), message])).values()];
  const without = (message: Message) =>
    changed(state, self, ({ inbox }) => inbox.splice(inbox.indexOf(message), 1));
  if (!me.isUp) {
    const up = changed(state, self, (process, copy) => {
      process.isUp = true;
      copy.budget.restart--;
      if (plan.hasConnections) process.inbox = [];
    });
    return [
      ['restart', run(up, self, plan.recover)],
      ...messages.map((message): Move => ['step', without(message)]),
    ];
  }
  const fired = changed(state, self, (process) => {
    process.isTimerDue = false;
  });
  return [
    ...(react(plan.action, me.local) ? attempts(plan, me, state, self, plan.action) : []),
    ...(me.isTimerDue ? attempts(plan, me, fired, self, plan.timer) : []),
    ...messages.flatMap((one) =>
      attempts(plan, me, without(one), self, plan.on[one.kind], one.ended !== 0),
    ),
    ...crash(plan, state, self, 'crash', me),
    ...crash(plan, state, self, 'diskLoss', { local: EMPTY, isTimerDue: false }),
  ];
}

const keyOf = ({ isFifo }: Plan, { processes, budget }: State): string =>
  JSON.stringify([
    processes.map(({ inbox, ...rest }) => {
      const ids = [...new Set([0, ...inbox.map(({ ended }) => ended)])];
      const texts = inbox.map(({ kind, ended }) => kind + ids.indexOf(ended));
      return [rest, isFifo ? texts : texts.sort()];
    }),
    budget,
  ]);

/** Returns undefined if there are too many states. */
export function naiveSearch(plan: Plan, maxStates: number) {
  const start: Process = { local: EMPTY, isUp: true, isTimerDue: false, inbox: [] };
  const initial: State = { processes: Array(plan.processes).fill(start), budget: plan.budget };
  const visited = new Map([[keyOf(plan, initial), { state: initial, depth: 0 }]]);
  const taken: Move[0][] = [];
  /** The states on which the invariants are evaluated, with the targets of pruned steps, in the order of their depths. */
  const checked = [...visited.values()];
  for (const { state, depth } of visited.values()) {
    if (visited.size > maxStates) return undefined;
    for (const [name, target] of state.processes.flatMap((_, self) => movesOf(plan, state, self))) {
      if (!isWithinBudget(target)) continue;
      checked.push({ state: target, depth: depth + 1 });
      if (!isWithinBounds(plan, target)) continue;
      taken.push(name);
      const key = keyOf(plan, target);
      if (!visited.has(key)) visited.set(key, { state: target, depth: depth + 1 });
    }
  }
  const distanceTo = (bad: Local) =>
    checked.find(({ state }) =>
      state.processes.some(({ local }) => FIELDS.every((field) => local[field] === bad[field])),
    )?.depth;
  return {
    states: visited.size,
    transitions: taken.length,
    tornWrites: taken.filter((name) => name === 'tornWrite').length,
    diskLosses: taken.filter((name) => name === 'diskLoss').length,
    // For each invariant, the length of a shortest counterexample.
    verdicts: plan.forbidden.map((bad) => distanceTo(bad) ?? 'nothing'),
  };
}
