/** Groups the messages of a step by content, so that the explorer describes a broadcast in one line. */

import { groupBy } from '../../language/collections.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import type { MessageJson } from '../../search/semantics/transition.ts';
import type { MessageLifetime } from '../display/message-lifetimes.ts';

/** A message with all processes to which one step sends it. */
interface Multicast {
  readonly message: MessageJson;
  readonly to: readonly string[];
}

export function groupMessages(sends: readonly MessageLifetime[]): readonly Multicast[] {
  const groups = [...groupBy(sends, ({ message }) => stringifyJson(message)).values()];
  return groups.map((group) => ({ message: group[0]!.message, to: group.map(({ to }) => to) }));
}
