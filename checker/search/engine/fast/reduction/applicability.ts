import { ModelError } from '../../../../language/errors.ts';
import { type ModelInstance, symmetricClasses } from '../../../../language/model/instance.ts';
import { isLiveness } from '../../../../language/property/property.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import type { SearchOptions } from '../../result.ts';

/**
 * Why a search does not reduce states by the symmetry that the model declares; undefined if it does. Names of timers are not renamed,
 * nor are infinite runs and abstract states.
 */
export function whyUnreduced(
  { model, properties }: Configuration,
  { symmetry = false, strategy }: SearchOptions,
): string | undefined {
  const obstacles: readonly (readonly [isThere: boolean, text: string])[] = [
    [!symmetry, 'it is turned off'],
    [strategy === 'random', 'random walks do not use it'],
    [hasNamedTimers(model), 'timers are named after processes'],
    [properties.some(({ kind }) => isLiveness(kind)), 'a property is about infinite runs'],
    [properties.some(({ kind }) => kind === 'refinement'), 'a property is a refinement'],
  ];
  return obstacles.find(([isThere]) => isThere)?.[1];
}

/**
 * Whether a model that treats symmetric processes differently is searched without the reduction, and not refused. The first release did not
 * use the symmetry of such models, and so did not test it: models that ran there must run for ever.
 */
export const isAsymmetryAllowed = ({ model, environment }: Configuration): boolean => {
  const { budget, drift } = environment;
  const hasTimers = model.processes.some(({ role }) => role.timers);
  return hasTimers || drift + budget.partition + budget.pause + budget.jump + budget.byzantine > 0;
};

/** Whether the name of a timer has that of a symmetric process in it. */
function hasNamedTimers(model: ModelInstance): boolean {
  const timers = Object.values(model.roles).flatMap(({ timers = {} }) => Object.keys(timers));
  return symmetricClasses(model)
    .flat()
    .some((id) => timers.some((timer) => timer.includes(String(id))));
}

/**
 * Whether a search normalises rising numbers. Random walks do not.
 * @throws ModelError if the configuration asks for it and cannot have it
 */
export function shiftsFor(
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
