/** Asks the compiler for the text that an editor shows for each field of a spec, each fault and each setting. */

import { resolve } from 'node:path';
import type { Node } from 'typescript/unstable/ast';
import { isObjectLiteralExpression, isPropertyAssignment } from 'typescript/unstable/ast/is';
import { API } from 'typescript/unstable/sync';
import { afterAll, expect, test } from 'vitest';
import { LIVE_FAULTS } from '../../../../checker/async/tasks/settings.ts';
import { ENVIRONMENT_PARAMETERS } from '../../../../checker/language/spec/environment.ts';
import { FAULTS } from '../../../../checker/language/spec/faults.ts';

const SOURCE = `
  import { inEveryOrder, spec, vocabulary } from 'holds';

  const { protocol, role } = vocabulary<never, 'node'>();
  const node = role({ initial: () => ({ term: 0 }) });
  const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 1, role: node } }) });
  const tasks = { ann: async () => 1 };
  const snapshots = inEveryOrder({ name: 'snapshots', world: { store: { get: () => 1 } }, tasks });
  const live = inEveryOrder({ name: 'live', world: () => ({}), tasks });
  const common = { about: '', properties: [] };

  spec(nodes, { ...common, faults: {}, scopes: { protocol: {} }, variants: { variant: { violates: '', set: {} } } });
  spec(snapshots, { ...common, scopes: { snapshots: {} } });
  spec(live, { ...common, scopes: { live: {} } });
`;

const [CONFIG, FILE] = [resolve('hovered.json'), resolve('hovered.ts')];
const files = new Map([
  [CONFIG, JSON.stringify({ extends: './tsconfig.json', include: [], files: [FILE] })],
  [FILE, SOURCE],
]);
const api = new API({
  fs: {
    readFile: (path) => files.get(resolve(path)),
    fileExists: (path) => files.has(resolve(path)) || undefined,
  },
});
afterAll(() => api.close());
const { checker, program } = api.updateSnapshot({ openProjects: [CONFIG] }).getProjects()[0]!;

/** The first property with this name, below a node. */
const findProperty = (node: Node, name: string): Node | undefined =>
  isPropertyAssignment(node) && node.name.getText() === name
    ? node
    : node.forEachChild((child) => findProperty(child, name));

/** The hover text of each field that an editor offers inside an object literal. */
function hoverTextsIn(literal: Node | undefined): ReadonlyMap<string, string | undefined> {
  const type = literal && isObjectLiteralExpression(literal) && checker.getContextualType(literal);
  const fields = type ? checker.getPropertiesOfType(checker.getNonNullableType(type)!) : [];
  // A former name has only the tag `@deprecated`, with a text.
  return new Map(
    fields.map((field) => [
      field.name,
      field.getDocumentationComment(checker) || field.getJsDocTags(checker)[0]?.text,
    ]),
  );
}

const property = (name: string) => findProperty(program.getSourceFile(FILE)!, name);
const valueOf = (name: string) =>
  property(name)?.forEachChild((child) => (isObjectLiteralExpression(child) ? child : undefined));

const SETTINGS = [...ENVIRONMENT_PARAMETERS.keys(), 'rising', 'timeouts'];
const ASYNC_SETTINGS = [...LIVE_FAULTS, 'preemptions', 'maxSteps'];

test.each([
  ['a spec', property('faults')?.parent, ['about', 'faults', 'network', 'scopes']],
  ['the faults of a spec', valueOf('faults'), [...FAULTS, ...LIVE_FAULTS]],
  ['a scope of a protocol', valueOf('protocol'), SETTINGS],
  ['a variant', valueOf('variant'), ['violates', 'set']],
  ['the settings of a variant', valueOf('set'), SETTINGS],
  [
    'a scope of async code with snapshots',
    valueOf('snapshots'),
    ASYNC_SETTINGS.filter((name) => name !== 'delay'),
  ],
  ['a scope of re-executed async code', valueOf('live'), ASYNC_SETTINGS],
])('every field has a hover text in %s', (_, literal, known) => {
  const texts = hoverTextsIn(literal);
  const names = new Set([...known, ...texts.keys()]);
  expect([...names].filter((name) => !texts.get(name))).toEqual([]);
});
