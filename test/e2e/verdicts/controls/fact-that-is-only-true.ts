// A correct coordinator. The history remembers that it has committed, as a fact that is true or absent.

import { Set } from 'immutable';
import { invariant, reachable, remember, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'commit' }, 'boss' | 'worker'>();
const boss = role({
  initial: () => 'open',
  actions: {
    commit: (at) => at === 'open' && step('committed', send('worker', { kind: 'commit' })),
  },
});
const worker = role({ initial: () => 'waiting', on: { commit: () => step('applied') } });
const base = protocol({
  name: 'one-commit',
  roles: () => ({ boss: { count: 1, role: boss }, worker: { count: 1, role: worker } }),
});
const model = remember(base, {
  facts: { committed: Set<boolean>() },
  // @ts-expect-error The compiler rejects a bare boolean, but Holds does not run it.
  by: { boss: (_, at) => ({ committed: at === 'committed' }) },
});

export const factThatIsOnlyTrue = spec(model, {
  about: 'only a commit is applied',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant(
      'applied only after a commit',
      ({ worker }, { history }) => !worker.includes('applied') || history.committed.size > 0,
    ),
    reachable('applied', ({ worker }) => worker.includes('applied')),
  ],
});
