import { describe, expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import { FAULTS, KEPT, specThat } from './replicated-register.ts';

describe.each(KEPT)('calls that are recorded with a %s', (keep) => {
  const spec = specThat(keep);

  test.each([{}, FAULTS, { second: true }])('agree with the reference explorer with %j', (set) =>
    expectAgreementOf(configure(spec, { set })),
  );

  test('calls of one replica are linearizable, also if clients crash and restart', async () => {
    const result = await checkConfiguration(configure(spec, { set: FAULTS }), searching('bfs'));
    expect(result.outcome).toBe('holds');
  });
});
