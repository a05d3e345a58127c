import { expect, test } from 'vitest';
import { invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import { permute } from '../../../../checker/language/purity/clones.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { checkCommand, run } from './fake-io.ts';
import { chain, deepMaps, manyFields } from './large-models.ts';
import { ticketSpec } from './tickets.ts';

test('a permutation of many items recurses only for the first few', () => {
  const items = range(0, 100_000);
  expect(permute(items, 23).slice(0, 2)).toEqual([23, 24]);
});

test('a step names every field that it changes', async () => {
  const { text } = await checkCommand(manyFields, '--set', 'size=300');
  expect(range(0, 300).filter((index) => !text.includes(`f${index} 0 → 1`))).toEqual([]);
});

test('a change of a linked list is summarised, so the report grows with the steps', async () => {
  const [short, long] = [
    await checkCommand(chain, '--set', 'size=20'),
    await checkCommand(chain, '--set', 'size=80'),
  ];
  expect(long.text).toContain(
    'length 79 → 80, head.id 78 → 79, head.parent.id 77 → 78, head.parent.parent.id 76 → 77, head.parent.parent.parent → {id 76, parent {id 75,',
  );
  expect(long.out.length).toBeLessThan(4 * short.out.length);
});

test('the trace of a deep state is read again', async () => {
  const { code, files } = await checkCommand(deepMaps, '--set', 'size=100');
  expect(code).toBe(1);
  const path = 'counterexamples/deep-maps/set/waits.json';
  expect(files.get(path)?.length).toBeLessThan(30_000);
  expect((await run(['replay', path], [deepMaps], { files })).out).toContain('confirmed');
});

test('a trace that would be too large to read is not written', async () => {
  const { files } = await checkCommand(chain);
  const trace = traceFromJson(files.get('counterexamples/chain/short.json') ?? '');
  const initial = { pages: Array<string>(1000).fill('x'.repeat(2 ** 20)) };
  expect(() => traceToJson({ ...trace, initial })).toThrow('would be larger than 256 MB');
});

/** Files of which one cannot be read until it is replaced. */
class DamagedFiles extends Map<string, string> {
  damaged: string | undefined;

  override get(path: string) {
    if (path === this.damaged) throw new Error(`${path} cannot be read`);
    return super.get(path);
  }

  override set(path: string, text: string) {
    if (path === this.damaged) this.damaged = undefined;
    return super.set(path, text);
  }
}

const SAVED = 'counterexamples/tickets/sells-twice.json';

test('an unreadable trace costs no verdict, and an update replaces it', async () => {
  const files = Object.assign(new DamagedFiles(), { damaged: SAVED });
  const outside = [{ ...ticketSpec, file: 'drafts/tickets.ts' }];
  const checked = await run(['check', 'tickets', '--variant', 'sells-twice'], outside, { files });
  expect([checked.code, files.damaged]).toEqual([1, SAVED]);
  await run(['check', '--all', '--update'], [ticketSpec], { files });
  expect(traceFromJson(files.get(SAVED) ?? '').variant).toBe('sells-twice');
});

test('an update succeeds if another one has just written the same results', async () => {
  const checked = (...properties: readonly string[]) =>
    spec(chain.model, {
      about: 'a chain',
      properties: properties.map((name) =>
        invariant(name, (state) => JSON.stringify(state) !== name),
      ),
    });
  const update = ['check', '--all', '--update'];
  const { files } = await run(update, [checked('kept', 'removed')]);
  const other = await run(update, [checked('kept')], { files: new Map(files) });
  const check: typeof checkConfiguration = (...args) => {
    for (const [path, text] of other.files) files.set(path, text);
    return checkConfiguration(...args);
  };
  const { code, out } = await run(update, [checked('kept')], { files, check });
  expect([other.code, code]).toEqual([0, 0]);
  expect(out).toContain('Accepted');
});

test('the graph of a violation is that of its scope', async () => {
  const { files } = await checkCommand(
    ticketSpec,
    '--variant',
    'sells-twice',
    '--output',
    'graph=a.dot',
  );
  expect(files.get('a.dot')).toContain('digraph');
});

test('equal messages may be merged beside a bound that is unlimited', async () => {
  const states = async (...options: readonly string[]) => {
    const { out } = await checkCommand(
      ticketSpec,
      '--scope',
      'two buyers',
      '--format',
      'json',
      ...options,
    );
    return JSON.parse(out).states;
  };
  const merged = ['--set', 'equalMessages=merged,inFlight=unlimited,duplication=2'];
  expect(await states(...merged)).toBe(await states(...merged, '--engine', 'reference'));
  expect(await states(...merged)).toBeGreaterThan(1);
  const bounded = await checkCommand(ticketSpec, '--set', 'equalMessages=merged');
  expect(bounded.text).toContain('messagesInFlight cannot be combined');
});

test('a long role name leaves room for the changes of a step', async () => {
  const name = 'a'.repeat(90);
  const { role, protocol, step } = vocabulary<never, string>();
  const counter = role({
    initial: () => ({ first: 0, second: 0 }),
    actions: { count: () => step({ first: 1, second: 1 }) },
  });
  const model = protocol({ name: 'names', roles: () => ({ [name]: { count: 1, role: counter } }) });
  const properties = [invariant('zero', (state) => !JSON.stringify(state).includes('1'))];
  const { out } = await checkCommand(spec(model, { about: 'a long name', properties }));
  expect(out).toContain('first 0 → 1, second 0 → 1');
});
