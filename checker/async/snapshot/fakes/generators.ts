/** Supports methods of snapshotted fakes that are async generators. */

import { isAsyncGenerator } from '../../tasks/values/members.ts';
import type { CallFake } from '../replay/process-replay.ts';
import type { Fake } from './fake.ts';

/** For a browser, async generators are compiled to ordinary functions, so any method may be one. */
const ARE_COMPILED = !isAsyncGenerator(async function* () {});

/** A fake responds to the call of an async generator with all its items. This turns the response back into a generator. */
export function withGenerators({ generators }: Fake, callFake: CallFake): CallFake {
  if (ARE_COMPILED)
    return (...call) => {
      const response = callFake(...call);
      return Object.assign(response, { [Symbol.asyncIterator]: () => generatorOf(() => response) });
    };
  if (generators.size === 0) return callFake;
  return (fakeName, method, args) =>
    generators.has(method)
      ? generatorOf(() => callFake(fakeName, method, args))
      : callFake(fakeName, method, args);
}

/** As with any generator, nothing happens until the first item is requested. */
function generatorOf(request: () => Promise<unknown>): Promise<unknown> {
  async function* items() {
    for (const item of Object(await request())) yield item;
  }
  // The client's type is that of the fake's method.
  return items() as never;
}
