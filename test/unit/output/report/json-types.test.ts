import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from '../../commands/cli/fake-io.ts';
import { smallSpecs } from '../../commands/cli/small-specs.ts';

const page = readFileSync('docs/reference/json-report.md', 'utf8');
const types = readFileSync('checker/output/report/json-types.ts', 'utf8');

/** The names in the first column of a text's tables. */
const documentedIn = (text: string) => text.match(/(?<=^\|[^|\n]*`)\w+(?=`)/gm) ?? [];

const section = (heading: string) => page.split(/^## /m).find((text) => text.startsWith(heading))!;

test.each([
  ['JsonReport', 'The report'],
  ['JsonProperty', 'Properties'],
  ['JsonScope', 'Scopes'],
  ['JsonMethod', 'Searches under any network'],
])('the manual lists exactly the fields of %s under "%s"', (name, heading) => {
  const type = types.split('export interface ').find((text) => text.startsWith(`${name} `));
  const declared = type?.match(/(?<=^ {2}readonly )\w+/gm);
  expect(documentedIn(section(heading)).toSorted()).toEqual(declared?.toSorted());
});

test('the manual lists the fields that the command adds', async () => {
  const { out } = await run(['check', 'room', '--format', 'json'], smallSpecs);
  const documented = documentedIn(section('The report') + section('Other top-level fields'));
  expect(documented).toEqual(expect.arrayContaining(Object.keys(JSON.parse(out))));
});
