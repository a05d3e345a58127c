import { Map } from 'immutable';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

export type State = { readonly net: { readonly bag: Map<number, number> } };
export type Selector = (state: State) => Iterable<number | readonly [number, number]>;

/** Empties a bag of `size` messages in any order, so every subset of them is a state. */
export function search(selector: Selector, size = 8, bounds = {}) {
  const bag = Map(Array.from({ length: size }, (_, message) => [message, 1]));
  const drop = forEach(selector, ({ net }, member) => ({
    net: { bag: net.bag.delete(typeof member === 'number' ? member : member[0]) },
  }));
  const model = system({ name: 'bag', define: () => behaviour<State>({ net: { bag } }, { drop }) });
  const properties = [invariant('anything', () => true)];
  return checkConfiguration(
    configure(spec(model, { about: 'a bag', properties, bounds })),
    searching('bfs', { engine: 'plain' }),
  );
}
