// A function that fails only in a pruned step, or in a witness that is already reached, fails no check.
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  eachStep,
  invariant,
  messagesInFlight,
  observe,
  type Rising,
  reachable,
  reachableStep,
  rising,
  type Spec,
  some,
  someStep,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';
import { NO_EXCEPTION } from '../../../../checker/language/model/built-in-properties.ts';
import { run } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send, start } = vocabulary<{ kind: 'ping' }, 'node', 'upgrade'>();
const about = 'there is no price for level 3';
const PRICES = [{ cents: 1 }, { cents: 2 }, { cents: 3 }];
const priceOf = (level: number) => PRICES[level]!.cents;

const node = role<number>({
  initial: () => 0,
  actions: {
    upgrade: (level, { self }) =>
      level < 3 && step(level + 1, level === 2 ? send(self, { kind: 'ping' }) : []),
  },
  on: { ping: () => false },
});
const shop = protocol({ name: 'shop', roles: () => ({ node: { count: 1, role: node } }) });

/** Each bound prunes exactly the step to level 3. */
const BOUNDS = ['atMost', 'atMostOverall', 'messagesInFlight'] as const;
const SITES = ['note', 'record', 'eachStep', 'no result'] as const;

function shopSpec(site: (typeof SITES)[number], bound?: (typeof BOUNDS)[number]): Spec {
  const priceAt = (here: typeof site, level: number) => (here === site ? priceOf(level) : 1);
  const model = observe(shop, {
    initial: 1,
    note: { node: (_, after) => priceAt('note', after) && after },
    record: (_, level: number) => priceAt('record', level),
  });
  const hasPrice = (_: number, level: number) =>
    site === 'no result' ? PRICES.map(() => true)[level]! : priceAt('eachStep', level) > 0;
  return spec(model, {
    about,
    bounds: {
      most:
        bound === 'messagesInFlight'
          ? messagesInFlight(0)
          : bound === 'atMostOverall'
            ? atMostOverall(2, ({ node }) => node.max() ?? 0)
            : atMost(bound ? 2 : 3, 'node', (level) => level),
    },
    properties: [stepInvariant('there is a price', eachStep('node', hasPrice))],
  });
}

const ANY = { set: { network: 'any' } };
const SEARCHES = [{}, { engine: 'reference' }, { strategy: 'dfs' }, ANY] as const;

async function verdictOf(subject: Spec, options: Parameters<typeof check>[1]) {
  const { outcome, counterexample } = await check(subject, options);
  return counterexample?.property ?? outcome;
}

describe.each(SITES)('a failure (%s)', (site) => {
  test.each(BOUNDS)('does not count in a step that %s prunes', async (bound) => {
    for (const options of SEARCHES)
      if (options !== ANY || bound !== 'messagesInFlight')
        expect(await verdictOf(shopSpec(site, bound), options)).toBe('holds');
  });

  test('counts in a step that is not pruned', async () => {
    for (const options of SEARCHES) {
      const verdict = expect(verdictOf(shopSpec(site), options));
      if (site === 'no result') await verdict.rejects.toThrow('the predicate returned undefined');
      else await verdict.resolves.toBe(NO_EXCEPTION);
    }
  });
});

test('a failure does not count in a step that a limit leaves unexplored', async () => {
  const model = observe(shop, { initial: 1, note: { node: () => priceOf(3) }, record: () => 1 });
  const subject = spec(model, {
    about,
    properties: [invariant('is cheap', (_, { history }) => history <= 3)],
  });
  expect(await verdictOf(subject, { limits: { depth: 0 } })).toBe('inconclusive');
});

test('the spread of rising numbers prunes a step with its failures', async () => {
  const Term = rising('term');
  type Terms = { readonly old: Rising<'term'>; readonly now: Rising<'term'> };
  const isNear = ({ old, now }: Terms) => priceOf(now > old.plus(2) ? 3 : 0) > 0;
  const voter = role<Terms>({
    initial: () => ({ old: Term.first, now: Term.first }),
    actions: { elect: (terms) => step({ ...terms, now: terms.now.next }) },
  });
  const model = observe(
    protocol({ name: 'terms', roles: () => ({ node: { count: 1, role: voter } }) }),
    { initial: true, note: { node: (_, after) => isNear(after) }, record: (was) => was },
  );
  const specOf = (term: number) =>
    spec(model, {
      about,
      rising: { term },
      properties: [
        stepInvariant(
          'is near',
          eachStep('node', (_, after) => isNear(after)),
        ),
      ],
    });
  expect(await verdictOf(specOf(2), {})).toBe('holds');
  expect(await verdictOf(specOf(3), {})).toBe(NO_EXCEPTION);
});

test('a property that throws when a timer fires is reported once the timer is due', async () => {
  const timed = role<number>({
    initial: () => step(0, start('upgrade', 2)),
    timers: { upgrade: (level) => step(level + 1, start('upgrade', 2)) },
  });
  const subject = spec(
    protocol({ name: 'timed', roles: () => ({ node: { count: 1, role: timed } }) }),
    {
      about,
      bounds: { most: atMost(3, 'node', (level) => level) },
      properties: [
        stepInvariant(
          'has a price',
          eachStep('node', (_, to) => priceOf(to) > 0),
        ),
      ],
    },
  );
  for (const options of SEARCHES) expect(await verdictOf(subject, options)).toBe(NO_EXCEPTION);
});

test('a note that throws in a crash counts, unless the crash would tear a pruned step', async () => {
  const writer = role({
    initial: () => ({ level: 0, copy: 0 }),
    durable: ['level', 'copy'],
    actions: { upgrade: ({ level }) => level < 3 && step({ level: level + 1, copy: level + 1 }) },
  });
  const model = observe(
    protocol({ name: 'torn', roles: () => ({ node: { count: 1, role: writer } }) }),
    {
      initial: 1,
      note: { node: (_, { copy }) => priceOf(copy) },
      record: (_, cents: number) => cents,
    },
  );
  const specOf = (limit: number) =>
    spec(model, {
      about,
      faults: { crash: 1, tornWrite: 1 },
      bounds: { most: atMostOverall(limit, ({ node }) => node.first()?.level ?? 0) },
      properties: [invariant('is cheap', (_, { history }) => history <= 3)],
    });
  for (const options of SEARCHES) {
    expect(await verdictOf(specOf(2), options)).toBe('holds');
    expect(await verdictOf(specOf(3), options)).toBe(NO_EXCEPTION);
  }
});

describe.each(['step', 'state'])('a witness of a %s', (kind) => {
  const specOf = (cents: number, check = (_: number) => true) =>
    spec(shop, {
      about,
      properties: [
        kind === 'step'
          ? reachableStep(
              'a price',
              someStep('node', (_, to) => priceOf(to) === cents),
            )
          : reachable(
              'a price',
              some('node', (level) => priceOf(level) === cents),
            ),
        stepInvariant(
          'is checked',
          eachStep('node', (_, level) => check(level)),
        ),
        invariant('is checked too', some('node', check)),
        reachable(
          'level 2',
          some('node', (level) => level === 2),
        ),
      ],
    });

  test('may throw once it is reached, but not before', async () => {
    for (const options of SEARCHES) {
      expect(await verdictOf(specOf(2), options)).toBe('holds');
      expect(await verdictOf(specOf(9), options)).toBe(NO_EXCEPTION);
    }
  });

  test('is not blamed for the exception of another property', async () => {
    const { counterexample } = await check(specOf(2, (level) => priceOf(level) > 0));
    expect(counterexample?.trace.property.reason).toContain('property "is checked" failed');
  });

  test('may throw after the trace that a search continues', async () => {
    const subject = specOf(2);
    const { files } = await run(['check', 'shop', '--show', 'level 2'], [subject]);
    const from = [...files.keys()].find((path) => path.endsWith('.json'))!;
    const line = ['check', 'shop', '--from', from, '--format', 'json'];
    const { out } = await run(line, [subject], { files });
    expect(JSON.parse(out).properties.map(({ status }: { status: string }) => status)).toEqual([
      'reached',
      'undecided',
      'undecided',
      'reached',
    ]);
  });
});

test('a witness that one process reaches is not evaluated for the next', async () => {
  const ranked = role<number>({ initial: ({ self, all }) => 3 * all('node').indexOf(self) });
  const subject = spec(
    protocol({ name: 'ranked', roles: () => ({ node: { count: 2, role: ranked } }) }),
    {
      about,
      properties: [
        reachable(
          'a cent',
          some('node', (level) => priceOf(level) === 1),
        ),
      ],
    },
  );
  for (const options of SEARCHES) expect(await verdictOf(subject, options)).toBe('holds');
});
