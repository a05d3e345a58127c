/** Describes the steps, atoms and cells of a pair proof in the terms of the model, for the reason why it gives up. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { canonicalJson } from '../../../language/values/canonical.ts';
import { formatModelValue, joinNames } from '../../../language/values/format.ts';
import { statePartsOf } from '../../engine/state-parts.ts';
import type { CompiledModel } from '../../fast-engine/compiled-model.ts';
import type { GraphStep, LocalGraph } from '../local-graph.ts';
import { idIn, isMessage } from './atoms.ts';
import type { Cell } from './cell.ts';

export type Descriptions = ReturnType<typeof descriptionsOf>;

export function descriptionsOf(
  { protocol, labels }: CompiledModel,
  { properties, bounds }: Configuration,
  graph: LocalGraph,
) {
  // Only a protocol has a network.
  const { values } = protocol!;
  const localOf = (atom: number) => values.local(graph.localOf(idIn(atom)));
  const processOf = (atom: number) => values.process(graph.processOf(idIn(atom)));
  const message = (id: number) => `the message "${values.message(graph.envelopeOf(id)).kind}"`;
  const atom = (one: number) =>
    isMessage(one)
      ? message(idIn(one))
      : `${processOf(one).id} in ${formatModelValue(localOf(one))}`;
  return {
    message,
    atoms: (all: readonly number[]) => joinNames(all.map(atom)) || 'a state',
    property: (index: number) => `the property "${properties[index]!.name}"`,
    /** Names the actions that a step takes, or the bound that prunes it. */
    step(step: GraphStep): string {
      const bound = bounds[step.prunedBy];
      const actions = step.labels.map((label) => labels.actionOf(label)).join(', ');
      return bound ? `a step that the bound "${bound.name}" prunes` : `the step "${actions}"`;
    },
    /** States a problem of a cell, with its size and the fields that have the most values in it. */
    cell({ key, atoms }: Cell, problem: string): string {
      const nodes = atoms.filter((one) => !isMessage(one));
      const fields = statePartsOf(
        nodes.map((node) => ({ [processOf(node).roleName]: canonicalJson(localOf(node)) })),
      ).toSorted((a, b) => b.values - a.values);
      const largest = fields.slice(0, 2).map((part) => `${part.name} (${part.values})`);
      return `a cell of round ${key.round} ${problem}. It has ${nodes.length} local states and ${atoms.length - nodes.length} messages, and the most values are in ${joinNames(largest)}`;
    },
  };
}
