/**
 * Decides whether a search may use its two reductions, symmetry and the normalisation of rising numbers, which some options and properties
 * rule out.
 */

import { ModelError } from '../../../language/errors.ts';
import { type ModelInstance, symmetricClasses } from '../../../language/model/instance.ts';
import { isLiveness } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { FAULT_TABLE } from '../../../language/spec/fault-table.ts';
import { FAULTS } from '../../../language/spec/faults.ts';
import type { SearchOptions } from '../../engine/result.ts';
import { isPartial } from '../../engine/strategies.ts';

/**
 * Explains why the declared symmetry is not used, or returns undefined if it is. Permutations are not applied to timer names, infinite
 * executions or abstract states.
 */
export function symmetryObstacle(
  { model, properties }: Configuration,
  { symmetry = false, strategy, prefix, round }: SearchOptions,
): string | undefined {
  const obstacles: readonly (readonly [applies: boolean, reason: string])[] = [
    [!symmetry, 'it is turned off'],
    [prefix !== undefined, 'a trace distinguishes the processes'],
    [strategy === 'guided' || isPartial(round), 'a guided search does not use it'],
    [strategy === 'random', 'random walks do not use it'],
    [hasNamedTimers(model), 'timers are named after processes'],
    [properties.some(({ kind }) => isLiveness(kind)), 'the spec has a liveness property'],
    [properties.some(({ kind }) => kind === 'refinement'), 'a property is a refinement'],
  ];
  return obstacles.find(([applies]) => applies)?.[1];
}

/**
 * Whether an asymmetric model is searched without reduction instead of being rejected. The first release neither used nor tested symmetry
 * with timers or some faults, and models that it accepted must keep working.
 */
export const isAsymmetryAllowed = ({ model, environment }: Configuration): boolean => {
  const { budget, drift } = environment;
  const hasTimers = model.processes.some(({ role }) => role.timers);
  return (
    hasTimers ||
    drift > 0 ||
    FAULTS.some((fault) => FAULT_TABLE[fault].allowsAsymmetry && budget[fault] > 0)
  );
};

/** Whether the name of any timer contains the id of a symmetric process. */
function hasNamedTimers(model: ModelInstance): boolean {
  const timers = Object.values(model.roles).flatMap(({ timers = {} }) => Object.keys(timers));
  return symmetricClasses(model)
    .flat()
    .some((id) => timers.some((timer) => timer.includes(String(id))));
}

/**
 * Whether a search normalises rising numbers. Random walks never do.
 * @throws ModelError if the configuration requests normalisation where it would be unsound
 */
export function shouldNormalise(
  { spec, rising, environment, properties }: Configuration,
  { strategy }: SearchOptions,
): boolean {
  const obstacle =
    environment.budget.byzantine > 0
      ? 'a Byzantine process may send constant numbers'
      : properties.some(({ kind }) => kind === 'refinement')
        ? 'the abstract states of a refinement may have constant numbers'
        : undefined;
  if (rising && obstacle !== undefined)
    throw new ModelError(
      `${spec}: rising numbers cannot be used here, because ${obstacle}. Turn them off: --set rising=false.`,
    );
  return rising && strategy !== 'random';
}
