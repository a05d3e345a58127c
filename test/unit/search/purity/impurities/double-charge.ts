import { Set as ImmutableSet } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';

const ORDERS = [0, 1, 2, 3];
const [SENT, CHARGED, ACKED] = [3, 4, 5];

const initial = {
  stage: [0, 0, 0, 0],
  charges: [] as { order: number }[],
  settled: ImmutableSet<number>(),
  hasFailedOver: false,
};

const shop = system({
  name: 'double-charge',
  define: () =>
    behaviour(initial, {
      advance: (state) =>
        ORDERS.filter((order) => state.stage[order]! < SENT || state.stage[order] === CHARGED).map(
          (order) => ({ ...state, stage: state.stage.with(order, state.stage[order]! + 1) }),
        ),
      charge: (state) =>
        ORDERS.filter((order) => state.stage[order] === SENT).map((order) => ({
          ...state,
          stage: state.stage.with(order, CHARGED),
          charges: [...state.charges, { order }].sort((a, b) => a.order - b.order),
        })),
      settle: (state) =>
        ORDERS.filter((order) => state.stage[order] === ACKED).map((order) => ({
          ...state,
          settled: state.settled.add(order),
        })),
      // The bug: once the others are settled, the standby takes over and sends an unsettled order again.
      failOver: (state) =>
        state.hasFailedOver || state.settled.size < 3
          ? []
          : [
              {
                ...state,
                hasFailedOver: true,
                stage: state.stage.map((at, order) =>
                  state.settled.has(order) ? at : Math.min(at, SENT),
                ),
              },
            ],
    }),
});

/** The native Set keeps two equal charges, which first occur late, and in no new branch. */
export const doubleCharge = spec(shop, {
  about: 'no order is charged twice',
  properties: [
    invariant('charged once', ({ charges }) => new Set(charges).size === charges.length),
  ],
});
