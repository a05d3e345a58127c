/** Says in which scopes a search may fold the wide gaps between rising numbers, so that its traces may exceed their spread. */

import { adversaryOf } from '../../language/model/adversary/definition.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Configuration, ConfiguredBound } from '../../language/spec/configuration.ts';
import { FAULTS, type ProtocolFault } from '../../language/spec/faults.ts';
import { NumberUse } from '../../language/values/number-use.ts';

/** The faults with which folding is tested. */
const SUPPORTED_FAULTS: readonly ProtocolFault[] = [
  'loss',
  'duplication',
  'crash',
  'restart',
  'partition',
  'pause',
  'late',
];

export const MAX_FOLDED_SPREAD = 100;

/** The bounds on the spread of each family whose numbers are compared only by their distances. */
export const spreadsOf = ({
  rising,
  bounds,
}: Configuration): readonly (ConfiguredBound & { readonly family: string })[] =>
  bounds.flatMap((bound) =>
    rising && bound.measure.type === 'range' ? { ...bound, family: bound.measure.family } : [],
  );

/** Names a feature of a scope that folding does not support; undefined if there is none. */
export function foldingObstacle(configuration: Configuration): string | undefined {
  const { model, environment } = configuration;
  const fault = FAULTS.find(
    (name) => environment.budget[name] > 0 && !SUPPORTED_FAULTS.includes(name),
  );
  const isWide = spreadsOf(configuration).some(({ limit }) => limit > MAX_FOLDED_SPREAD);
  const obstacles: readonly (readonly [applies: boolean, feature: string])[] = [
    [fault !== undefined, `the fault ${fault}`],
    [environment.drift > 0, 'clock drift'],
    [environment.connections.length > 0, 'connections'],
    [adversaryOf(model) !== undefined, 'an adversary'],
    ['isAsync' in model, 'async code'],
    [isWide, `a spread above ${MAX_FOLDED_SPREAD}`],
  ];
  return obstacles.find(([applies]) => applies)?.[1];
}

/** The configuration in which to replay a trace that a folded search may have found. It is unchanged if its search never folds. */
export function allowingFolds(configuration: Configuration): Configuration {
  const mayFold =
    configuration.rising &&
    configuration.properties.some(({ kind }) => isLiveness(kind)) &&
    foldingObstacle(configuration) === undefined;
  return mayFold
    ? { ...configuration, folding: { minGap: 1, use: new NumberUse() } }
    : configuration;
}
