import { Mutex } from 'async-mutex';
import { book } from './booking.ts';
import { db } from './database.ts';

/** This server looks for a booking and makes one, one request at a time. */
const mutex = new Mutex();

export const bookGuarded = (slot: string, by: string): Promise<string> =>
  mutex.runExclusive(() => book(db, slot, by));
