/** The invariants and state constraints of the authors' TLA+ specification, which the spec and the benchmark share. */
import { because } from '../checker/index.ts';
import type { Entry, ReplicaSet } from '../models/mongo-reconfig.ts';

export function hasOnePrimaryPerTerm({ term, isPrimary }: ReplicaSet) {
  const terms = term.filter((_, id) => isPrimary.get(id, false));
  const shared = terms.find((own) => terms.count((other) => other === own) > 1);
  if (shared === undefined) return true;
  const primaries = terms.filter((own) => own === shared).keySeq();
  return because(`${primaries.join(' and ')} are primaries in term ${shared}`);
}

/** Whether a primary of an entry's term, or of a later one, does not have the entry. */
const isMissing = (state: ReplicaSet, { index, term }: Entry) =>
  state.isPrimary.some(
    (leads, id) => leads && state.term.get(id, 0) >= term && state.log.get(id)?.get(index) !== term,
  );

export function primariesHaveCommittedEntries(state: ReplicaSet) {
  const lost = state.committed.find((entry) => isMissing(state, entry));
  return (
    lost === undefined ||
    because(`a primary lacks the entry committed at index ${lost.index} in term ${lost.term}`)
  );
}

export const hasOneEntryPerIndex = ({ committed }: ReplicaSet) =>
  committed.map(({ index }) => index).size === committed.size;

export const highestTerm = ({ term }: ReplicaSet) => term.max() ?? 0;

export const highestVersion = ({ config }: ReplicaSet) =>
  config.reduce((highest, { version }) => (version > highest ? version : highest), 0);

export const longestLog = ({ log }: ReplicaSet) => log.maxBy(({ size }) => size)?.size ?? 0;
