import { expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { bankTransferSpec } from '../../specs/bank-transfer.ts';
import { sagaOrchestrationSpec } from '../../specs/saga-orchestration.ts';
import { expectAgreementOf, searching } from '../oracles/reference/agreement.ts';
import type { Settings } from '../support/spaces.ts';

/** Spaces small enough for the reference explorer. */
const SMALL: readonly { readonly spec: Spec; readonly variant?: string; readonly set: Settings }[] =
  [
    { spec: bankTransferSpec, set: { crash: 1 } },
    { spec: bankTransferSpec, variant: 'two-bare-steps', set: { loss: 1 } },
    { spec: sagaOrchestrationSpec, set: { orders: 1, loss: 1, crash: 1, restart: 1 } },
    { spec: sagaOrchestrationSpec, variant: 'oversells', set: {} },
  ];

test.each(SMALL)(
  '$spec.name: search and reference explorer agree, with $variant and $set',
  { timeout: 60_000 },
  ({ spec, variant, set }) =>
    expectAgreementOf({ ...configure(spec, { variant, set }), violates: undefined }),
);

test('orders are interchangeable', async () => {
  const configuration = configure(sagaOrchestrationSpec, { set: { crash: 1, restart: 1 } });
  const all = await checkConfiguration(configuration, searching('bfs'));
  const reduced = await checkConfiguration(configuration, searching('bfs', { symmetry: true }));
  expect(reduced.symmetry).toMatchObject({ unreduced: all.states });
  expect(reduced.states).toBeLessThan(all.states);
});
