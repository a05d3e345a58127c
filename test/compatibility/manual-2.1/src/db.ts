// Your real client. The check never loads it, so its type is enough here.
export declare const db: {
  holderOf(seat: string): Promise<string | undefined>;
  give(seat: string, by: string): Promise<void>;
};
