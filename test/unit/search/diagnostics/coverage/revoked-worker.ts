// Only the variant reaches 'draining', only the second spec reaches 'recovering', and nothing reaches 'misspelt'.

import { each, invariant, rulebook, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'worker'>();
const rules = rulebook({ stopsAtOnce: () => true });
const worker = role<string>({
  initial: () => 'working',
  recover: () => step('recovering'),
  actions: {
    revoke: (at) => at === 'working' && (rules.stopsAtOnce() ? step('stopped') : step('draining')),
    finish: (at) => (at === 'draining' ? step('late') : step('stopped')),
    rejoin: (at) => (at === 'recovering' ? step('working') : step('stopped')),
    retire: (at) => (at === 'misspelt' ? step('retired') : step('stopped')),
  },
});
const model = protocol({
  name: 'worker',
  rules,
  roles: () => ({ worker: { count: 1, role: worker } }),
});

export const revoked = spec(model, {
  about: 'a revoked worker stops',
  properties: [
    invariant(
      'never late',
      each('worker', (at) => at !== 'late'),
    ),
  ],
  variants: { bug: { set: { stopsAtOnce: false }, violates: 'never late' } },
});

export const withCrash = spec(model, {
  name: 'worker-with-crash',
  about: 'a worker restarts',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant(
      'it does not retire',
      each('worker', (at) => at !== 'retired'),
    ),
  ],
});
