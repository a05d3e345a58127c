import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { UsageError } from '../../../../language/errors.ts';
import { readingsSoFar } from '../../outside-world.ts';
import type { IndexPath } from '../search/parent-pointers.ts';
import type { Layout } from '../slots/slots.ts';
import { GrowingFile, type Written, writing } from './growing-file.ts';
import { Lock } from './lock.ts';

/** The version of the file format. Increase it when the form or the meaning of the files changes. */
const FORMAT = 6;
/** Earlier formats whose searches begin anew by themselves. */
const OUTDATED = [3, 4, 5];
const CHECKPOINT = 'checkpoint';
/** In format 5, the only file of a search that kept its states in memory. */
const DEPTH = 'depth';

/** The name of the digest of the program with its models, in a `Question`. */
export const PROGRAM = 'version of the models or of Holds';

/** The inputs of a search, by name. A search can only be continued with equal inputs. */
export type Question = Readonly<Record<string, string>>;

/** All to go on with a search, besides what is in the other files. */
export interface Checkpoint {
  readonly states: number;
  /** The number of the next state to expand, and the end of its level. */
  readonly at: number;
  readonly end: number;
  readonly depth: number;
  readonly levels: readonly number[];
  readonly unreduced: number;
  readonly transitions: number;
  /** How often the steps with each label were taken, and how many each bound has cut. */
  readonly taken: readonly number[];
  readonly cuts: readonly number[];
  readonly found: readonly {
    readonly property: number;
    readonly indexPath: IndexPath;
    readonly step?: number | undefined;
  }[];
  /** See `Samples`. */
  readonly apart: number;
  readonly sampled: readonly (readonly number[])[];
  readonly layout: Layout;
}

/** The content of the file that names all others. */
interface Manifest {
  readonly question: Question;
  /** The version of Holds. Another one may number values differently. */
  readonly holds?: string;
  /** See `readingsSoFar`. */
  readonly readings: Readonly<Record<string, string>>;
  readonly progress: Checkpoint;
  readonly files: Readonly<Record<string, Written>>;
}

/** The folder of one search. A checkpoint replaces the one before atomically, so the folder is valid at any moment. */
export class Folder {
  readonly #path: string;
  readonly #question: Question;
  readonly #holds: string;
  readonly #lock: Lock;
  /** The last checkpoint; undefined if there is none. */
  saved: Checkpoint | undefined;
  /** Whether the search begins anew, since another version of Holds has begun it. */
  isOutdated: true | undefined;
  readonly #files = new Map<string, GrowingFile>();
  #readings: Manifest['readings'] = {};

  private constructor(path: string, question: Question, holds: string, lock: Lock) {
    this.#path = path;
    this.#question = question;
    this.#holds = holds;
    this.#lock = lock;
  }

  /**
   * Opens a folder for this process alone, until it calls `close`.
   * @param holds the version of Holds
   * @param isAlone whether the caller knows that no other process uses the folder, which is not visible for one on another machine
   * @throws UsageError if the folder cannot be written, is damaged, or has other files, another search or another process
   */
  static async open(
    path: string,
    question: Question,
    { holds = '', isAlone = false }: { holds?: string | undefined; isAlone?: boolean } = {},
  ): Promise<Folder> {
    const folder = new Folder(path, question, holds, await lockOf(path, isAlone));
    try {
      folder.#read();
      return folder;
    } catch (error) {
      folder.close();
      throw error;
    }
  }

  /** Lets other processes use the folder. */
  close(): void {
    for (const file of this.#files.values()) file.close();
    this.#files.clear();
    this.#lock.release();
  }

  get bytes(): number {
    return this.#names().reduce((sum, name) => sum + statSync(join(this.#path, name)).size, 0);
  }

  /** Deletes the search. */
  clear(): void {
    this.saved = undefined;
    this.#keepOnly([]);
  }

  /** A file with a part of the search: that of the last checkpoint, or a new one. */
  file(name: string): GrowingFile {
    const known = this.#files.get(name);
    if (known !== undefined) return known;
    const file = new GrowingFile(join(this.#path, name));
    this.#files.set(name, file);
    return file;
  }

  /** @throws UsageError if another process has taken over */
  refuseSuccessor(): void {
    if (!this.#lock.isHeld) throw this.#refusal('another process has taken over its search');
  }

  /** @throws UsageError if a variable or a file that the model reads has changed since the checkpoint */
  refuseOtherReadings(): void {
    const now = readingsSoFar();
    const other = Object.entries(this.#readings).find(
      ([name, found]) => (now[name] ?? found) !== found,
    );
    if (other !== undefined)
      throw this.#refusal(
        `the model reads ${other[0]}, which has changed since the search was begun. Change it back, name another folder, or delete this one`,
      );
  }

  /** The error if the functions of the model do not answer as before. */
  get otherAnswers(): UsageError {
    return this.#refusal(
      'the functions of the model give other answers than when its search was begun: they depend on something outside of the program. Name another folder, or delete this one',
    );
  }

  /**
   * Stores a checkpoint, and deletes all files but these.
   * @throws UsageError as `refuseSuccessor`
   */
  save(progress: Checkpoint, names: readonly string[]): void {
    this.refuseSuccessor();
    for (const name of names) this.file(name).sync();
    const manifest: Manifest = {
      ...{ question: this.#question, holds: this.#holds, readings: readingsSoFar(), progress },
      files: Object.fromEntries(names.map((name) => [name, this.file(name).written])),
    };
    const text = JSON.stringify(manifest);
    const path = join(this.#path, CHECKPOINT);
    writing(() =>
      writeFileSync(`${path}.next`, `${FORMAT} ${crc32(text)}\n${text}`, { flush: true }),
    );
    renameSync(`${path}.next`, path);
    syncFolder(this.#path);
    this.#keepOnly([CHECKPOINT, ...names]);
  }

  #read(): void {
    const path = join(this.#path, CHECKPOINT);
    if (!existsSync(path)) {
      if (existsSync(join(this.#path, DEPTH))) this.isOutdated = true;
      return;
    }
    const { format, manifest } = this.#manifest(readFileSync(path, 'utf8'));
    if (format !== FORMAT || manifest.holds !== this.#holds) this.isOutdated = true;
    const other = Object.entries(this.#question).find(
      // The program contains Holds.
      ([part, text]) => manifest.question[part] !== text && !(this.isOutdated && part === PROGRAM),
    );
    if (other !== undefined)
      throw this.#refusal(
        `it has a search of another ${other[0]}. Name another folder, or delete this one`,
      );
    if (this.isOutdated) {
      this.clear();
      return;
    }
    this.#readings = manifest.readings;
    this.refuseOtherReadings();
    this.#keepOnly([CHECKPOINT, ...Object.keys(manifest.files)]);
    for (const [name, written] of Object.entries(manifest.files)) {
      const place = join(this.#path, name);
      const file = existsSync(place) ? new GrowingFile(place, written) : undefined;
      if (file !== undefined) this.#files.set(name, file);
      if (!file?.isWhole) throw this.#damaged(name);
    }
    this.saved = manifest.progress;
  }

  #manifest(text: string): { readonly format: number; readonly manifest: Manifest } {
    const [, format = FORMAT, sum, manifest = ''] = /^(\d+) (\d+)\n(.*)$/s.exec(text) ?? [];
    if (![FORMAT, ...OUTDATED].includes(Number(format)))
      throw this.#refusal('its search was begun by another version of Holds');
    if (Number(sum) !== crc32(manifest)) throw this.#damaged(CHECKPOINT);
    return { format: Number(format), manifest: JSON.parse(manifest) };
  }

  #keepOnly(kept: readonly string[]): void {
    for (const name of this.#names()) {
      if (kept.includes(name) || name === this.#lock.name) continue;
      this.#files.get(name)?.close();
      this.#files.delete(name);
      rmSync(join(this.#path, name));
    }
  }

  #names(): readonly string[] {
    return readdirSync(this.#path);
  }

  #damaged(name: string): UsageError {
    return this.#refusal(`its file ${name} is damaged. Delete it to begin anew`);
  }

  #refusal(why: string): UsageError {
    return refusal(this.#path, why);
  }
}

const refusal = (path: string, why: string): UsageError =>
  new UsageError(`--disk ${path} cannot be used: ${why}.`);

/** Creates a folder if need be, and locks it. @throws UsageError if it has other files, is in use or cannot be written */
async function lockOf(path: string, isAlone: boolean): Promise<Lock> {
  let lock: Awaited<ReturnType<typeof Lock.of>>;
  try {
    create(path);
    const other = readdirSync(path).find((name) => !OWN_FILE.test(name));
    if (other !== undefined)
      throw refusal(
        path,
        `it has other files, such as ${other}. Name an empty folder, or a new one`,
      );
    lock = await Lock.of(path, isAlone);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw refusal(path, `it cannot be written: ${error instanceof Error ? error.message : error}`);
  }
  if (lock instanceof Lock) return lock;
  throw refusal(path, `process ${lock.pid} of ${lock.host} uses it`);
}

/** Also the files of earlier formats. */
const OWN_FILE =
  /^(keys|origins|calls|rows-\d+|(keys|tables)-\d+-\d+|checkpoint(\.next)?|depth|process(-\d+|\.next)?)$/;

/** Creates a folder. Its parents come first: where a folder cannot be, as in /proc, Node.js never returns if it is to create them. */
function create(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  if (!existsSync(dirname(path))) create(dirname(path));
  mkdirSync(path);
}

/** Waits until the names of the files in a folder have reached the disk. */
function syncFolder(path: string): void {
  // Windows cannot open folders.
  if (process.platform === 'win32') return;
  const folder = openSync(path, 'r');
  try {
    writing(() => fsyncSync(folder));
  } finally {
    closeSync(folder);
  }
}
