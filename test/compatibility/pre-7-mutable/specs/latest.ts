import {
  eachStep,
  integer,
  reachable,
  type Spec,
  some,
  spec,
  stepInvariant,
  vocabulary,
} from '../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<
  { readonly kind: 'update'; readonly version: number },
  'primary' | 'replica'
>();

const primary = (versions: number) =>
  role<{ readonly version: number }>({
    initial: () => ({ version: 0 }),
    actions: {
      write: ({ version }, { all }) =>
        version < versions &&
        step(
          { version: version + 1 },
          sendAll(all('replica'), { kind: 'update', version: version + 1 }),
        ),
    },
  });

const replica = (compares: boolean) =>
  role<{ readonly version: number }>({
    initial: () => ({ version: 0 }),
    on: {
      update: (held, { version }) => (version > held.version || !compares) && step({ version }),
    },
  });

const latest = protocol({
  name: 'latest',
  parameters: {
    versions: integer(2, { from: 1, to: 60 }),
    replicas: integer(2, { from: 1, to: 3 }),
    compares: true,
  },
  roles: ({ versions, replicas, compares }) => ({
    primary: { count: 1, role: primary(versions) },
    replica: { count: replicas, symmetric: true, role: replica(compares) },
  }),
});

export const latestSpec: Spec = spec(latest, {
  about: 'replicas keep the latest version, under any network',
  properties: [
    stepInvariant(
      'a version never falls',
      eachStep('replica', (before, after) => after.version >= before.version),
    ),
    reachable(
      'a replica has version two',
      some('replica', ({ version }) => version === 2),
    ),
  ],
  scopes: {
    'in order': { network: 'fifo' },
    'any network': { network: 'any' },
    deep: { network: 'any', versions: 4 },
  },
  normalRun: 'a replica has version two',
  variants: { overwrites: { set: { compares: false }, violates: 'a version never falls' } },
});
