import * as I from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  each,
  invariant,
  type LogMapping,
  logOf,
  randomTicks,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { warningsOf } from '../../../support/warnings.ts';
import { run } from '../../commands/cli/fake-io.ts';
import '../../../../checker/commands/library/vitest.ts';

const { protocol, role, step, start, send } = vocabulary<{ kind: 'hello' }, 'node', 'audit'>();

type Lines = readonly object[];

const line = (act: string, after?: object) => ({ process: 'node', act, after });

/** Checks that a log passes, and that the matcher, the report and its JSON name the same unchecked parts, which it returns. */
async function unchecked(mapping: LogMapping, lines: Lines): Promise<readonly string[]> {
  const text = lines.map((one) => JSON.stringify(one)).join('\n');
  const warnings = await warningsOf(() => expect(text).toBeARunOf(mapping));
  const { code, out } = await command(mapping, lines);
  const parts: readonly string[] = JSON.parse(
    (await command(mapping, lines, '--format=json')).out,
  ).unchecked;
  expect(code).toBe(0);
  expect(warnings).toEqual(
    parts.length === 0 ? [] : [parts.map((one) => `small: ${one}`).join('\n')],
  );
  for (const part of parts) expect(out.replace(/\s+/g, ' ')).toContain(`! ${part}`);
  return parts;
}

const command = (mapping: LogMapping, lines: Lines, ...options: readonly string[]) =>
  run(
    ['log', 'logs/small.ts', 'log', ...options],
    { 'logs/small.ts': () => ({ mapping }) },
    {
      files: new Map([['log', lines.map((one) => JSON.stringify(one)).join('\n')]]),
    },
  );

describe('properties', () => {
  const accountLog = (initial: readonly number[]) => {
    const node = role<number>({
      initial: () => initial.map((balance) => step(balance)),
      actions: {
        withdraw: (balance) => step(balance - 1, start('audit', randomTicks(1, 3))),
        gamble: (balance) => [step(balance - 1), step(balance + 1)],
        greet: (balance) => [step(balance, send('node', { kind: 'hello' })), step(balance)],
      },
      timers: { audit: (balance) => step(balance) },
    });
    const model = protocol({ name: 'small', roles: () => ({ node: { count: 1, role: node } }) });
    const checked = spec(model, {
      about: 'an account',
      properties: [
        invariant(
          'never overdrawn',
          each('node', (balance) => balance >= 0),
        ),
        reachable(
          'is rich',
          each('node', (balance) => balance === 5),
        ),
      ],
    });
    return logOf(model, checked, {
      state: { node: (balance) => ({ balance }) },
      message: (message) => message,
    });
  };

  test('continue after a random timer, and after a choice that leaves the same state', async () => {
    const lines = [line('withdraw'), line('greet'), line('audit'), line('withdraw')];
    expect(await unchecked(accountLog([2]), lines)).toEqual([]);
    const { code, out } = await command(accountLog([1]), lines);
    expect(code).toBe(1);
    expect(out).toContain('✗ violated    never overdrawn\n      log:4:');
    expect(out).toContain('Properties follow one order of the lines');
  });

  test('stop at a line that leaves several states', async () => {
    const lines = [line('withdraw'), line('gamble'), line('withdraw', { balance: -2 })];
    expect(await unchecked(accountLog([1]), lines)).toHaveLength(1);
    expect((await command(accountLog([1]), lines)).out).toMatchInlineSnapshot(`
      "
        EXPLAINED  the log matches small

        3 of 3 lines matched. The log matches several model states at once, so a bug may go unnoticed.

      Not checked
        ! log:2: the properties were not checked from here on, because the line leaves node in one of
          several states. To check them, log the fields or the input that tell these apart.

      Matched steps
        withdraw  2      gamble    1

      Properties, checked only before log:2
        ? unchecked   never overdrawn: stopped at log:2
        ? unchecked   is rich: stopped at log:2

      Not in this log
        greet, timer audit

      "
    `);
    expect(
      JSON.parse((await command(accountLog([1]), lines, '--format=json')).out).properties[0],
    ).toEqual({
      name: 'never overdrawn',
      kind: 'invariant',
      status: 'not judged',
      reason: 'stopped at log:2',
    });
  });

  test('stop at the first line if there are several initial states', async () => {
    const [mapping, lines] = [accountLog([5, 0]), [line('withdraw', { balance: -1 })]];
    expect(await unchecked(mapping, lines)).toMatchInlineSnapshot(`
      [
        "log:1: the properties were not checked from here on, because node has several initial states. To check them, select one with a parameter of the model.",
      ]
    `);
    expect((await command(mapping, lines)).out).not.toContain('✓');
  });

  test('are named if they read what a log does not show', async () => {
    const mapping = accountLog([1]);
    const properties = [invariant('calm', (_, world) => 'crash' in Object(world).faults)];
    expect(
      await unchecked({ ...mapping, spec: { ...mapping.spec, properties } }, [line('withdraw')]),
    ).toMatchInlineSnapshot(`
      [
        "Properties that read what a log does not show were not checked: "calm". State them in terms of the processes, or give the mapping a spec without them.",
      ]
    `);
  });
});

describe('a map', () => {
  type Data = I.Map<string, number>;
  const node = role<Data>({
    initial: () => I.Map({ x: 1 }),
    actions: { put: (data) => step(data.set('y', 2)) },
  });
  const model = protocol({ name: 'small', roles: () => ({ node: { count: 1, role: node } }) });
  const checked = spec(model, { about: 'a store', properties: [] });
  const storeLog = (state: (data: Data) => object) =>
    logOf(model, checked, { state: { node: state }, message: (message) => message });
  const mapping = storeLog((data) => ({ data }));

  test('that lacks a key is a mismatch, which names the key and both remedies', async () => {
    expect(await unchecked(mapping, [line('put', { data: { x: 1, y: 2 } })])).toEqual([]);
    for (const data of [{ y: 2 }, new Map([['y', 2]]), {}])
      expect(() => expect([line('put', { data })]).toBeARunOf(mapping)).toThrow(
        /data\.x: the log has no value, but the model has 1\..*fromEntries.*toObject/s,
      );
  });

  test('matches if the line omits it, or another interpretation of the line matches', async () => {
    expect(await unchecked(mapping, [{ ...line('put', {}), level: 30 }])).toEqual([]);
    const twice = () => [{ ...line('put', { data: { y: 3 } }), before: { data: {} } }, line('put')];
    expect(await unchecked({ ...mapping, line: twice }, [{}])).toEqual([]);
  });

  test('is compared in part as an object', async () => {
    const changed = storeLog((data) => ({ data: data.toObject() }));
    expect(await unchecked(changed, [line('put', { data: { y: 2 } })])).toEqual([]);
    expect([line('put', { data: { y: 3 } })]).not.toBeARunOf(changed);
  });
});

describe('lines', () => {
  const hello = { kind: 'hello' } as const;
  const node = role<number>({
    initial: () => step(0, send('node', hello), start('audit', randomTicks(1, 3))),
    actions: { greet: (n) => step(n, send('node', hello)) },
    on: { hello: (n) => step(n + 1) },
    timers: { audit: (n) => step(n) },
  });
  const model = protocol({ name: 'small', roles: () => ({ node: { count: 1, role: node } }) });
  const mapping = logOf(model, spec(model, { about: 'a greeter', properties: [] }), {
    state: { node: (n) => ({ n }) },
    message: (message) => message,
  });

  test('that compare nothing are rejected', async () => {
    const misspelt = { process: 'node', action: 'greet', sends: [], after: {} };
    expect(() => expect([misspelt, misspelt]).toBeARunOf(mapping)).toThrow(
      'Nothing was compared, because no line has act',
    );
    expect(await unchecked(mapping, [misspelt, { process: 'node', after: { n: 0 } }])).toEqual([]);
  });

  test('that lack the message of a last step are named, unless it is never logged', async () => {
    expect(await unchecked(mapping, [line('greet')])).toMatchInlineSnapshot(`
      [
        "log:1: the last step of node should send {kind hello}, which is not in the log. Either the log ends too early, or the system never sent it.",
      ]
    `);
    expect(await unchecked(mapping, [line('greet'), { process: 'node', sends: hello }])).toEqual(
      [],
    );
    expect(await unchecked({ ...mapping, unlogged: ['hello'] }, [line('greet')])).toEqual([]);
  });

  test('that are skipped are named by the matcher too', async () => {
    const log = `a title\n${JSON.stringify(line('audit'))}\n`;
    expect(await warningsOf(() => expect(log).toBeARunOf(mapping))).toEqual([
      'small: Lines skipped because they are not JSON: 1, starting at log:1.',
    ]);
  });

  test('receive a start-up message only once, although a timer starts at random', () => {
    const received = { process: 'node', receives: hello };
    expect([received]).toBeARunOf(mapping);
    expect([received, received]).not.toBeARunOf(mapping);
  });
});
