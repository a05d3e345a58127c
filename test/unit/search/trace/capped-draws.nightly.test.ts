import { beforeAll, describe, expect, test } from 'vitest';
import {
  anyStep,
  atRandom,
  eventually,
  type Rising,
  randomTicks,
  rising,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { pathFromText, pathToText } from '../../../../checker/output/explorer/path.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceToSave } from '../../../../checker/output/explorer/trace-of-path.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { checkCommand, type Ran, run } from '../../commands/cli/fake-io.ts';
import { hopeless } from './hopeless-draws.ts';

const CAPPED = { format: 'holds-trace/3', otherDraws: [] };

const savedJson = ({ files }: Ran) =>
  [...files].find(([path]) => path.endsWith('.json'))?.[1] ?? '';

test('a loop whose other draws take 148,802 steps is reported and saved as one cycle', async () => {
  const checked = await checkCommand(hopeless, '--set', 'lucky=true');
  expect(checked.text).toContain('(32 steps forever)');
  expect(checked.text).toContain('luck cannot help, but no replay has confirmed that');
  expect(traceFromJson(savedJson(checked))).toMatchObject(CAPPED);
  expect(savedJson(checked).length).toBeLessThan(100_000);
});

const Term = rising('term');
type Ask = { kind: 'ask'; term: Rising<'term'> };
const { role, protocol, step, start, sendAll } = vocabulary<Ask, 'node', 'election'>();

const wait = start('election', randomTicks(1, 14));
const candidate = role<Rising<'term'>>({
  initial: () => step(Term.first, wait),
  timers: {
    election: ({ next }, { peers }) =>
      step(next, wait, sendAll(peers, { kind: 'ask', term: next })),
  },
  on: { ask: (_, { term }) => step(term) },
});

const sleeper = role<Rising<'term'>>({
  initial: () => step(Term.first, wait),
  timers: { election: (term) => step(term, wait) },
});

const elections = (count: number, node: typeof candidate) =>
  spec(
    protocol({
      name: 'elections',
      roles: () => ({ node: { count, role: node, symmetric: true } }),
    }),
    {
      about: 'nobody ever votes',
      synchronous: true,
      rising: { term: 3 },
      properties: [
        eventually('one wins', () => false, { fairness: weak(anyStep, 'tick'), probability: 1 }),
      ],
    },
  );

test('a depth-first search caps a loop with rising numbers', async () => {
  const checked = await checkCommand(elections(2, candidate), '--strategy=dfs');
  expect(traceFromJson(savedJson(checked))).toMatchObject({ ...CAPPED, rises: { term: 1 } });
});

test('a search with symmetry reduction caps a loop', async () => {
  const checked = await checkCommand(elections(3, sleeper), '--details');
  expect(checked.text).toContain('(6 permutations)');
  expect(traceFromJson(savedJson(checked))).toMatchObject(CAPPED);
});

const WON = -1;

/** A node draws a delay, and waits for it. Only a lucky node can also draw a win. */
function lottery({ delays = 70, isAlwaysLucky = false } = {}): Spec {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  const node = (outcomes: readonly number[]) =>
    role<number>({
      initial: () => 0,
      actions: {
        draw: (delay) => delay === 0 && atRandom(outcomes.map((next) => step(next))),
        wait: (delay) => delay > 0 && step(delay - 1),
      },
    });
  const model = protocol({
    name: 'lottery',
    parameters: { lucky: true },
    roles: ({ lucky }) => ({
      node: {
        count: 1,
        role: node([...range(1, delays + 1), ...(lucky || isAlwaysLucky ? [WON] : [])]),
      },
    }),
  });
  return spec(model, {
    about: 'draws until it wins',
    properties: [
      eventually('it wins', ({ node }) => node.includes(WON), {
        fairness: weak('draw', 'wait'),
        probability: 1,
      }),
    ],
    variants: { unlucky: { set: { lucky: false }, violates: 'it wins' } },
  });
}

test('a loop with few draws is saved whole, in the first format', async () => {
  const checked = await checkCommand(lottery({ delays: 3 }), '--set', 'lucky=false');
  expect(checked.text).toContain('The saved trace covers them');
  expect(traceFromJson(savedJson(checked)).format).toBe('holds-trace/1');
});

describe('a capped trace', () => {
  const FILE = 'counterexamples/lottery/unlucky.json';
  const [buggy, fixed] = [lottery(), lottery({ isAlwaysLucky: true })];
  const committed = new Map<string, string>();
  beforeAll(async () => {
    await run(['check', '--all', '--update'], [buggy], { files: committed });
  });
  const saved = () => traceFromJson(committed.get(FILE) ?? '');
  const command = (line: string, declared: Spec, trace = saved()) =>
    run(line.split(' '), [declared], { files: new Map(committed).set(FILE, traceToJson(trace)) });

  /** The trace that the explorer saves after opening this one by its URL. */
  function explored(trace: Trace): Trace {
    const opened = pathOfTrace(configure(buggy, { variant: 'unlucky' }), trace) ?? expect.fail();
    const path = pathFromText(pathToText(opened));
    const replayed = new PathReplayer([buggy]).replay(path);
    return typeof replayed === 'string' ? expect.fail(replayed) : traceToSave(replayed, path);
  }

  test('replays, and the replay says what it cannot confirm', async () => {
    const { code, out } = await command(`replay ${FILE}`, buggy);
    expect(out).toContain('only a check can tell whether luck helps now');
    expect(code).toBe(0);
  });

  test('stays capped in the explorer', () => {
    expect(explored(saved())).toMatchObject({ ...CAPPED, property: { name: 'it wins' } });
  });

  test('passes --all in any wording, until luck helps', async () => {
    expect((await command('check --all', buggy, { ...saved(), fairness: [] })).code).toBe(0);
    expect((await command('check --all', fixed)).code).toBe(1);
  });

  test('is searched again by --from', async () => {
    const line = `check lottery --from ${FILE}`;
    expect((await command(line, buggy)).out).toContain('VIOLATED');
    expect((await command(line, fixed)).out).toContain('INCONCLUSIVE');
  });

  test('does not replace the search of its variant', async () => {
    expect((await command('check lottery', buggy)).out).toContain('✓ 1 planted bug caught');
    expect((await command('check lottery', fixed)).out).toContain('0 of 1 planted bug caught');
  });

  test('is rejected in an older format', async () => {
    const older: Trace = { ...saved(), format: 'holds-trace/1' };
    const { code, out } = await command(`replay ${FILE}`, buggy, older);
    expect([code, out]).toEqual([1, expect.stringContaining('the loop has probability 0')]);
    expect((await command('check --all', buggy, older)).code).toBe(1);
    expect(explored(older).loop).toBeUndefined();
  });

  test('cannot have other draws', async () => {
    const { code, err } = await command(`replay ${FILE}`, buggy, {
      ...saved(),
      otherDraws: saved().steps,
    });
    expect([code, err]).toEqual([2, expect.stringContaining('otherDraws must be an empty list')]);
  });
});
