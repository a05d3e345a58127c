import type { Configuration } from '../language/spec/configuration.ts';
import type { DiagnosticEvidence } from './diagnostics/evidence.ts';
import type { PropertyResult, SearchOptions, SearchStatistics } from './engine/result.ts';

/**
 * A search that a model supplies in place of the engine, because its states cannot be stored, as with code that runs against a real
 * database.
 */
export interface Executor {
  /** Every decided property comes with its trace, which a second execution has confirmed if that is possible. */
  search(configuration: Configuration, options: SearchOptions): Promise<ExecutorResult>;
}

/** The result of an executor's search. Its `states` field counts executions. */
export interface ExecutorResult
  extends Pick<
      SearchStatistics,
      'complete' | 'stopped' | 'states' | 'transitions' | 'depth' | 'actions'
    >,
    Required<Pick<SearchStatistics, 'reexecution'>>,
    Pick<SearchStatistics, 'method' | 'hasServers'>,
    DiagnosticEvidence {
  readonly properties: readonly PropertyResult[];
  /** The number of steps that each bound pruned, by its name. */
  readonly prunedCounts: Readonly<Record<string, number>>;
}

/** The language layer knows an executor only as an object. */
export const executorOf = ({ model }: Configuration): Executor | undefined =>
  model.kind === 'system' ? (model.executor as Executor | undefined) : undefined;
