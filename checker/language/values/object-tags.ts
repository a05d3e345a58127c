/** A constructor that returns an object makes it the `this` of a subclass, which then adds its private fields to that object. */
class Adopter {
  constructor(target: object) {
    // biome-ignore lint/correctness/noConstructorReturn: this is the purpose of the class
    return target;
  }
}

export interface ObjectTags<Tag> {
  get(target: object): Tag | undefined;
  set(target: object, tag: Tag | undefined): void;
}

/**
 * Like a WeakMap, but keeps each entry in a private field of its key, which no reflection or copy sees. A WeakMap burdens the garbage
 * collector, and all but stops beyond two million entries.
 */
export function objectTags<Tag>(): ObjectTags<Tag> {
  /** An engine may refuse to add a private field to an object that is already frozen. A proxy would notice a test for that. */
  const refused = new WeakMap<object, Tag | undefined>();

  return class Tagged extends Adopter {
    #tag: Tag | undefined;

    static get(target: object): Tag | undefined {
      return #tag in target ? target.#tag : refused.get(target);
    }

    static set(target: object, tag: Tag | undefined): void {
      try {
        (#tag in target ? target : new Tagged(target)).#tag = tag;
      } catch {
        refused.set(target, tag);
      }
    }
  };
}
