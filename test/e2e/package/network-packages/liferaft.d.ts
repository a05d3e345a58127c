// biome-ignore-all lint/style/noDefaultExport: These packages have no other exports.
declare module '@markwylde/liferaft' {
  import { EventEmitter } from 'node:events';
  export default class Raft extends EventEmitter {
    static readonly LEADER: number;
    readonly address: string;
    readonly state: number;
    readonly term: number;
    constructor(address: string, options: object);
    write(packet: unknown, done: () => void): void;
    join(address: string): void;
    command(command: string): Promise<void>;
  }
}
declare module '@markwylde/liferaft/log.js';
declare module 'memdown';
