// The parts of these packages that the harness uses. They have no types of their own.
// biome-ignore-all lint/style/noDefaultExport: the packages have only default exports.

declare module 'liferaft' {
  export interface Packet {
    readonly type: string;
    readonly term: number;
  }

  export default class LifeRaft {
    static readonly states: readonly string[];
    readonly state: number;
    readonly term: number;
    readonly votes: { readonly for: string | null };
    constructor(address: string, options: { Log: unknown; adapter: () => unknown });
    join(address: string, write: (packet: Packet) => void): void;
    emit(event: 'data', packet: Packet, reply: (packet?: Packet) => void): void;
  }
}

declare module 'liferaft/log' {
  export default class Log {}
}

declare module 'memdown' {
  export default function memdown(): unknown;
}
