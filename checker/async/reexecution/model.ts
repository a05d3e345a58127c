/** Declares the bounds and capabilities of a model that uses real servers or live fakes, and loads its executor on demand. */

import { ModelError } from '../../language/errors.ts';
import { FORMER_NAMES } from '../../language/former-names.ts';
import type { Capabilities } from '../../language/model/capabilities.ts';
import type { SystemInstance } from '../../language/model/instance.ts';
import type { BuiltInBound } from '../../language/model/model.ts';
import type { Executor } from '../../search/executor.ts';
import { isServer } from '../servers/server.ts';
import type { LiveProgram, WorldMembers } from './program.ts';

/** Searches cannot run in parallel, because they would share a database. Most branches of an application are not meant to run. */
export const LIVE_CAPABILITIES: Capabilities = {
  features: ['schedules', 'atEnd'],
  reason:
    'uses real servers or live fakes. Its code is re-executed in this process for each schedule, and no states are stored.',
};

/** The executor applies these bounds itself, so their measure is constant. */
export const LIVE_BOUNDS = {
  [FORMER_NAMES.preemptions]: {
    limit: 2,
    compute: () => 0,
    describe: (limit) =>
      `every interleaving with up to ${limit} ${limit === 1 ? 'preemption' : 'preemptions'}`,
  },
  [FORMER_NAMES.maxSteps]: {
    limit: 200,
    compute: () => 0,
    describe: (limit) => `the first ${limit} steps of each task`,
  },
} satisfies Record<string, BuiltInBound>;

/**
 * Whether a world that is not a function has real servers.
 * @throws ModelError if a fake beside them would keep its state from one execution to the next
 */
export function consistsOfServers(name: string, world: WorldMembers): boolean {
  if (!Object.values(world).some(isServer)) return false;
  const [fake] = Object.entries(world).find(([, member]) => !isServer(member)) ?? [];
  if (fake === undefined) return true;
  throw new ModelError(
    `${name}: beside a real server, the fake ${fake} must be created anew for each execution. Write world: () => ({ … }).`,
  );
}

/** Models that are not re-executed need not load the executor. */
const lazyExecutor = (program: LiveProgram): Executor => ({
  search: async (...args) => (await import('./executor.ts')).reexecutorOf(program).search(...args),
});

/** A model without states or actions of its own. */
export const reexecutedInstance = (name: string, program: LiveProgram): SystemInstance => ({
  kind: 'system',
  name,
  isAsync: true,
  executor: lazyExecutor(program),
  initial: [],
  actions: [],
  symmetricValues: [],
  roles: {},
  processes: [],
  history: undefined,
});
