/** How to read the result of each kind of search. A result is plain data that may come from another process, so it only names its kind. */

export type SearchKindName = 'states' | 'guided' | 'covering' | 'reexecution';

interface KindTraits {
  /** What the figure `states` counts. */
  readonly unit: string;
  /** Describes a search that has an order of its own, in place of a strategy. */
  readonly method?: readonly string[];
  /** Whether each of its states stands for many. Its counts are then not added to others, and its traces need not be the shortest. */
  readonly isSymbolic?: true;
  /** What `--strategy parallel` divides it among, if not threads. */
  readonly worker?: string;
}

export const KIND_TRAITS: Readonly<Record<SearchKindName, KindTraits>> = {
  states: { unit: 'state' },
  guided: { unit: 'state' },
  covering: { unit: 'covering state', method: ['covering search'], isSymbolic: true },
  reexecution: {
    unit: 'execution',
    worker: 'core',
    method: ['re-execution', 'fewest preemptions and faults first'],
  },
};

export const isSymbolic = ({ kind }: { readonly kind: SearchKindName }): boolean =>
  KIND_TRAITS[kind].isSymbolic === true;

/** The unit of a result that the library has returned, which shows its kind only by these fields. */
export const unitOfChecked = (result: { isCovering?: true; reexecution?: object }): string =>
  KIND_TRAITS[result.isCovering ? 'covering' : result.reexecution ? 'reexecution' : 'states'].unit;
