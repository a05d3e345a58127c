// Correct and broken ways to apply an effect once, written against interfaces that both fakes and real servers implement.
import { sleep } from './setup.ts';

/** Named numbers, which begin at 0. Each method is one request. */
export interface Store {
  get(key: string): Promise<number>;
  put(key: string, value: number): Promise<unknown>;
  add(key: string, amount: number): Promise<number>;
  /** Writes only if the present value is `expected`, and returns whether it was. */
  swap(key: string, expected: number, value: number): Promise<boolean>;
  /** Adds 1 to `n`, unless this idempotency key has been used. */
  addOnce(key: string): Promise<unknown>;
  /** Writes `n`, unless it has been written with a later token. */
  putFenced(token: number, value: number): Promise<unknown>;
}

/** One lock that belongs to a session. */
export interface Session {
  lock(): Promise<unknown>;
  tryLock(): Promise<boolean>;
  unlock(): Promise<unknown>;
}

export type Verdict = 'holds' | 'violated';

/** A design is correct if `n` is 1 whenever its task has returned. The task runs again after an error or a crash. */
export interface Design {
  readonly verdict: Verdict;
  /** The verdict on fakes, if the manual's table of faults says that they leave something out. */
  readonly onFakes?: Verdict;
  run(store: Store, session: Session): Promise<unknown>;
}

const correct = (run: Design['run']): Design => ({ verdict: 'holds', run });
const broken = (run: Design['run']): Design => ({ verdict: 'violated', run });

async function lookThenAdd(store: Store): Promise<void> {
  if ((await store.get('n')) === 0) await store.add('n', 1);
}

export const DESIGNS: Readonly<Record<string, Design>> = {
  'a blind retry': broken((store) => store.add('n', 1)),
  'an absolute write': correct((store) => store.put('n', 1)),
  'an idempotency key': correct((store) => store.addOnce('key')),
  'a new key for each attempt': broken((store) => store.addOnce(crypto.randomUUID())),
  'a look before the write': broken(lookThenAdd),
  'a wait before that look': broken((store) => sleep(5000).then(() => lookThenAdd(store))),
  'compare and swap': correct((store) => store.swap('n', 0, 1)),
  'read, modify and write': broken(async (store) => store.put('n', (await store.get('n')) + 1)),
  'a claim before the work': broken(async (store) => {
    if (await store.swap('mark', 0, 1)) await store.add('n', 1);
  }),
  'a mark after the work': broken(async (store) => {
    if ((await store.get('mark')) === 1) return;
    await store.add('n', 1);
    await store.put('mark', 1);
  }),
  'a mark after idempotent work': correct(async (store) => {
    if ((await store.get('mark')) === 1) return;
    await store.addOnce('key');
    await store.put('mark', 1);
  }),
  'an undo before the work': broken(async (store) => {
    await store.put('n', 0);
    await store.add('n', 1);
  }),
  'a draft and a final write': broken(async (store) => {
    for (const value of [2, 1]) await store.put('n', value);
  }),
  'the same with a fencing token': correct(async (store) => {
    const token = await store.add('token', 1);
    for (const value of [2, 1]) await store.putFenced(token, value);
  }),
  'a blocking lock': correct(async (store, session) => {
    await session.lock();
    await store.put('n', 1);
    await session.unlock();
  }),
  'a lock that does not cover the connection of the write': broken(async (store, session) => {
    await session.lock();
    await lookThenAdd(store);
    await session.unlock();
  }),
  'work that is skipped if the lock is taken': {
    verdict: 'violated',
    onFakes: 'holds',
    async run(store, session) {
      if (!(await session.tryLock())) return;
      await store.put('n', 1);
      await session.unlock();
    },
  },
};
