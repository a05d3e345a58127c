/** How the fast engine stores the fields of a state-machine model, where that does not follow from their initial values. */
export interface SlotLayout {
  /** The fields that are a single slot, whatever they contain. */
  readonly whole: readonly string[];
  /** The split collections, with their numbers of slots. */
  readonly split: Readonly<Record<string, number>>;
}
