import { conditionOf } from './coverage/conditions.mjs';
import { Probes } from './coverage/probes.mjs';
import { Syntax } from './coverage/syntax.mjs';
import { UserModule } from './user-module.mjs';

/**
 * Maps positions in the running bundle back to the user's source files, and describes their coverage probes, for warnings and coverage
 * reports. The methods are documented in `user-code.d.mts`.
 */
export class UserCode {
  #script;
  #readTable;
  #table;
  #modules = new Map();
  #probes = new Map();

  constructor(script, readTable) {
    this.#script = script;
    this.#readTable = readTable;
  }

  locate(line, column) {
    const entry = this.#entries.find(({ row, rows }) => line > row && line <= row + rows);
    return entry && this.#moduleOf(entry).locate(line - 1 - entry.row, column - 1);
  }

  linesWithCode(file) {
    const entries = this.#entries.filter(({ sources }) =>
      Object.values(sources).some((source) => source.file === file),
    );
    const segments = entries.flatMap((entry) => this.#moduleOf(entry).segments);
    return [...new Set(segments.flatMap(({ source, line }) => (source.file === file ? line : [])))];
  }

  moduleProbes(ids) {
    const entries = this.#entries.filter(({ firstProbe, probes }) =>
      ids.some((id) => id >= firstProbe && id < firstProbe + probes),
    );
    const probesByEntry = entries.map((entry) => this.#probesOf(entry));
    let syntax;
    return entries.flatMap((entry, index) => {
      const module = this.#moduleOf(entry);
      const spanOf = (code) => module.spanOf([code].flat()[0].start, [code].flat().at(-1).end);
      const { path } = entry;
      const { bundledNames } = this.#table;
      return probesByEntry[index].all.map((probe) => ({
        id: probe.id,
        module: path,
        kind: probe.fn === undefined ? 'branch' : probe.condition ? 'callback' : 'function',
        parent: probe.parent?.id ?? -1,
        predecessor: probe.predecessor?.id ?? -1,
        span: () => spanOf(probe.code),
        condition: () => {
          if (probe.condition === undefined) return undefined;
          syntax ??= new Syntax(probesByEntry.flatMap(({ statements }) => statements));
          const idOf = (fn) => probesByEntry.map((probes) => probes.idOf(fn)).find((id) => id >= 0);
          return conditionOf(probe, { syntax, idOf, spanOf, path, bundledNames });
        },
      }));
    });
  }

  get #entries() {
    this.#table ??= this.#readTable();
    return this.#table.modules;
  }

  #moduleOf(entry) {
    if (!this.#modules.has(entry)) this.#modules.set(entry, new UserModule(this.#script, entry));
    return this.#modules.get(entry);
  }

  /** The same traversal of the same code finds the probes that the bundler inserted, with the same ids. */
  #probesOf(entry) {
    if (!this.#probes.has(entry))
      this.#probes.set(entry, new Probes(this.#moduleOf(entry).code, entry.firstProbe));
    return this.#probes.get(entry);
  }
}
