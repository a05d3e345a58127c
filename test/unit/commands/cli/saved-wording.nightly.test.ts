import { describe, expect, test } from 'vitest';
import { inEveryOrder, invariant, reachable, spec } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

class FakeOrders {
  settlements = 0;

  async isSettled() {
    return this.settlements > 0;
  }
  async settle() {
    this.settlements++;
  }
}

const webhook = inEveryOrder({
  name: 'webhook',
  world: { orders: new FakeOrders() },
  tasks: {
    webhook: async ({ orders }) => {
      if (await orders.isSettled()) return 'known';
      await orders.settle();
      return 'settled';
    },
  },
});

const specs = [
  spec(webhook, {
    about: 'a webhook that may be delivered twice',
    properties: [
      invariant('an order is settled once', ({ orders }) => orders.settlements < 2),
      reachable('the order is settled', ({ orders }) => orders.settlements === 1),
    ],
    variants: { twice: { set: { duplication: 1 }, violates: 'an order is settled once' } },
  }),
];

const TRACE = 'counterexamples/webhook/twice.json';
const RESULTS = 'counterexamples/results.json';

type Edit = readonly [path: string, from: string | RegExp, to: string];

/** Writes the files of the spec, edits them, and runs `replay` and `check --all` on them. */
async function afterEdits(...edits: readonly Edit[]) {
  const { files } = await run(['check', '--all', '--update'], specs);
  for (const [path, from, to] of edits) {
    const text = files.get(path) ?? '';
    expect(text).toMatch(from);
    files.set(path, text.replace(from, to));
  }
  const replay = await run(['replay', TRACE], specs, { files });
  const all = await run(['check', '--all'], specs, { files });
  return { codes: { replay: replay.code, all: all.code }, shown: replay.out };
}

describe('files that another version has worded differently are accepted', () => {
  test.each<readonly [string, ...Edit]>([
    ['steps', TRACE, /"words": ".*?"/g, '"words": "does something"'],
    ['steps without a description', TRACE, /,\s*"words": ".*?"/g, ''],
    ['the reason', TRACE, /"reason": ".*"/, '"reason": "it went wrong"'],
    ['the diagram', TRACE.replace('json', 'svg'), /webhook/g, 'hook'],
  ])('%s', async (_, ...edit) => {
    const { codes, shown } = await afterEdits(edit);
    expect(codes).toEqual({ replay: 0, all: 0 });
    expect(shown).toBe((await afterEdits()).shown);
  });
});

describe('of files in the earlier format, verdicts and visible steps are compared', () => {
  const EARLIER: readonly Edit[] = [
    [TRACE, 'holds-trace/2', 'holds-trace/1'],
    [TRACE, /"events"/g, '"answers"'],
    [RESULTS, /"format": 4,/, ''],
  ];

  test('other hidden state is accepted, and the replay says so', async () => {
    const { codes, shown } = await afterEdits(...EARLIER);
    expect(codes).toEqual({ replay: 0, all: 0 });
    expect(shown).toContain('hidden state was not compared');
  });

  test.each<readonly [string, ...Edit, number]>([
    ['another fault', TRACE, '"action": "duplication"', '"action": "restart"', 1],
    ['another value in a fake', TRACE, '"settlements": 2', '"settlements": 3', 1],
    ['another return value', TRACE, '"result": "settled"', '"result": "known"', 1],
    ['another verdict', RESULTS, '"status": "holds"', '"status": "violated"', 0],
  ])('%s is noticed', async (_, path, from, to, replay) => {
    expect((await afterEdits(...EARLIER, [path, from, to])).codes).toEqual({ replay, all: 1 });
  });
});

describe('differences in the data are noticed', () => {
  test.each([
    ['another action', '"action": "duplication"', '"action": "restart"'],
    ['another task', '"member": "webhook again"', '"member": "webhook"'],
    ['another response', '"returned": false', '"returned": true'],
    ['another value in a fake', '"settlements": 2', '"settlements": 3'],
    ['another return value', '"result": "settled"', '"result": "known"'],
    ['another status', '"at": "done"', '"at": "failed"'],
    ['another verdict', '"shows": "violation"', '"shows": "witness"'],
  ])('%s in the trace', async (_, from, to) => {
    const { codes } = await afterEdits([TRACE, from, to]);
    expect(codes).toEqual({ replay: 1, all: 1 });
  });

  test.each([
    ['another number of states', /"states": \d+/, '"states": 99'],
    ['another number of steps', /"steps": \d+/, '"steps": 99'],
    ['another verdict', '"status": "holds"', '"status": "violated"'],
  ])('%s in the results', async (_, from, to) => {
    const { codes } = await afterEdits([RESULTS, from, to]);
    expect(codes).toEqual({ replay: 0, all: 1 });
  });
});
