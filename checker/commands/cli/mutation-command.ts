/**
 * `holds check --mutate` is mutation testing: it disables each rule and each durable field of a model in turn, and prints which property
 * breaks. A mutant that breaks none shows a needless rule or a weak spec.
 */

import { LimitReached, ModelError } from '../../language/errors.ts';
import { type Mutant, mutantsOf } from '../../language/spec/mutants.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { CheckError } from '../../output/report/check-error.ts';
import { createColours } from '../../output/report/colours.ts';
import {
  isUndecided,
  isUnexplained,
  largerScopeHeading,
  largerScopeLine,
  type MutationResult,
  type MutationRow,
  mutationHeading,
  mutationLine,
  mutationSummary,
} from '../../output/report/mutations.ts';
import { duration } from '../../output/report/numbers.ts';
import { failureToShow, missingWitnesses } from '../../output/report/outcome.ts';
import { explainVerdict } from '../../output/report/verdict.ts';
import { startStopwatch } from '../../search/engine/limits/stopwatch.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { widen } from '../../search/widening/widen.ts';
import { runBatch } from '../batch.ts';
import { EXIT, type ExitCode, exitCodeWith, faultOf } from './exit-code.ts';
import { type Loaded, specsFor } from './load-specs.ts';
import { inShard } from './option-values.ts';
import { ProgressLine } from './progress.ts';
import type { MutationRequest } from './request.ts';
import {
  configuredScopes,
  limitsOf,
  searchScopes,
  stoppable,
  type Tools,
} from './search-scopes.ts';

/** The state limit of a mutant: this multiple of the states of the original model, but at least the minimum. */
const TIMES_AS_MANY = 4;
const LEAST_STATES = 100_000;

/** A line of the table, with the results of the original model in the scopes. */
interface Row extends MutationRow {
  readonly spec: Spec;
  readonly scopes: readonly CheckResult[];
}

export async function runMutation(
  request: MutationRequest,
  all: Loaded,
  tools: Tools,
): Promise<ExitCode> {
  const { io } = tools;
  const paint = createColours(io.out.isTerminal);
  const { specs: chosen, faults: notLoaded } = specsFor(all, request.spec);
  const seconds = startStopwatch();
  const rows: Row[] = [];
  const faults: CheckError[] = [];
  const fail = (fault: CheckError) => {
    faults.push(fault);
    io.err.write(`${fault.message}\n`);
  };
  notLoaded.forEach(fail);
  const isInterrupted = await stoppable(io, async (signal) => {
    const start = (spec: Spec) =>
      startMutants(spec, request, tools, signal).catch((error: unknown) => faultOf(error, spec));
    for await (const table of runBatch(chosen, start, signal)) {
      if ('message' in table) {
        fail(table);
        continue;
      }
      io.out.write(mutationHeading(table.spec.name, table.mutants, paint));
      for await (const row of table.rows) {
        rows.push(row);
        io.out.write(mutationLine(row, table.mutants, paint));
      }
    }
    if (request.time !== undefined)
      await widenRows(rows.filter(isUnexplained), request, tools, signal, request.time - seconds());
    return signal.aborted;
  });
  if (faults.length === 0 || rows.length > 0) io.out.write(mutationSummary(rows, paint));
  return isInterrupted ? EXIT.interrupted : exitCodeWith(faults, exitCode(rows));
}

/** With `--for`: looks for larger settings in which the surviving mutants break a property. Each gets an equal share of the time. */
async function widenRows(
  rows: readonly Row[],
  request: MutationRequest,
  { io, runSearch, lanes }: Tools,
  signal: AbortSignal,
  seconds: number,
): Promise<void> {
  if (rows.length === 0) return;
  const { engine, strategy = 'bfs', seed = 1, symmetry } = request;
  const paint = createColours(io.out.isTerminal);
  const line = new ProgressLine(io.err);
  const used = startStopwatch();
  const limits = limitsOf(request, io);
  io.out.write(largerScopeHeading(paint));
  for (const [at, { spec, ablation, scopes }] of rows.entries()) {
    const end = used() + (seconds - used()) / (rows.length - at);
    const text = () =>
      `${spec.name} without ${ablation.subject}  ${duration(Math.max(0, seconds - used()))} left`;
    const onProgress = () => line.show(text, used());
    const options = { engine, strategy, seed, symmetry, limits, workers: 1, signal, onProgress };
    const widened = await widen(
      { spec, removal: ablation.removal, runSearch, options },
      { complete: scopes, unfinished: [] },
      { concurrency: lanes, secondsLeft: () => end - used() },
    );
    line.end();
    if (signal.aborted) return;
    io.out.write(largerScopeLine(spec, ablation, widened, paint));
  }
}

function exitCode(rows: readonly MutationRow[]): ExitCode {
  if (rows.some(isUnexplained)) return EXIT.violated;
  return rows.some(isUndecided) ? EXIT.inconclusive : EXIT.ok;
}

/**
 * Checks the original model of a spec, and then starts the searches of its mutants.
 * @throws ModelError if the unchanged model does not hold
 * @throws LimitReached if the search of the unchanged model is inconclusive
 */
async function startMutants(
  spec: Spec,
  request: MutationRequest,
  tools: Tools,
  signal: AbortSignal,
) {
  const configurations = configuredScopes(spec);
  const answer = await searchScopes(configurations, request, tools, signal, `${spec.name}  `);
  const { result } = answer;
  const scopes = result.scopes ?? [result];
  if (signal.aborted) return { spec, mutants: [], rows: [] };
  if (result.outcome === 'inconclusive')
    throw new LimitReached(
      `No rule of ${spec.name} was tested, because the search of the unchanged model is inconclusive. ${explainVerdict(answer)[0]}`,
    );
  if (result.outcome !== 'holds' || missingWitnesses(answer).length > 0)
    throw new ModelError(
      `--mutate needs a spec that holds, but ${spec.name} does not. To see why, run npm run check ${spec.name}.`,
    );
  const crashes = configurations.some(({ environment }) => environment.budget.crash > 0);
  const all = mutantsOf(configurations[0]!.model, result.rules ?? {}, crashes);
  const mutants = inShard(all, request.shard);
  const limits = {
    ...request.limits,
    states: Math.max(LEAST_STATES, TIMES_AS_MANY * result.states),
  };
  // After an interruption the table is still completed, with rows that say so.
  const rows = runBatch(mutants, async (ablation): Promise<Row> => {
    const effect = await effectOf(spec, ablation, { ...request, limits }, tools, signal);
    return { ablation, effect, reason: reasonFor(spec, ablation), spec, scopes };
  });
  return { spec, mutants, rows };
}

/** Searches a mutant in all scopes of its spec. */
async function effectOf(
  spec: Spec,
  { subject, removal, changes }: Mutant,
  request: MutationRequest,
  tools: Tools,
  signal: AbortSignal,
): Promise<MutationResult> {
  if (!changes) return { kind: 'equivalent' };
  try {
    const configurations = configuredScopes(spec, { removal });
    const prefix = `${spec.name} without ${subject}  `;
    const answer = await searchScopes(configurations, request, tools, signal, prefix);
    const { outcome, scope, states, stopped } = answer.result;
    const property = failureToShow(answer);
    if (property !== undefined) return { kind: 'breaks', property, scope };
    if (stopped === 'interrupted') return { kind: 'not run' };
    if (stopped === 'time') return { kind: 'timed out', states };
    return outcome === 'holds' ? { kind: 'nothing breaks' } : { kind: 'too large', states };
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    return { kind: 'rejected', reason: error.message };
  }
}

/** The reason that the spec gives, under `spare`, why a mutant survives. */
const reasonFor = ({ spare }: Spec, { subject, within }: Mutant): string | undefined =>
  spare[`${subject} in ${within}`] ?? spare[subject] ?? spare['everything'];
