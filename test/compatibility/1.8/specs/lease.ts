import { each, integer, invariant, type Spec, spec, vocabulary } from '../checker/index.ts';

const { role, protocol, step, sendAll, start } = vocabulary<
  { readonly kind: 'renew' },
  'holder' | 'granter',
  'renew' | 'expire'
>();

const holder = role<null>({
  initial: () => step(null, start('renew', 0)),
  timers: {
    renew: (me, { all }) => step(me, sendAll(all('granter'), { kind: 'renew' }), start('renew', 2)),
  },
});

const granter = (duration: number) =>
  role<'held' | 'expired'>({
    initial: () => step('held', start('expire', duration)),
    on: { renew: (at) => at === 'held' && step('held', start('expire', duration)) },
    timers: { expire: () => step('expired') },
  });

const model = protocol({
  name: 'lease',
  parameters: {
    granters: integer(2, { from: 1, to: 4 }),
    duration: integer(5, { from: 1, to: 9 }),
  },
  roles: ({ granters, duration }) => ({
    holder: { count: 1, role: holder },
    granter: { count: granters, role: granter(duration) },
  }),
});

const HELD = 'the lease never expires';

export const leaseSpec: Spec = spec(model, {
  about: 'a trace that records the timing which its network has dropped',
  synchronous: true,
  latency: 2,
  properties: [
    invariant(
      HELD,
      each('granter', (at) => at === 'held'),
    ),
  ],
  variants: { 'any-network': { set: { network: 'any' }, violates: HELD } },
});
