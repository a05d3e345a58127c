import { onImage } from '../memo/call-context.ts';
import type { Changes } from './changes.ts';

/** A model function that must be equivariant: transforming its input must transform its result in the same way. */
export interface Equivariant<Input, Answer> {
  answerTo(input: Input): Answer;
  changedInput(input: Input, change: number): Input;
  changedAnswer(answer: Answer, change: number): Answer;
  /** Returns equal keys exactly for equal results. */
  keyOf(answer: Answer): string;
  /** Names the function, or the part of it whose results differ, such as `raft: handler "vote" of role server`. */
  placeOf(input: Input, answer: Answer, other: Answer): string;
  inputText(input: Input): string;
  answerText(answer: Answer, input: Input): string;
}

/**
 * Calls a function, and tests that it is equivariant on this input.
 * @param keep receives each transformed input with its result
 * @throws ModelError if the function does not commute with one of the transformations in `samples`
 */
export function checkedAnswer<Input, Answer>(
  changes: Changes,
  tested: Equivariant<Input, Answer>,
  input: Input,
  keep?: (input: Input, answer: Answer) => void,
  samples = changes.samples,
): Answer {
  const answer = tested.answerTo(input);
  const differsBy = (change: number): boolean => {
    const image = tested.changedInput(input, change);
    const other = onImage(() => tested.answerTo(image));
    keep?.(image, other);
    return tested.keyOf(tested.changedAnswer(answer, change)) !== tested.keyOf(other);
  };
  const change = samples.find(differsBy);
  if (change === undefined) return answer;
  const image = tested.changedInput(input, change);
  const other = onImage(() => tested.answerTo(image));
  const { fault, how, remedy, ErrorClass } = changes.faultOf(change, differsBy);
  throw new ErrorClass(
    `${tested.placeOf(input, answer, other)} ${fault}.\n` +
      `  input: ${tested.inputText(input)}\n  its answer: ${tested.answerText(answer, input)}\n` +
      `  ${how}: ${tested.inputText(image)}\n  its answer: ${tested.answerText(other, image)}\n${remedy}`,
  );
}

/** Memoises a function, and tests its equivariance on each new input. */
export class CheckedFunction<Input, Answer> {
  readonly #changes: Changes;
  readonly #tested: Equivariant<Input, Answer>;
  readonly #inputKey: (input: Input) => string;
  readonly #known = new Map<string, { readonly answer: Answer }>();

  constructor(
    changes: Changes,
    tested: Equivariant<Input, Answer>,
    inputKey: (input: Input) => string,
  ) {
    this.#changes = changes;
    this.#tested = tested;
    this.#inputKey = inputKey;
  }

  answerTo(input: Input): Answer {
    const key = this.#inputKey(input);
    const known = this.#known.get(key);
    if (known !== undefined) return known.answer;
    const keep = (image: Input, answer: Answer) =>
      void this.#known.set(this.#inputKey(image), { answer });
    const answer = checkedAnswer(
      this.#changes,
      this.#tested,
      input,
      this.#changes.isExhaustive ? keep : undefined,
    );
    this.#known.set(key, { answer });
    return answer;
  }
}
