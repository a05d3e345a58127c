/** The reference semantics does not decide liveness. So a small pass that rests on symmetry is compared with a search without it. */

import { IMPURE_OR_BUG, ModelError } from '../../language/errors.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Engine, EngineDecision, Exploration } from '../engine/engine.ts';
import { skips } from '../engine/purposes.ts';
import type { SearchOptions, SearchProgress } from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';

/** The largest number of states without symmetry for which the check is repeated. */
const MAX_STATES = 5000;

/**
 * Returns a corrected exploration if the second search finds a violation or is cut off, and otherwise undefined.
 * @param options those of the first search, with the limits that remain
 * @throws ModelError if the two searches disagree in another way
 */
export async function auditLiveness(
  engine: Engine,
  configuration: Configuration,
  exploration: Exploration,
  options: SearchOptions,
): Promise<Exploration | undefined> {
  const { complete, symmetry, decisions } = exploration;
  const properties = configuration.properties.filter(
    ({ kind }, index) => isLiveness(kind) && decisions[index]?.kind === 'nothing',
  );
  if (!complete || !symmetry || symmetry.unreduced > MAX_STATES) return undefined;
  if (properties.length === 0 || skips(options, 'liveness audit')) return undefined;
  const name = 'repeating the liveness check without symmetry';
  const onProgress = (progress: SearchProgress) =>
    options.onProgress?.({
      ...progress,
      activity: { name, count: progress.states, unit: 'state' },
    });
  const second = await searchFor(
    'audit of liveness',
    { ...options, symmetry: false },
    { ...configuration, properties },
    // One more state than expected shows a disagreement.
    { strategy: 'bfs', seed: 1, onProgress, limits: { states: symmetry.unreduced + 1 } },
    engine.explore,
  );
  const { stopped, states } = second;
  if (second.decisions.every(({ kind }) => kind === 'nothing') && states === symmetry.unreduced)
    return undefined;
  const isCutOff = stopped !== undefined && stopped !== 'states';
  if (!isCutOff && second.decisions.every(({ kind }) => kind !== 'found'))
    throw new ModelError(
      `${configuration.spec}: the audit does not confirm the search. Without symmetry, it finds ${states === symmetry.unreduced ? 'a liveness property undecided' : `${states} states, not ${symmetry.unreduced}`}.\n${IMPURE_OR_BUG}`,
    );
  const corrected = decisions.map((first, index): EngineDecision => {
    const again = second.decisions[properties.indexOf(configuration.properties[index]!)];
    return [first, again].find((decision) => decision?.kind === 'found') ?? { kind: 'undecided' };
  });
  return {
    ...exploration,
    complete: false,
    stopped: isCutOff ? stopped : undefined,
    decisions: corrected,
  };
}
