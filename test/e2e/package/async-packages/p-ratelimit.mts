// A limiter without any running or waiting call must admit the next one.
import { inEveryOrder, invariant, spec } from 'holds';
import { pRateLimit } from 'p-ratelimit';

const work = () => new Promise((resolve) => setTimeout(resolve, 300));

function server() {
  const limit = pRateLimit({ concurrency: 1, maxDelay: 200 });
  let [open, wasRejectedWhileIdle] = [0, false];
  async function call() {
    const isIdle = open++ === 0;
    await limit(work).catch(() => {
      wasRejectedWhileIdle ||= isIdle;
    });
    open--;
  }
  return {
    ann: call,
    bob: call,
    cat: call,
    get wasRejectedWhileIdle() {
      return wasRejectedWhileIdle;
    },
  };
}

export const limiter = spec(inEveryOrder({ name: 'p-ratelimit', world: {}, tasks: { server } }), {
  about: 'three calls that take longer than maxDelay',
  properties: [invariant('an idle limiter admits', ({ server }) => !server.wasRejectedWhileIdle)],
});
