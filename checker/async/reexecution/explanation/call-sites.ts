/** Finds the line of the user's code that issued each SQL statement or Redis command, for counterexamples. */

import { getOrCreate, minBy } from '../../../language/collections.ts';
import { formatLocation, type SourceLocation } from '../../../language/findings/source-location.ts';
import { captureStack, userFrames } from '../../../language/findings/stack.ts';
import { currentOwner } from '../../runtime/live-context.ts';
import { builtIn } from '../../runtime/shared.ts';
import type { RequestStack } from '../../servers/contract.ts';
import type { LoggedStep } from '../step-log.ts';
import { Task } from '../task.ts';

const hooks = builtIn?.('node:async_hooks');

/** Enough frames to reach the user's code from within an ORM and its driver. */
const STACK_DEPTH = 50;

/** A stack, and the one that has created the promise or callback in which it runs. */
interface Capture {
  readonly error: { readonly stack?: string };
  readonly parent: Capture | undefined;
}

/** Finds the user's code behind a request. A driver mostly writes in a later callback, so each callback records its stack. That is slow. */
export class CallSites {
  readonly #byResource = new WeakMap<object, Capture>();
  /** The captures since the last request. */
  #recent: Capture[] = [];
  readonly #hook = hooks?.createHook({
    init: (_id, _type, _trigger, resource) => {
      if (currentOwner() instanceof Task) this.#byResource.set(resource, this.#capture());
    },
  });

  trackDuring<Result>(execution: () => Promise<Result>): Promise<Result> {
    this.#hook?.enable();
    return execution().finally(() => this.#hook?.disable());
  }

  /** Is called while a client writes. If that callback was scheduled before the query, as in postgres.js, the code that ran last counts. */
  captureRequest(): RequestStack {
    const [current, recent] = [this.#capture(), this.#recent];
    this.#recent = [];
    return () => {
      const chain: Capture[] = [];
      for (let link: Capture | undefined = current; link; link = link.parent) chain.push(link);
      return userFrames([...chain, ...recent.toReversed()].find(isInUserCode)?.error);
    };
  }

  #capture(): Capture {
    const parent = hooks && this.#byResource.get(hooks.executionAsyncResource());
    const capture = { error: captureStack(STACK_DEPTH), parent };
    this.#recent.push(capture);
    return capture;
  }
}

/** Code that only awaits the running function may be anything, even the test that awaits the check. */
const isInUserCode = ({ error }: Capture): boolean =>
  userFrames({ stack: error.stack?.split('    at async ')[0] }).length > 0;

/**
 * The line that has issued each statement. A helper such as `query` issues many, so the frame with the fewest distinct statements is
 * chosen.
 */
export function sourcesOf(lines: readonly LoggedStep[]): readonly (SourceLocation | undefined)[] {
  const stacks = lines.map(({ statement }) => statement?.stack?.() ?? []);
  const signatures = new Map<string, Set<string | undefined>>();
  for (const [index, frames] of stacks.entries())
    for (const location of frames.map(formatLocation))
      getOrCreate(signatures, location, () => new Set()).add(lines[index]?.statement?.signature);
  const count = (frame: SourceLocation) => signatures.get(formatLocation(frame))?.size ?? 0;
  return stacks.map((frames) => {
    const frame = minBy(frames, count);
    return frame && { file: frame.file, line: frame.line };
  });
}
