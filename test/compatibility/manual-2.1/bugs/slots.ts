import { inEveryOrder, invariant, spec } from 'holds';

class Slot {
  guests: string[] = [];
  async isFree() {
    return this.guests.length === 0;
  }
  async insert(guest: string) {
    this.guests.push(guest);
  }
}

/** Runs functions one at a time. */
class Mutex {
  #last: Promise<unknown> = Promise.resolve();

  run<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => {});
    return result;
  }
}

function server({ slot }: { slot: Pick<Slot, 'isFree' | 'insert'> }) {
  const mutex = new Mutex();
  const book = (guest: string) =>
    mutex.run(async () => (await slot.isFree()) && slot.insert(guest));
  return { ann: () => book('ann'), bob: () => book('bob') };
}

const bookingSpec = (name: string, tasks: Record<string, typeof server>) =>
  spec(inEveryOrder({ name, world: { slot: new Slot() }, tasks }), {
    about: 'bookings guarded by an in-memory mutex',
    properties: [invariant('at most one booking', ({ slot }) => slot.guests.length < 2)],
  });

export const oneServer = bookingSpec('slots', { server });
export const twoServers = bookingSpec('slots-on-two-servers', { a: server, b: server });
