/** The runs of the declared tasks. Each unit of the budget `duplication` may deliver any task once more. */

export interface TaskRun<Code> {
  /** `ann`, then `ann again`, `ann again 2` and so on. */
  readonly name: string;
  /** The name in `tasks`, which a duplicate shares with its original. */
  readonly original: string;
  /** 0 for the original. */
  readonly copy: number;
  /** The duplicates of a task are alike, so each begins only after this run has. */
  readonly previous: string | undefined;
  readonly code: Code;
}

const nameOf = (task: string, copy: number): string =>
  [task, `${task} again`][copy] ?? `${task} again ${copy}`;

/** The originals come first. */
export function runsOf<Code>(
  tasks: Iterable<readonly [string, Code]>,
  duplication: number,
): readonly TaskRun<Code>[] {
  return Array.from({ length: duplication + 1 }, (_, copy) =>
    Array.from(tasks, ([original, code]) => {
      const previous = copy === 0 ? undefined : nameOf(original, copy - 1);
      return { name: nameOf(original, copy), original, copy, previous, code };
    }),
  ).flat();
}
