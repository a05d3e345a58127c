/** The client of a database, which other modules import. */
export const db = {
  async bookingsOf(_slot: string): Promise<number> {
    throw new Error('There is no database here.');
  },
  async insert(_slot: string, _by: string): Promise<void> {
    throw new Error('There is no database here.');
  },
};
