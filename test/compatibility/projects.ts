import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { exportedSpecs } from '../../checker/language/spec/exported-specs.ts';
import { entriesIn } from '../support/source-files.ts';
import { run } from '../unit/commands/cli/fake-io.ts';

/** Gives a project outside the repository some of its packages. */
export function linkPackages(project: string, names: readonly string[]): void {
  mkdirSync(join(project, 'node_modules'));
  for (const name of names)
    symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name), 'junction');
}

/** Imports the specs that the modules of a folder export. */
export async function specsIn(folder: string): Promise<readonly Spec[]> {
  const paths = entriesIn(folder).filter((path) => path.endsWith('.ts'));
  const modules = paths.map(async (path) => [path, await import(resolve(path))]);
  return exportedSpecs(Object.fromEntries(await Promise.all(modules)));
}

/** The paths of all traces that are saved below a folder. */
export const tracesIn = (folder: string): readonly string[] =>
  entriesIn(folder)
    .filter((path) => /counterexamples\/.+\/.+\.json$/.test(path))
    .toSorted();

/** Expects `replay` to confirm a trace, and returns its report. */
export async function expectToReplay(path: string, specs: readonly Spec[]): Promise<string> {
  const files = new Map([[path, readFileSync(path, 'utf8')]]);
  const { code, out, err } = await run(['replay', path], specs, { files });
  expect.soft(code, `${path}\n${out}${err}`).toBe(0);
  return out;
}

/** Times and texts may differ from those in a trace, but the violated property may not. */
export async function expectSameEnding(path: string, specs: readonly Spec[]): Promise<void> {
  const report = await expectToReplay(path, specs);
  const { name, shows } = JSON.parse(readFileSync(path, 'utf8')).property;
  if (shows !== 'violation') return;
  // The heading may also name a bound before the property, and its formal name after it.
  const violated = /^Violated[^:\n]*: (.*)$/m.exec(report)?.[1];
  expect([violated, violated?.replace(/ \(.*\)$/, '')], report).toContain(name);
}
