// State machines with cycles, and liveness properties under weak and strong fairness.
import { anyStep, oneOf, type Spec } from '../../../../checker/index.ts';
import { livenessProperties, safetyProperties } from '../properties.ts';
import type { RandomSource } from '../random-source.ts';
import { numberMachine } from './numbers.ts';

export function liveness(random: RandomSource): Spec {
  const model = numberMachine(random, true);
  const { actions } = model;
  const terms = random.oneIn(4)
    ? [oneOf(...actions.slice(0, 2)), ...actions.slice(2), anyStep]
    : actions;
  return model.specWith([
    ...safetyProperties(random, model, 2),
    ...livenessProperties(random, model, terms),
  ]);
}
