// The package ot has no declarations. These cover what `ot.mts` uses.
declare module 'ot' {
  export class TextOperation {
    static fromJSON(parts: (string | number)[]): TextOperation;
    retain(count: number): this;
    insert(text: string): this;
    delete(count: number): this;
    apply(text: string): string;
    toJSON(): (string | number)[];
  }
  export class Client {
    constructor(revision: number);
    applyClient(edit: TextOperation): void;
    applyServer(edit: TextOperation): void;
    serverAck(): void;
    serverReconnect(): void;
  }
  export class Server {
    document: string;
    constructor(document: string);
    receiveOperation(revision: number, edit: TextOperation): TextOperation;
  }
}
