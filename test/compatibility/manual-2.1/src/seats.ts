import { db } from './db.ts';

const taken = new Set<string>();

export async function take(seat: string, by: string): Promise<string> {
  if (taken.has(seat) || (await db.holderOf(seat)) !== undefined) return 'taken';
  taken.add(seat);
  await db.give(seat, by);
  return 'yours';
}
