// State machines with cycles, and liveness properties under weak and strong fairness.
import { anyStep, oneOf, type Spec } from '../../../checker/index.ts';
import { livenessProperties, safetyProperties } from '../properties.ts';
import type { RandomSource } from '../random-source.ts';
import { numberMachine } from './numbers.ts';

export function liveness(dice: RandomSource): Spec {
  const model = numberMachine(dice, true);
  const { actions } = model;
  const terms = dice.oneIn(4)
    ? [oneOf(...actions.slice(0, 2)), ...actions.slice(2), anyStep]
    : actions;
  return model.specWith([
    ...safetyProperties(dice, model, 2),
    ...livenessProperties(dice, model, terms),
  ]);
}
