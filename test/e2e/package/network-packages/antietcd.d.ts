declare module 'antietcd' {
  // biome-ignore lint/style/noDefaultExport: The package has no other export.
  export default class AntiEtcd {
    readonly etctree: { dump(): { state: { children?: object } } };
    readonly cluster: { raft: { state: string; term: number } };
    constructor(options: object);
    start(): Promise<void>;
    put(request: { key: string; value: string }): Promise<unknown>;
  }
}
