/** Groups the messages of a step by content, so that the explorer describes a broadcast in one line. */

import { getOrCreate } from '../../language/collections.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import type { MessageJson } from '../../search/semantics/transition.ts';
import type { MessageLifetime } from '../../search/trace/message-lifetimes.ts';

/** A message with all processes to which one step sends it. */
interface Multicast {
  readonly message: MessageJson;
  readonly to: readonly string[];
}

export function groupMessages(
  sends: readonly Pick<MessageLifetime, 'message' | 'to'>[],
): readonly Multicast[] {
  const byJson = new Map<string, { readonly message: MessageJson; readonly to: string[] }>();
  for (const { message, to } of sends) {
    const key = stringifyJson(message);
    const multicast = getOrCreate(byJson, key, () => ({ message, to: [] }));
    multicast.to.push(to);
  }
  return [...byJson.values()];
}
