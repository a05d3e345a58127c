/** Copies of the catalogue in which a test edits a model or a spec, as a user would. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import type { JsonReport } from '../../checker/output/report/json-types.ts';
import { folder, started } from '../unit/commands/cli/started.ts';

export const WITH_LEMMAS = ['raft', 'raft-reads', 'paxos', 'two-phase-commit', 'fencing'];

export const HOLDS = { code: 0, outcome: 'holds' };

/** No property is violated, but the change has left a part of the spec without effect. */
export const untested = (doubt: string) => ({ code: 1, outcome: 'holds', doubts: [doubt] });

/** As in a clone, a check replays these traces, and searches only for the planted bugs whose traces no longer fit. */
const SAVED_TRACES = WITH_LEMMAS.map((name) => `counterexamples/${name}`);

/** A new project with all models and specs. @param patches the names of files in `changes/` */
export function copyOfCatalogue(...patches: readonly string[]): string {
  const project = mkdtempSync(join(folder, 'project-'));
  for (const linked of ['checker', 'node_modules', 'package.json'])
    symlinkSync(resolve(linked), join(project, linked));
  for (const copied of ['models', 'specs', ...SAVED_TRACES])
    cpSync(copied, join(project, copied), { recursive: true });
  for (const name of patches)
    execFileSync('git', ['apply', resolve(`test/catalogue/changes/${name}.patch`)], {
      cwd: project,
    });
  return project;
}

export function editModel(project: string, model: string, right: string, wrong: string): void {
  const file = join(project, 'models', `${model}.ts`);
  const source = readFileSync(file, 'utf8');
  expect(source).toContain(right);
  writeFileSync(file, source.replace(right, wrong));
}

/** Deletes the lines that begin with `...lemma` from the specs, and their import, as the manual describes. */
export function deleteLemmas(project: string): void {
  for (const name of WITH_LEMMAS) {
    const file = join(project, 'specs', `${name}.ts`);
    const source = readFileSync(file, 'utf8');
    writeFileSync(file, source.replaceAll(/^( *\.\.\.lemma|import .*-lemmas\.ts).*\n/gm, ''));
  }
}

/** Checks a spec of a project, in its default scopes or in one, and returns the report, the violated properties and the codes that void a pass. */
export async function checkIn(project: string, spec: string, scope?: string) {
  const args = [spec, '--workers=1', '--format=json', ...(scope ? ['--scope', scope] : [])];
  const { code, out } = await started(args, 'check', {}, project);
  const report: JsonReport = JSON.parse(out);
  const { outcome, properties } = report;
  const violated = properties.filter(({ status }) => status === 'violated').map(({ name }) => name);
  const doubts = report.diagnostics.filter(({ voidsPass }) => voidsPass).map((one) => one.code);
  return { code, outcome, scope: report.scope, properties, violated, doubts };
}
