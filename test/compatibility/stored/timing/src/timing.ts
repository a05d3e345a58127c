/** A spec that holds without waits has a variant with the default budgets, so the trace of that variant needs a wait. */
export const NO_WAITS = { lateStart: 0, slowCall: 0 };
export const DEFAULT_WAITS = { lateStart: 1, slowCall: 1 };

export const sleep = (milliseconds: number) =>
  new Promise<void>((resolve) => setTimeout(resolve, milliseconds));

/** A fake that lists the effects of the code. */
export class Ledger {
  entries: string[] = [];
  async add(entry: string) {
    this.entries.push(entry);
  }
  async addOnce(entry: string) {
    if (!this.entries.includes(entry)) this.entries.push(entry);
  }
  async has(entry: string) {
    return this.entries.includes(entry);
  }
}
