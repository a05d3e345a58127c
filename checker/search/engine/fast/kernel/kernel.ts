import { readFileSync } from 'node:fs';

/** A variable of the compiled loops. */
interface Variable {
  value: number;
}

/** The exports of the compiled loops, which `source/` describes. Addresses are in bytes; those from 2 GB on come back as negative numbers. */
export interface Kernel {
  readonly rowSize: Variable;
  readonly slotSize: Variable;
  readonly slotsEnd: Variable;
  sumUp(row: number): void;

  readonly readers: Variable;
  readonly memo: Variable;
  readonly memoMask: Variable;
  recall(reader: number, row: number): number;
  remember(entry: number, row: number): number;
  place(entry: number): void;
  findUnknown(reader: number, rows: number, count: number, numbers: number): number;

  readonly firstReader: Variable;
  readonly lastReader: Variable;
  readonly answers: Variable;
  readonly mostInFlight: Variable;
  readonly mostRoom: Variable;
  readonly conditions: Variable;
  readonly cuts: Variable;
  readonly alive: Variable;
  readonly others: Variable;
  readonly keys: Variable;
  readonly infos: Variable;
  readonly found: Variable;
  readonly mostFound: Variable;
  readonly recent: Variable;
  readonly transitions: Variable;
  readonly counts: Variable;
  readonly filters: Variable;
  lookUp(block: number, count: number): void;
  expand(block: number, from: number, count: number): number;
  keep(numbers: number, count: number, rows: number): void;
  make(block: number, rows: number): void;
  weighRows(rows: number): void;
  weighSteps(answer: number, row: number): void;
  weighWrites(answer: number, row: number): void;

  readonly input: Variable;
  readonly fresh: Variable;
  readonly table: Variable;
  readonly firstRegion: Variable;
  readonly regions: Variable;
  readonly lines: Variable;
  insert(count: number, first: number): number;
  grow(lines: number): void;
}

/** What the loops ask of a model, see `source/answers.ts` and `source/expand.ts`. */
export interface KernelHost {
  learn(reader: number, row: number): number;
  enable(faults: number, room: number): number;
}

// Relative to this folder's siblings: see `BASE_URL` in loading/run-script.cjs.
const FILE = new URL('../kernel/kernel.wasm', import.meta.url);

let compiled: WebAssembly.Module | undefined;

/** The loops, working in a memory. */
export function kernelIn(memory: WebAssembly.Memory, model: KernelHost): Kernel {
  compiled ??= new WebAssembly.Module(readFileSync(FILE));
  const { exports } = new WebAssembly.Instance(compiled, {
    env: { memory },
    answers: { learn: (reader: number, row: number) => model.learn(reader, row >>> 0) },
    expand: { enable: (faults: number, room: number) => model.enable(faults, room) },
  });
  // A test compares the module with its source.
  return exports as unknown as Kernel;
}

/** All that can be addressed but one page, since V8 cannot make an array of 4 GB. */
const MOST_PAGES = 2 ** 16 - 1;
const FEWEST_PAGES = 2 ** 12;

/**
 * A memory that never moves or grows: as large as the machine allows, since pages cost nothing before they are written.
 * @throws RangeError if no addresses are left
 */
export function newMemory(): WebAssembly.Memory {
  for (let pages = MOST_PAGES; pages >= FEWEST_PAGES; pages = Math.floor(pages / 2))
    try {
      return new WebAssembly.Memory({ initial: pages, maximum: pages, shared: true });
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  throw new RangeError(
    'Array buffer allocation failed: no addresses are left for a memory. Each takes 10 GB of them, and of the machine only what is written: raise the limit of addresses (ulimit -v)',
  );
}
