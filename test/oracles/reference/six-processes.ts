/**
 * Models with six symmetric processes, of which up to three hold the tickets 1, 2 and 3. A planted asymmetry shows only if named processes
 * hold these tickets, which is true of one image in 120, so a sample of the permutations mostly misses it.
 */

import fc from 'fast-check';
import { List, Map } from 'immutable';
import {
  atMostOverall,
  behaviour,
  eachPair,
  forEach,
  invariant,
  observe,
  type ProcessId,
  processes,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../checker/index.ts';

const WORKERS = processes('worker', 6);

export const MACHINE_SITES = [
  'action',
  'argument',
  'result',
  'invariant',
  'step',
  'bound',
] as const;
export const PROTOCOL_SITES = ['handler', 'invariant', 'pair', 'history'] as const;

export interface Twist<Site> {
  /** The function that is asymmetric, if any. */
  readonly site: Site | 'none';
  /** The indices of the processes that must hold the first tickets. */
  readonly named: readonly number[];
  /** The number of tickets. If there are fewer than named processes, the asymmetry never shows. */
  readonly tickets: number;
}

/** A twist that shows, and the same with too few tickets to show. */
export const twists = <Site>(site: Site): fc.Arbitrary<readonly Twist<Site>[]> =>
  fc
    .shuffledSubarray([...WORKERS.keys()], { minLength: 3, maxLength: 3 })
    .map((named) => [3, 2].map((tickets) => ({ site, named, tickets })));

const areNamed = ({ named }: Twist<unknown>, ticketOf: (id: ProcessId) => number | undefined) =>
  named.every((index, at) => ticketOf(WORKERS[index]!) === at + 1);

interface Office {
  readonly ticket: Map<ProcessId, number>;
  readonly isLate: boolean;
  readonly winner: ProcessId | null;
  readonly isLost: boolean;
}

/** @param clocks the number of values of a counter that multiplies the states */
export function machineOf(twist: Twist<(typeof MACHINE_SITES)[number]>, clocks = 1): Spec {
  const issued = ({ ticket }: Office) => ticket.count((number) => number > 0);
  // Only the special image reads `isLate`, so the walk must notice that a test depends on more than its samples have read.
  const shows = (site: typeof twist.site, state: Office) =>
    site === twist.site && areNamed(twist, (id) => state.ticket.get(id)) && state.isLate;
  const ticket = Map(WORKERS.map((id): [ProcessId, number] => [id, 0]));
  const model = system({
    name: 'office',
    define: () =>
      behaviour<Office & { readonly clock: number }>(
        { ticket, isLate: false, winner: null, isLost: false, clock: 0 },
        {
          take: forEach(
            WORKERS,
            (state, id) =>
              state.ticket.get(id) === 0 &&
              issued(state) < twist.tickets && { ticket: state.ticket.set(id, issued(state) + 1) },
          ),
          close: (state) => issued(state) === twist.tickets && { isLate: true },
          audit: (state) => shows('action', state) && { isLost: true },
          complain: forEach(
            WORKERS,
            (state, id) => id === WORKERS[4] && shows('argument', state) && { isLost: true },
          ),
          draw: (state) =>
            twist.site === 'result' &&
            issued(state) === twist.tickets &&
            state.winner === null &&
            WORKERS.filter((id) => shows('result', state) || state.ticket.get(id) === 0).map(
              (winner) => ({ winner }),
            ),
          tick: ({ clock }) => clock + 1 < clocks && { clock: clock + 1 },
        },
        { symmetric: [WORKERS] },
      ),
  });
  return spec(model, {
    about: 'workers take tickets',
    bounds: { odd: atMostOverall(0, (state) => Number(shows('bound', state))) },
    properties: [
      invariant('nothing is lost', (state) => !shows('invariant', state) && !state.isLost),
      stepInvariant('no step is odd', (_, after) => !shows('step', after)),
    ],
  });
}

type Message = { readonly kind: 'ticket'; readonly line: List<ProcessId> };
const { role, protocol, step, send } = vocabulary<Message, 'worker' | 'office'>();

/** A worker that the asymmetry has reached has this ticket. */
const LOST = -1;

export function protocolOf(twist: Twist<(typeof PROTOCOL_SITES)[number]>): Spec {
  const shows = (site: typeof twist.site, line: List<ProcessId>) =>
    site === twist.site && areNamed(twist, (id) => line.indexOf(id) + 1);
  const office = role<List<ProcessId>>({
    initial: () => List(),
    actions: {
      issue: (line, { all }) =>
        line.size < twist.tickets &&
        all('worker')
          .filter((id) => !line.includes(id))
          .map((id) => step(line.push(id), send(id, { kind: 'ticket', line: line.push(id) }))),
    },
  });
  const worker = role<number>({
    initial: () => 0,
    on: { ticket: (_, { line }) => step(shows('handler', line) ? LOST : line.size) },
  });
  const model = protocol({
    name: 'office',
    roles: () => ({
      office: { count: 1, role: office },
      worker: { count: 6, role: worker, symmetric: true },
    }),
  });
  const observed = observe(model, {
    initial: () => false,
    note: { office: (_, line) => line },
    record: (isLost: boolean, line: List<ProcessId>) => isLost || shows('history', line),
  });
  const [first, second] = twist.named.map((index) => WORKERS[index]);
  return spec(observed, {
    about: 'workers get tickets',
    properties: [
      invariant('nothing is lost', ({ worker }, { history }) => !history && !worker.includes(LOST)),
      invariant(
        'the tickets are ordinary',
        ({ worker }) => twist.site !== 'invariant' || !areNamed(twist, (id) => worker.get(id)),
      ),
      invariant(
        'no pair is special',
        eachPair('worker', (one, other, ids) => {
          const isNamed = ids.first === first && ids.second === second;
          return !(twist.site === 'pair' && one === 1 && other === 2 && isNamed);
        }),
      ),
    ],
  });
}
