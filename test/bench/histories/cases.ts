import {
  additions,
  deliveries,
  type Load,
  listAppends,
  registers,
  simulate,
  type Workload,
  withRepeatedResponse,
} from '../../support/simulated-histories.ts';
import type { OBJECTS } from './objects.ts';

/** What is checked: a history of an object or of transactions, or the log of `counter-log.ts`. */
export type Subject = keyof typeof OBJECTS | 'transactions' | 'log';

export type HistoryCase = { readonly subject: Subject } & (
  | { readonly entries: () => readonly object[] }
  | { readonly logLines: number }
  /** Matches the paths of files in the folder `test_data` of Porcupine. */
  | { readonly published: RegExp }
);

const simulated = (subject: Subject, workload: () => Workload, load: Load): HistoryCase => ({
  subject,
  entries: () => simulate(workload(), load),
});

/** A case, and the same at ten times the size. */
const inTwoSizes = (name: string, size: number, create: (size: number) => HistoryCase) =>
  Object.fromEntries(
    [size, 10 * size].map((one) => [name.replace('#', one.toLocaleString('en')), create(one)]),
  );

/** The case whose time is subtracted from that of the others. */
export const START_UP = simulated('register', registers, { clients: 1, calls: 4 });

export const HISTORY_CASES: Readonly<Record<string, HistoryCase>> = {
  ...inTwoSizes('register, 20 clients, # calls', 5000, (calls) =>
    simulated('register', registers, { clients: 20, calls }),
  ),
  'register, 16 clients, 5,000 calls, a stale read': {
    subject: 'register',
    entries: () => withRepeatedResponse(simulate(registers(), { clients: 16, calls: 5000 })),
  },
  ...inTwoSizes('100 registers, 10 clients, # calls', 5000, (calls) =>
    simulated('register', () => registers({ keys: 100, values: 5 }), { clients: 10, calls }),
  ),
  'register, 5 clients, 3,000 calls, 5 % timeouts': simulated(
    'register',
    () => registers({ values: 5 }),
    { clients: 5, calls: 3000, timeouts: 5 },
  ),
  'counter, 20 clients, 3,000 calls': simulated('counter', additions, { clients: 20, calls: 3000 }),
  ...inTwoSizes('queue, 3 clients, # calls', 3000, (calls) =>
    simulated('queue', deliveries, { clients: 3, calls }),
  ),
  'queue of repeated items, 3 clients, 3,000 calls': simulated(
    'queue',
    () => deliveries({ values: 5 }),
    { clients: 3, calls: 3000 },
  ),
  "Jepsen's 102 histories of etcd": { subject: 'register', published: /^jepsen.etcd_/ },
  'appends, 50 clients: `c50-ok`': { subject: 'texts', published: /^kv.c50-ok/ },
  'appends, 50 clients: `c50-bad`': { subject: 'texts', published: /^kv.c50-bad/ },
  ...inTwoSizes('# list-append transactions', 2000, (calls) =>
    simulated('transactions', listAppends, { clients: 10, calls }),
  ),
  ...inTwoSizes('a log of # lines', 5000, (logLines) => ({ subject: 'log', logLines })),
};
