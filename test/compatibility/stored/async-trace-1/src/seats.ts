import { db } from './db.ts';

/** The seats that this server has claimed. */
export const claimed = new Set<string>();

export async function take(seat: string, by: string, claimsFirst: boolean): Promise<string> {
  if (claimed.has(seat)) return 'taken';
  if (claimsFirst) claimed.add(seat);
  if ((await db.holderOf(seat)) !== undefined) return 'taken';
  claimed.add(seat);
  await db.give(seat, by);
  return 'yours';
}
