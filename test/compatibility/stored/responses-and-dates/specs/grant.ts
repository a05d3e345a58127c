import { inEveryOrder, invariant, type Spec, spec } from 'holds';

const LIFETIME = 60_000;

class Locks {
  expiresAt = 0;
  async acquire() {
    this.expiresAt = Date.now() + LIFETIME;
    return LIFETIME;
  }
}

/** Counts the lifetime from the response, although the server counts it from the request. */
async function hold({ locks }: { locks: Pick<Locks, 'acquire'> }) {
  const lifetime = await locks.acquire();
  return Date.now() + lifetime;
}

const world = () => ({ locks: new Locks() });
const tasks = { ann: hold };

const PROPERTY = 'the holder is at most ten seconds behind';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'grant', world: world(), tasks }),
  inEveryOrder({ name: 'grant-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'time passes between the grant of a lock and its response',
    faults: { lateStart: 0, slowCall: 0 },
    properties: [
      invariant(PROPERTY, ({ ann, locks }) => (ann.result ?? 0) <= locks.expiresAt + 10_000),
    ],
    variants: { 'slow-response': { set: { slowCall: 1 }, violates: PROPERTY } },
  }),
);
