import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { guaranteesOf } from '../../../../../checker/commands/result-files/guarantees/guarantees-of.ts';
import { configureScopes } from '../../../../../checker/language/spec/configuration.ts';
import type { GuaranteeChange } from '../../../../../checker/output/report/guarantees/changes.ts';
import type { SpecResults } from '../../../../../checker/output/report/spec-results.ts';
import { projectWith } from '../../../loading/door.ts';
import { interruptAt, started } from '../../cli/started.ts';
import { type Edit, HARMLESS, MODEL, SPEC, WEAKENINGS } from './edited-specs.ts';

const project = projectWith({});
const RESULTS = join(project, 'counterexamples/results.json');
const nameOf = (edit: string) => edit.replaceAll(' ', '-');

function writeSpec(name: string, [from, to]: Edit = ['', '']): void {
  const [model = '', spec = ''] = [MODEL, SPEC].map((source) => source.replace(from, to));
  if (from !== '') expect(model + spec, name).not.toBe(MODEL + SPEC);
  writeFileSync(join(project, `models/${name}.ts`), model);
  writeFileSync(join(project, `specs/${name}.ts`), spec.replaceAll('NAME', name));
}

let original: SpecResults;
let changes: readonly GuaranteeChange[];
let changesFromFormat3: readonly GuaranteeChange[];

// One command compares all edited copies with the results of the original, since the digests must work on the command's bundle.
beforeAll(async () => {
  mkdirSync(join(project, 'models'));
  writeSpec('original');
  const update = await started(['--all', '--update', '--workers', '1'], 'check', {}, project);
  expect(update.code, update.out + update.err).toBe(0);
  [original] = JSON.parse(readFileSync(RESULTS, 'utf8'));
  const edits = [
    ...Object.entries(HARMLESS),
    ...Object.entries(WEAKENINGS).map(([name, [, ...edit]]) => [name, edit] as const),
  ];
  for (const [name, edit] of edits) writeSpec(nameOf(name), edit);
  writeFileSync(join(project, 'models/all-sent.ts'), `export ${/const allSent.*/.exec(SPEC)}`);
  const names = edits.map(([name]) => nameOf(name));
  changes = await compareCopies(names, original);
  const [released] = JSON.parse(
    readFileSync(new URL('original-1.0.json', import.meta.url), 'utf8'),
  );
  changesFromFormat3 = await compareCopies(names, released);
}, 480_000);

async function compareCopies(names: readonly string[], saved: SpecResults) {
  // Each copy seems to have lost a variant, which shows that it was compared.
  const variants = [...saved.variants, { name: 'canary' }];
  const copies = names.map((spec) => ({ ...saved, spec, variants }));
  writeFileSync(RESULTS, JSON.stringify(copies));
  // The searches are not needed.
  const options = ['--all', '--workers', '1', '--output', 'json=report.json'];
  await started(options, 'check', {}, project, interruptAt(/^[✓✗] /m));
  const report = JSON.parse(readFileSync(join(project, 'report.json'), 'utf8'));
  const all: readonly GuaranteeChange[] = report.guarantees;
  const others = all.filter(({ text }) => text !== 'the variant canary');
  expect(all.length - others.length).toBe(names.length);
  return others;
}

test('the results of version 1.0 expose the same changes', () => {
  expect(changesFromFormat3).toEqual(changes);
});

const changesBy = (edit: string) => changes.filter(({ spec }) => spec === nameOf(edit));

test.each(Object.entries(WEAKENINGS))('is reported: %s', (edit, [expected]) => {
  expect(changesBy(edit).map(({ kind, text }) => `${kind}: ${text}`)).toEqual([expected]);
});

test.each(Object.keys(HARMLESS))('is not reported: %s', (edit) => {
  expect(changesBy(edit)).toEqual([]);
});

test.each([
  ['an imported helper', "invariant('few arrive'"],
  ['a temporal operator', "formula('sent stays sent'"],
  ['a lower bound', 'atMost(5'],
  ['a lower fault budget', 'loss: 0'],
  ['a spared rule', 'spare:'],
  ['a deleted fault', 'holds.spec('],
])('%s is reported at the line with %s', (edit, text) => {
  const { file = '', line = 0 } = changesBy(edit)[0]?.location ?? {};
  expect(readFileSync(join(project, file), 'utf8').split('\n')[line - 1]).toContain(text);
});

test('digests stay the same between versions, because users have committed them', () => {
  const all = [...original.properties, ...(original.definitions ?? [])];
  expect(all.map(({ name, digest }) => `${digest} ${name}`)).toMatchInlineSnapshot(`
    [
      "4e90ddaae65f few arrive",
      "7eabe1b1f47f in range",
      "963604638e30 below five",
      "9a77480ebff0 below ten",
      "1a56c1afeb05 one arrives",
      "f1011da96f27 all are sent",
      "e8673fe784b2 one is sent",
      "2c0fd3f2a437 sent stays sent",
      "322ea4dd9619 it counts",
      "13d4822b9e3d bounds.most",
      "431bf5c814e3 rules",
      "24b35de9010e history",
      "198eb273280c variants.twice",
    ]
  `);
});

test('digests do not depend on the compiler or on bundling', { timeout: 60_000 }, async () => {
  const { pingsSpec } = await import(join(project, 'specs/original.ts'));
  const { properties, definitions } = guaranteesOf(pingsSpec, configureScopes(pingsSpec));
  expect(original).toMatchObject({ properties, definitions });
});
