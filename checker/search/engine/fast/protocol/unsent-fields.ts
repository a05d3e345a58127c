import type { Message } from '../../../../language/model/effects.ts';
import type { Delivered } from '../../../../language/model/role.ts';
import { suggestion } from '../../../../language/nearest.ts';
import { watchingFields } from '../../../../language/values/watched.ts';

/** A field that a handler read of a message that does not have it. */
interface Reading {
  /** The name of the handler. */
  readonly place: string;
  readonly kind: string;
  readonly field: string;
}

/**
 * Finds fields that handlers read of their messages, and that no message of the kind has. Such a field is optional or misspelt: then it is
 * undefined, and a condition like `message.amount > 3` is false in every state. The compiler refuses that, but models also run without it.
 */
export class UnsentFields {
  readonly #readings = new Map<string, Reading>();

  /** A message that notes which fields a handler reads in vain. */
  watched(place: string, message: Delivered<Message>): Delivered<Message> {
    const { kind } = message;
    return watchingFields(message, ({ name }) =>
      this.#readings.set(`${place} ${name}`, { place, kind, field: name }),
    );
  }

  /**
   * The readings of fields that no message of the kind has, each as a text.
   * @param messages all messages of a search
   */
  among(messages: Iterable<Message>): readonly string[] {
    if (this.#readings.size === 0) return [];
    const fields = new Map<string, Set<string>>();
    for (const message of messages) {
      const known = fields.get(message.kind) ?? new Set();
      fields.set(message.kind, known);
      for (const name of Object.keys(message)) known.add(name);
    }
    return [...this.#readings.values()].flatMap(({ place, kind, field }) => {
      const known = fields.get(kind) ?? new Set();
      if (known.has(field)) return [];
      return `${place} reads "${field}", which no such message has.${suggestion(field, [...known])}`;
    });
  }
}
