/** The real client, which a fake replaces. */
export const bank = {
  async charge(_amount: number, _key: string): Promise<void> {
    throw new Error('This calls the real bank.');
  },
};
