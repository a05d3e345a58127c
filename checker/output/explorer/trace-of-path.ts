/** Converts the path that the explorer's user has chosen to a trace, which can be drawn or saved like a counterexample. */

import {
  NO_PROPERTY,
  type TraceConclusion,
  traceOfExecution,
} from '../../search/trace/build-trace.ts';
import { confirmLasso } from '../../search/trace/lasso.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { ExplorerPath } from './path.ts';
import type { ReplayedPath } from './replayed-path.ts';
import type { StateNode } from './state-node.ts';

/**
 * The trace of the execution that leads to a state. If it violates a property or reaches a witness, the trace names it, preferring the
 * path's own property.
 */
export function traceOfPath(
  end: StateNode,
  { shows, loop }: Pick<ExplorerPath, 'shows' | 'loop'>,
): Trace {
  const { configuration, execution } = end;
  const conclusion = livenessConclusion(end, shows, loop) ?? conclusionAt(end, shows);
  return traceOfExecution(configuration, execution, conclusion);
}

/** The trace of the steps taken, for a file. It names a property only if it violates or witnesses one. */
export function traceToSave({ spec: { file }, nodes }: ReplayedPath, path: ExplorerPath): Trace {
  const node = nodes[path.taken] ?? nodes.at(-1)!;
  const trace = traceOfPath(node, node === nodes.at(-1) ? path : {});
  const { configuration, execution } = node;
  return {
    ...(trace.property.reason === ''
      ? traceOfExecution(configuration, execution, NO_PROPERTY)
      : trace),
    ...(file !== undefined && !file.startsWith('specs/') && { module: file }),
  };
}

/** The liveness property that the execution violates if its last steps repeat forever; undefined if there is none. */
function livenessConclusion(
  { configuration, execution }: StateNode,
  propertyName: string | undefined,
  loop: number | undefined,
): TraceConclusion | undefined {
  const property = configuration.properties.find(({ name }) => name === propertyName);
  if (property === undefined || loop === undefined) return undefined;
  const lasso = confirmLasso(configuration, property, execution, loop);
  if (typeof lasso === 'string') return undefined;
  return { name: property.name, kind: property.kind, loop, ...lasso };
}

/**
 * The property that the trace names. If none is violated or reached, it is one about refinement or linearizability, whose details the diagram then
 * draws.
 */
function conclusionAt(
  { configuration, evaluations }: StateNode,
  propertyName: string | undefined,
): TraceConclusion {
  const status =
    evaluations.find(
      ({ result, name }) =>
        name === propertyName && (result === 'violated' || result === 'reached'),
    ) ?? evaluations.find(({ result }) => result === 'violated');
  if (status !== undefined) return { ...status, reason: status.reason ?? '' };
  const drawable = configuration.properties.find(
    ({ predicate }) =>
      predicate.type === 'refinement' ||
      (predicate.type === 'state' && predicate.calls !== undefined),
  );
  return { name: drawable?.name ?? '', kind: drawable?.kind ?? 'invariant', reason: '' };
}
