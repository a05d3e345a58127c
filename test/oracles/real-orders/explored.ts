import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, type Spec } from '../../../checker/index.ts';
import { PROGRAMS, run } from './programs.ts';

const RECORDED: Record<string, readonly string[]> = JSON.parse(
  readFileSync(new URL('orders.json', import.meta.url), 'utf8'),
);

export interface Search {
  /** Runs the program, with this function for its requests. */
  task(request: () => Promise<unknown>): Promise<void>;
  /** With this property, a search by re-execution ends once it has explored the recorded orders. */
  readonly untilFound: ReturnType<typeof orderIsMissing>;
}

const orderIsMissing = (isMissing: () => boolean) => atEnd('an order is missing', isMissing);

/**
 * Checks that a search explores each recorded order, with at most one pause.
 * @param isChosen whether to try the program with this number in each family
 * @param knownMisses the recorded orders that this kind of search does not explore
 */
export async function expectExplored(
  specOf: (search: Search) => Spec,
  isChosen: (number: number) => boolean,
  knownMisses: Readonly<Record<string, readonly string[]>> = {},
): Promise<void> {
  for (const { name, program } of PROGRAMS.filter(({ number }) => isChosen(number))) {
    const open = new Set(RECORDED[name]);
    const subject = specOf({
      task: async (request) => void open.delete(await run(program, request)),
      untilFound: orderIsMissing(() => open.size > 0),
    });
    for (let pause = 0; pause <= 1 && open.size > 0; pause++)
      await check(subject, { set: { pause } });
    expect.soft([...open], name).toEqual(knownMisses[name] ?? []);
  }
}
