import { Set } from 'immutable';
import {
  behaviour,
  forEach,
  integer,
  type ProcessId,
  processes,
  rulebook,
  system,
  value,
} from '../checker/index.ts';

interface Letter {
  readonly from: ProcessId;
  readonly about: 'greeting' | 'answer';
}

export interface Post {
  readonly box: Set<Letter>;
  readonly answered: Set<ProcessId>;
}

const rules = rulebook({
  /** Nobody answers an answer. */
  isAnswered: (about: Letter['about']) => about === 'greeting',
});

/** People write greetings, and each letter from the box is answered. */
export const post = system({
  name: 'post',
  parameters: { people: integer(2, { from: 1, to: 3 }) },
  rules,
  define: ({ people }) => {
    const writers = processes('writer', people);
    return behaviour<Post>(
      { box: Set(), answered: Set() },
      {
        greet: forEach(
          writers,
          ({ box, answered }, from) =>
            !answered.has(from) && { box: box.add(value({ from, about: 'greeting' })) },
        ),
        take: forEach(
          ({ box }: Post) => box,
          ({ box, answered }, letter) => {
            const { from, about } = letter;
            const left = box.delete(letter);
            return rules.isAnswered(about)
              ? { box: left.add(value({ from, about: 'answer' })), answered: answered.add(from) }
              : { box: left };
          },
        ),
      },
      { symmetric: [writers] },
    );
  },
});

/** How many people have an answer. */
export const tally = system({
  name: 'tally',
  parameters: { most: integer(2, { from: 1, to: 3 }) },
  define: ({ most }) =>
    behaviour({ number: 0 }, { count: ({ number }) => number < most && { number: number + 1 } }),
});
