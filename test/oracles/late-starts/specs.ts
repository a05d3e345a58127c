import { check } from '../../../checker/commands/library/check.ts';
import { FakeRedis, inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { type KeyStore, PROGRAMS, type Program } from './programs.ts';
import { DATES, READINGS } from './readings.ts';
import { LATE_STARTS, SLOW_CALLS } from './timed-programs.ts';

export const BROKEN = { ...PROGRAMS, ...LATE_STARTS, ...SLOW_CALLS, ...READINGS, ...DATES };

export interface Options {
  readonly isFixed: boolean;
  readonly set?: Readonly<Record<string, number>>;
  readonly faults?: Readonly<Record<string, number>>;
  /** Whether the fakes are live, and not snapshotted. */
  readonly isLive?: boolean;
  /** A real Redis in place of `FakeRedis`, with a client for each task. */
  readonly real?: { readonly server: object; readonly clients: readonly object[] };
}

type World = Readonly<Record<string, object>>;
type Statuses = Readonly<Record<string, { readonly at?: string; readonly result?: unknown }>>;

const unscaled = (duration: number) => duration;

function tasksOf(program: Program, { isFixed, real }: Options) {
  if (program.server)
    return { server: (world: World) => program.server?.(world, isFixed, unscaled) };
  const entries = Object.entries(program.tasks ?? {}).map(([name, task], index) => [
    name,
    (world: World) =>
      task(
        { ...world, redis: (real?.clients[index] ?? world['redis']) as KeyStore },
        isFixed,
        unscaled,
      ),
  ]);
  return Object.fromEntries(entries);
}

/** The spec with the invariant of a program. */
export function specOfProgram(program: Program, options: Options) {
  const { isLive, real, isFixed } = options;
  const { longestCall } = program;
  const faults = {
    ...(isFixed && longestCall !== undefined && { longestCall }),
    ...options.faults,
  };
  const redis = () => real?.server ?? new FakeRedis();
  const world = () => ({ ...program.world(), ...(program.usesRedis && { redis: redis() }) });
  const definition = { name: 'program', tasks: tasksOf(program, options) };
  const model =
    isLive || real
      ? inEveryOrder({ ...definition, world })
      : inEveryOrder({ ...definition, world: world() });
  const isOk = (state: World) => {
    const statuses = (program.server ? state['server'] : state) as Statuses;
    const done = Object.entries(statuses).filter(([, status]) => status?.at === 'done');
    const results = Object.fromEntries(done.map(([name, { result }]) => [name, result]));
    return program.isOk(state, results, program.server && statuses['shown']);
  };
  const properties = [invariant(program.about, (state) => isOk(state as World))];
  return spec(model as never, { about: program.about, properties, faults } as never);
}

export const checkProgram = (program: Program, options: Options) =>
  check(specOfProgram(program, options), { set: options.set ?? {} });
