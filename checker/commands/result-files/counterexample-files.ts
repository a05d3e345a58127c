/** Names, writes and lists the files in counterexamples/, where each trace is saved as JSON with its diagrams. */

import { createHash } from 'node:crypto';
import { ignoringErrors, thrownMessage } from '../../language/errors.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { MAX_DRAWN_STEPS } from '../../output/render/diagram.ts';
import { traceFromJson, traceToJson } from '../../output/render/trace-json.ts';
import { PAGE_MARK } from '../../output/report/guarantees/spec-page.ts';
import type { SpecResults } from '../../output/report/spec-results.ts';
import type { SavedFile } from '../../output/report/terminal.ts';
import { setActivity } from '../../search/limits/running-call.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { isAbandonedDraft } from '../io/drafts.ts';
import type { Files } from '../io/files.ts';

/** A file to be written or compared. `text` may throw, for instance if a diagram is too large. */
export interface TextFile<Content = string> {
  readonly path: string;
  text(): Content | Promise<Content>;
}

/** The folder of the counterexamples, with one folder for each spec. */
export const COUNTEREXAMPLES = 'counterexamples';

/**
 * The files of a counterexample: JSON to replay, a graph in DOT, and a diagram in SVG. They are named after the variant, or else
 * after the property. Equal traces give identical files.
 */
export function traceFiles(trace: Trace, path: string = defaultPath(trace)): readonly TextFile[] {
  const all = [
    { path: `${path}.json`, text: () => traceToJson(trace) },
    {
      path: `${path}.dot`,
      text: async () => (await import('../../output/render/formats/dot.ts')).traceToDot(trace),
    },
    { path: `${path}.svg`, text: () => traceToSvg(trace) },
  ];
  return trace.steps.length > MAX_DRAWN_STEPS ? all.slice(0, 1) : all;
}

/** The diagram of a trace. The renderer is loaded only when needed, because it delays the start of every command. */
export async function traceToSvg(trace: Trace): Promise<string> {
  const { traceToDiagram } = await import('../../output/render/trace-diagram.ts');
  const { diagramToSvg } = await import('../../output/render/diagram-svg.ts');
  return diagramToSvg(await traceToDiagram(trace));
}

/** The diagrams of those traces that are short enough to draw. */
export const diagramsOf = (traces: readonly Trace[]): Promise<readonly string[]> =>
  Promise.all(traces.filter(({ steps }) => steps.length <= MAX_DRAWN_STEPS).map(traceToSvg));

/** The path under which `--all` expects a trace, without the extension. */
export const defaultPath = ({ spec, variant, property }: Trace): string =>
  pathOf(spec, variant ?? property.name);

/**
 * Moves the path of a trace's files out of the folder of another spec. A spec outside the folder specs/ may have the name of another one:
 * then the path also has the name of its file.
 */
export function ownPath(path: string, spec: Spec, files: Files): string {
  const module = moduleOf(spec);
  if (module === undefined) return path;
  const folder = folderOf(spec.name);
  const mark = `"module": ${JSON.stringify(module)}`;
  const isFree = (file: string) => ignoringErrors(() => files.read(file)?.includes(mark) ?? true);
  // The traces that `--all` records name no module.
  const recorded = recordedPaths(spec).map((stem) => `${stem}.json`);
  const others = files
    .list(folder)
    .map((name) => `${folder}/${name}`)
    .filter((file) => file.endsWith('.json') && !recorded.includes(file));
  const hasNamesake = files.sizeOf(`specs/${spec.name}.ts`) > 0;
  return !hasNamesake && [`${path}.json`, ...others].every(isFree)
    ? path
    : inFolderOfModule(path, module);
}

/** A path at which a trace without the declared timing or faults of the network does not replace one that has them. */
export function besideDeclaredNetwork(path: string, { declared }: Trace, files: Files): string {
  const existing =
    declared && ignoringErrors(() => traceFromJson(files.read(`${path}.json`) ?? ''));
  return existing && existing.parameters['network'] !== 'any'
    ? inSubfolder('any-network', path)
    : path;
}

/** The path for a violation that `--all` did not expect: that of a plain check, unless a recorded trace belongs there. */
export function unexpectedPath(trace: Trace, spec: Spec, files: Files): string {
  const path = ownPath(defaultPath(trace), spec, files);
  return recordedPaths(spec).includes(path) ? inSubfolder(UNEXPECTED, path) : path;
}

const UNEXPECTED = 'unexpected';

/** The paths of the traces that `--all --update` records for a spec. */
const recordedPaths = ({ name, normalRun, variants }: Spec): readonly string[] =>
  [normalRun ?? [], Object.keys(variants)].flat().map((traceName) => pathOf(name, traceName));

/** The JSON files of the traces that go with the recorded results of a spec. A variant that misses a witness has none. */
export const tracePathsOf = (
  { name, normalRun }: Spec,
  { variants }: SpecResults,
): readonly string[] =>
  [normalRun ?? [], variants.flatMap((variant) => (variant.steps === null ? [] : variant.name))]
    .flat()
    .map((traceName) => `${pathOf(name, traceName)}.json`);

const inFolderOfModule = (path: string, module: string): string =>
  path.replace(COUNTEREXAMPLES, `${COUNTEREXAMPLES}/${fileNameOf(module)}`);

/** The `module` of a spec's traces. */
export const moduleOf = ({ file }: Spec): string | undefined =>
  file?.startsWith('specs/') ? undefined : file;

/** The path for the files of a second counterexample of a check: that of a variant is named after its property, too. */
export const secondaryPath = ({ spec, variant, property }: Trace): string =>
  pathOf(spec, `${variant ?? ''} ${property.name}`);

/** The same path in a subfolder, where its files cannot replace those of a check with the declared settings. */
export const inSubfolder = (folder: string, path: string): string =>
  path.replace(/[^/]*$/, `${folder}/$&`);

/** The path of the files of a counterexample, without the extension. @param name that of a variant, or else of a property */
const pathOf = (spec: string, name: string): string =>
  `${folderOf(spec)}/${collidingNames.has(`${spec}/${name}`) ? withDigest(name) : fileNameOf(name)}`;

/** The names of specs, and of their variants and properties, that would share the files of another one. */
const collidingNames = new Set<string>();

/**
 * Records the names that differ only in case or punctuation, so that they get distinct files. The first one keeps the shorter file name.
 */
export function recordNameCollisions(specs: readonly Spec[]): void {
  const add = (names: readonly string[], prefix = '') => {
    const all = [...new Set(names)];
    const files = all.map(fileNameOf);
    for (const [index, name] of all.entries())
      if (files.indexOf(files[index]!) < index) collidingNames.add(prefix + name);
  };
  add(specs.map(({ name }) => name));
  for (const { name, variants, properties } of specs)
    add([...Object.keys(variants), ...properties.map((property) => property.name)], `${name}/`);
}

/** The committed counterexample of a variant; undefined if the file is missing or is not a trace. */
export function readCommittedTrace(spec: string, variant: string, files: Files) {
  // The comparison of the files reports what is wrong with this one.
  return ignoringErrors(() => traceFromJson(files.read(`${pathOf(spec, variant)}.json`) ?? ''));
}

/** The name of a spec's page in its folder. */
export const PAGE = 'README.md';

/** Whether a file is a page that Holds has written. */
export const isOwnPage = (path: string, files: Files): boolean =>
  path.endsWith(`/${PAGE}`) &&
  ignoringErrors(() => files.read(path)?.startsWith(PAGE_MARK)) === true;

/**
 * The counterexample files that no check writes any more: of removed or renamed variants, of fixed violations, and of `--show`. Only files that Holds has
 * written are returned: traces whose content matches their path, their diagrams, abandoned drafts, and the pages of removed specs.
 * @param known `hasAllSpecs`: whether there are no other specs, so that the files of unknown specs are returned, too; `passing`: the names of the
 * specs that hold. The others need the diagrams of their violated properties
 */
export function findObsoleteFiles(
  specs: readonly Spec[],
  known: { readonly hasAllSpecs: boolean; readonly passing: readonly string[] },
  files: Files,
): readonly string[] {
  const expected = new Set(
    specs.flatMap((spec) => {
      const violated = known.passing.includes(spec.name) ? [] : spec.properties;
      return [...recordedPaths(spec), ...violated.map(({ name }) => pathOf(spec.name, name))];
    }),
  );
  const all = listSavedFiles(files);
  const others = all.filter((path) => path.endsWith('.json') && !expected.has(path.slice(0, -5)));
  const traces = others.flatMap((path) => {
    const trace = ignoringErrors(() => traceFromJson(files.read(path) ?? ''));
    // Holds has not written a file that is not a trace.
    if (trace === undefined) return [];

    const isSelected = known.hasAllSpecs || specs.some(({ name }) => name === trace.spec);
    const stem = path.slice(0, -5);
    const isOwn = [defaultPath(trace), inSubfolder(UNEXPECTED, defaultPath(trace))].includes(stem);
    const own = EXTENSIONS.map((extension) => `${stem}.${extension}`);
    return isSelected && isOwn ? own.filter((file) => all.includes(file)) : [];
  });
  const pages = specs.map(({ name }) => `${folderOf(name)}/${PAGE}`);
  const isStrayPage = (path: string) => !pages.includes(path) && isOwnPage(path, files);
  return [
    ...traces,
    ...all.filter(isAbandonedDraft),
    ...(known.hasAllSpecs ? all.filter(isStrayPage) : []),
  ];
}

const EXTENSIONS = ['json', 'dot', 'svg'];

/** Writes files. If one fails, its `failure` is set and the others are still written. */
export async function saveFiles(
  all: readonly TextFile<string | Uint8Array>[],
  files: Files,
): Promise<readonly SavedFile[]> {
  const saved: SavedFile[] = [];
  for (const { path, text } of all) {
    setActivity(`writing ${path}`);
    try {
      files.write(path, await text());
      saved.push({ path });
    } catch (error) {
      saved.push({ path, failure: firstLineOf(error) });
    }
  }
  setActivity(undefined);
  return saved;
}

/** The first line of an error's message. */
export const firstLineOf = (error: unknown): string => thrownMessage(error).split('\n', 1)[0] ?? '';

/** The folder of the counterexamples of a spec. A slash in its name makes a sub-folder. */
export const folderOf = (spec: string): string =>
  [
    COUNTEREXAMPLES,
    ...(collidingNames.has(spec) ? [withDigest(spec)] : spec.split('/').map(fileNameOf)),
  ].join('/');

/** The paths of all files of counterexamples. */
export const listSavedFiles = (files: Files, folder = COUNTEREXAMPLES): readonly string[] =>
  files.list(folder).flatMap((name) => {
    const path = `${folder}/${name}`;
    const children = listSavedFiles(files, path);
    return children.length === 0 ? [path] : children;
  });

/** The maximum size of a name in a path, so that an extension of five characters fits into the 255 bytes that file systems allow. */
const MAX_NAME_BYTES = 250;

/** The number of characters to which a longer name is truncated. */
const TRUNCATED_LENGTH = 40;

/** The names of devices, which Windows reserves even with an extension. */
const DEVICE = /^(con|prn|aux|nul|(com|lpt)\d)$/;

/**
 * The name of a variant, property or spec for a path: lower-case words joined by hyphens. If that is not a valid file name on every system,
 * it is truncated and gets a digest.
 */
export function fileNameOf(name: string): string {
  const slug = name
    .toLowerCase()
    .replaceAll(/[^\p{Letter}\p{Number}]+/gu, '-')
    .replaceAll(/^-|-$/g, '');
  return slug !== '' && !DEVICE.test(slug) && Buffer.byteLength(slug) <= MAX_NAME_BYTES
    ? slug
    : withDigest(name, slug);
}

function withDigest(name: string, slug = fileNameOf(name)): string {
  const digest = createHash('sha256').update(name).digest('hex').slice(0, 8);
  return `${[...slug].slice(0, TRUNCATED_LENGTH).join('')}-${digest}`.replace(/^-/, '');
}
