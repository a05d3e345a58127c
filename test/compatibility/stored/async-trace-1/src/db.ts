/** The real client, which is never loaded in a check. */
export const db = {
  async holderOf(_seat: string): Promise<string | undefined> {
    throw new Error('This calls the real database.');
  },
  async give(_seat: string, _to: string): Promise<void> {},
};
