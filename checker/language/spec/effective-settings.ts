import type { ParameterValues } from '../model/parameters.ts';

/** The settings of a search, in which `network: 'any'` may have replaced some that were declared. */
export interface EffectiveSettings {
  /** The values of all parameters of the spec: those of the model, the bounds, the fault budgets and the network. */
  readonly parameters: ParameterValues;
  /** The values that `network: 'any'` has replaced or removed. The model and its properties still see these. */
  readonly declared?: ParameterValues | undefined;
}

/** The settings that the model saw. They give the same configuration again. */
export const settingsToRepeat = ({ parameters, declared }: EffectiveSettings): ParameterValues => ({
  ...parameters,
  ...declared,
});
