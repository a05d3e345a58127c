import { expect } from 'vitest';
import type { ParameterValue } from '../../checker/language/model/parameters.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { searching } from '../oracles/reference/agreement.ts';

export type Settings = Readonly<Record<string, ParameterValue>>;

/** No faults. */
export const calm: Settings = { loss: 0, duplication: 0, crash: 0, restart: 0 };

/** Settings of a spec, with the exact size of the state space and the unreachable witnesses. */
export interface Space {
  readonly spec: Spec;
  readonly set: Settings;
  readonly states: number;
  readonly transitions?: number;
  readonly unreachable: readonly string[];
}

/** Expects that a state space has its size, that all properties hold in it, and that exactly the named witnesses are unreachable. */
export async function expectSpace(space: Space, symmetry = false): Promise<void> {
  const { spec, set, unreachable, states, transitions } = space;
  const result = await checkConfiguration(configure(spec, { set }), searching('bfs', { symmetry }));
  expect(result).toMatchObject({
    complete: true,
    states,
    ...(transitions !== undefined && { transitions }),
  });
  for (const { name, kind, status } of result.properties) {
    const sought = unreachable.includes(name) ? 'unreachable' : 'reached';
    expect([name, status]).toEqual([name, kind.startsWith('reachable') ? sought : 'holds']);
  }
}

/** Expects a shortest counterexample of a variant to have `length` transitions. */
export async function expectLength(
  spec: Spec,
  variant: string,
  length: number | undefined,
  symmetry = false,
): Promise<void> {
  const { properties } = await checkConfiguration(
    configure(spec, { variant }),
    searching('bfs', { symmetry }),
  );
  const target = properties.find(({ name }) => name === spec.variants[variant]?.violates);
  expect([target?.status, target?.path?.steps.length]).toEqual(['violated', length]);
}
