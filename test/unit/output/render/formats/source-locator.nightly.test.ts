import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../../../commands/cli/started.ts';
import { projectWith } from '../../../loading/door.ts';

const code = `import { each, invariant, rulebook, spec, vocabulary } from ${JSON.stringify(resolve('checker/index.ts'))};
const { role, protocol, step, send, sendAll } = vocabulary<{ kind: 'ask' }, 'office' | 'buyer'>();
const rules = rulebook({
  /** Not what is overruled. */
  isPolite: (sold: number) => sold >= 0,
  /**
   * The office
   * has no ticket.
   */
  isFree: Number.isNaN,
});
const office = role<number>({
  initial: () => 0,
  on: { ask: (sold, { from }) => rules.isFree(sold) && step(1, send(from, { kind: 'ask' })) },
});
const buyer = role<string>({
  initial: () => 'idle',
  actions: { ask: (at, { all }) => at === 'idle' && step('waiting', sendAll(all('office'), { kind: 'ask' })) },
  on: { ask: () => step('going') },
});
const roles = () => ({ office: { count: 1, role: office }, buyer: { count: 1, role: buyer } });
export const tickets = spec(protocol({ name: 'tickets', rules, roles }), {
  about: 'none is sold', variants: { sells: { set: { isFree: true }, violates: 'nobody goes' } },
  properties: [invariant('nobody goes', each('buyer', (at) => at !== 'going'))],
});
`;

test('a counterexample has the lines of its property and its handlers, and quotes the rule that it breaks', async () => {
  const project = projectWith({ 'tickets.ts': code });
  const args =
    'tickets --variant sells --workers 1 --output sarif=a.sarif --output dot=a.dot'.split(' ');
  const { out } = await started(args, 'check', {}, project);
  expect(out).toContain('The rule says “The office has no ticket.”\n');
  expect(out).toContain(
    'See the property in specs/tickets.ts:24 and step 3 in specs/tickets.ts:19',
  );
  const read = (file: string) => readFileSync(join(project, file), 'utf8');
  const tooltipsIn = (file: string) => read(file).match(/(?<=tooltip=")[^"]*/g);
  expect(tooltipsIn('a.dot')).toEqual([18, 14, 19].map((line) => `specs/tickets.ts:${line}`));
  const saved = 'counterexamples/tickets/sells';
  expect(tooltipsIn(`${saved}.dot`)).toEqual(
    ['ask', 'receive ask', 'receive ask'].map((name) => `specs/tickets.ts (${name})`),
  );
  expect(read(`${saved}.dot`)).not.toMatch(/\.ts:\d/);
  expect(read(`${saved}.json`) + read(`${saved}.svg`)).not.toContain('tickets.ts');
  const sarif = read('a.sarif');
  const [{ locations, codeFlows }] = JSON.parse(sarif).runs[0].results;
  const at = (startLine: number) => ({
    physicalLocation: { artifactLocation: { uri: 'specs/tickets.ts' }, region: { startLine } },
  });
  expect(locations).toEqual([at(24)]);
  expect(codeFlows[0].threadFlows[0].locations).toMatchObject(
    [18, 14, 19].map((line) => ({ location: at(line) })),
  );
});
