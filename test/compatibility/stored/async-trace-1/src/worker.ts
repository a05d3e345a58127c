import { bank } from './bank.ts';

export interface Jobs {
  next(): Promise<{ id: number; amount: number } | undefined>;
  done(id: number): Promise<void>;
}

/** Charges the customer for the next job, and retries once after a second. */
export async function work(jobs: Jobs, isIdempotent: boolean): Promise<string> {
  const job = await jobs.next();
  if (job === undefined) return 'idle';
  const charge = () =>
    bank.charge(job.amount, isIdempotent ? `job-${job.id}` : crypto.randomUUID());
  try {
    await charge();
  } catch {
    await new Promise((resume) => setTimeout(resume, 1000));
    await charge();
  }
  await jobs.done(job.id);
  return 'charged';
}
