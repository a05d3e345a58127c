import { expect, test } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { capRegisterSpec } from '../../specs/cap-register.ts';
import { capRegisterAvailabilitySpec } from '../../specs/cap-register-availability.ts';
import { searching } from '../oracles/reference/agreement.ts';

/** Whether a spec's property holds in a mode: the answer of a search of all states. */
async function holds(spec: Spec, name: string, mode: string, partition: number): Promise<boolean> {
  const properties = spec.properties.filter((property) => property.name === name);
  const configuration = configure({ ...spec, properties }, { set: { mode, partition } });
  const { outcome } = await checkConfiguration(configuration, searching('bfs'));
  return outcome === 'holds';
}

async function extent(spec: Spec, name: string, mode: string): Promise<string> {
  if (await holds(spec, name, mode, 1)) return 'also under a partition';
  return (await holds(spec, name, mode, 0)) ? 'as long as there is no partition' : 'no';
}

test('no mode is both linearizable and available under a partition', async () => {
  const rows: (readonly string[])[] = [];
  for (const mode of ['CP', 'AP', 'CA'])
    rows.push([
      mode,
      await extent(capRegisterSpec, 'the register is linearizable', mode),
      await extent(capRegisterAvailabilitySpec, 'every request is answered', mode),
    ]);
  expect(rows).toEqual([
    ['CP', 'also under a partition', 'as long as there is no partition'],
    ['AP', 'no', 'also under a partition'],
    ['CA', 'as long as there is no partition', 'also under a partition'],
  ]);
});
