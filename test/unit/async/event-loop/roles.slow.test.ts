import { readFile } from 'node:fs/promises';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import {
  atMost,
  choice,
  each,
  eventLoop,
  firedTimers,
  invariant,
  type MutableContext,
  type MutableRole,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

interface Note {
  readonly kind: 'note';
  readonly text?: string;
}

/** The object of every role in this file. Properties see a copy. */
interface Node {
  log: string[];
}

type Role = MutableRole<Node, Node, Note, never, MutableContext<Note, 'node', never, never>>;
type Start = (log: string[], context: Parameters<Role['initial']>[0]) => unknown;

const { mutableRole, protocol } = vocabulary<Note, 'node'>();

const nodeRole = (start: Start, fields: Partial<Role> = {}) =>
  mutableRole<Node, Node>({
    replay: eventLoop(),
    initial(context) {
      const log: string[] = [];
      start(log, context);
      return { log };
    },
    view: ({ log }) => ({ log }),
    ...fields,
  });

const modelOf = (start: Start, fields?: Partial<Role>) =>
  protocol({ name: 'loop', roles: () => ({ node: { count: 1, role: nodeRole(start, fields) } }) });

/** A spec that is violated if the log of the only process ever equals `forbidden`. */
const never = (forbidden: string, start: Start, fields?: Partial<Role>) =>
  spec(modelOf(start, fields), {
    about: 'a process with an event loop',
    properties: [
      invariant(
        'allowed',
        each('node', ({ log }) => log.join(' ') !== forbidden),
      ),
    ],
  });

const outcomeOf = async (...args: Parameters<typeof check>) => (await check(...args)).outcome;
const reportOf = async (checked: Parameters<typeof check>[0], ...options: string[]) =>
  (await run(['check', 'loop', ...options], [checked])).out.replaceAll(/\s+/g, ' ');
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const CRASH = { set: { crash: 1, restart: 1 } };

describe('timers', () => {
  const closeLater: Start = (log, { self, send }) => {
    setTimeout(() => log.push('close'), 100);
    send(self, { kind: 'note' });
  };
  const flushLater: Role['on'] = {
    async note({ log }) {
      log.push('write');
      await sleep(50);
      log.push('flush');
    },
  };

  test('a short timer that a late message starts may fire after a long one', async () => {
    const { counterexample } = await check(never('write close', closeLater, { on: flushLater }));
    expect(counterexample?.text).toMatch(/timeout {ms 100, at "?[\w/-]+roles.slow.test.ts:\d+/);
    expect(await outcomeOf(never('write flush close', closeLater, { on: flushLater }))).toBe(
      'violated',
    );
  });

  test.each([
    [60, 'holds'],
    [50, 'violated'],
  ])('two sleeps of %d ms against a timer of 100 ms: %s', async (ms, outcome) => {
    const start: Start = async (log) => {
      setTimeout(() => log.push('long'), 100);
      await sleep(ms);
      await sleep(ms);
      log.push('short');
    };
    expect(await outcomeOf(never('short', start))).toBe(outcome);
  });

  test('code that reads the clock or draws a delay is warned of', async () => {
    const start: Start = (log, { self, send }) => {
      log.push(`${Date.now()}`);
      setTimeout(() => {}, Math.random());
      send(self, { kind: 'note' });
    };
    const note = ({ log }: Node) => Date.now() - Number(log.pop()) > 100 && log.push('late');
    const report = await reportOf(never('late', start, { on: { note } }));
    expect(report).toContain('[clock-stands-still: node]');
    expect(report).toContain('[random-not-explored: Math.random]');
  });

  test('a timer alone draws no warning, and neither do the steps that it leaves unused', async () => {
    const report = await reportOf(never('b', (log) => setTimeout(() => log.push('a'), 5)));
    expect(report).toContain('bounds timeouts ≤ 3');
    expect(report).not.toContain('warning');
  });
});

describe('the budget', () => {
  const beat: Start = (log) => setInterval(() => log.push('.'), 10);

  test('is 3 by default, and the verdict names it', async () => {
    // The fourth beat is pruned, but its step is still checked.
    const subject = never('. . . . .', beat);
    const report = await reportOf(subject);
    expect(report).toContain('4 distinct states');
    expect(report).toMatch(/within its budget of timer firings, timeouts=3.*HOLDS/);
    await expect(subject).toHold();
    expect(await outcomeOf(subject, { set: { timeouts: 4 } })).toBe('violated');
  });

  test('may be declared by the spec, and survives a crash', async () => {
    const bounded = spec(modelOf(beat), {
      about: 'one beat',
      bounds: { timeouts: atMost(1, 'node', firedTimers) },
      faults: CRASH.set,
      properties: [],
    });
    // Before the crash 0 or 1 beats; the same while it is down; after the restart 0, 0 + 1, or 1 + 0.
    expect((await check(bounded)).states).toBe(7);
  });

  test('must be declared if only some parameters bring an event loop', async () => {
    const model = protocol({
      name: 'loop',
      parameters: { version: choice('old', 'new') },
      roles: ({ version }) => ({
        node: { count: 1, role: nodeRole(() => {}, version === 'old' ? { replay: true } : {}) },
      }),
    });
    const unbounded = spec(model, { about: 'no budget', properties: [] });
    await expect(check(unbounded, { set: { version: 'new' } })).rejects.toThrow('needs a budget');
  });

  test('is raised by --for', async () => {
    expect(await reportOf(never('. . . .', beat), '--for', '1m')).toContain('VIOLATED');
  });

  test('a search that reaches a limit suggests guided search', async () => {
    expect(await reportOf(never('x', beat), '--max-states', '2')).toContain('--strategy guided');
  });
});

describe('requests', () => {
  const echo: Role['on'] = {
    async note(_, { text }) {
      await sleep(1);
      return text;
    },
  };

  test('resolve with the result of an async handler', async () => {
    const ask: Start = async (log, { self, request }) =>
      log.push(await request(self, { kind: 'note', text: 'hello' }));
    const { counterexample } = await check(never('hello', ask, { on: echo }));
    expect(counterexample?.trace.steps).toHaveLength(3);
    expect(counterexample?.text).not.toContain('~');
  });

  test('are not answered by a reply to an earlier incarnation', async () => {
    const on: Role['on'] = { note: (_, { text }) => text };
    const ask: Start = async (log, { self, request, disk }) => {
      const text = disk.read('started') ? 'second' : 'first';
      disk.write('started', true);
      log.push(text, await request(self, { kind: 'note', text }));
    };
    expect(await outcomeOf(never('second first', ask, { on }), CRASH)).toBe('holds');
    expect(await outcomeOf(never('second second', ask, { on }), CRASH)).toBe('violated');
  });

  test('to a pure role are rejected', async () => {
    const { role, protocol } = vocabulary<Note, 'node' | 'pure'>();
    const node = nodeRole((_, { request }) => request('pure', { kind: 'note' }));
    const pure = role({ initial: () => 0, on: { note: () => undefined } });
    const roles = () => ({ node: { count: 1, role: node }, pure: { count: 1, role: pure } });
    const mixed = spec(protocol({ name: 'loop', roles }), { about: 'mixed', properties: [] });
    await expect(check(mixed)).rejects.toThrow('a request has reached a pure role');
  });
});

describe('the disk', () => {
  /** Logs what it finds on the disk, and then writes a and b. */
  const writer =
    (awaitsFirst: boolean): Start =>
    async (log, { disk }) => {
      log.push(...['a', 'b'].filter((key) => disk.read(key)));
      const first = disk.write('a', true);
      if (awaitsFirst) await first;
      await disk.write('b', true);
    };

  test.each([
    ['a b', true, 'violated'],
    ['a', true, 'violated'],
    ['b', true, 'holds'],
    ['b', false, 'violated'],
  ])('a restart finds "%s" if awaiting is %s: %s', async (found, awaitsFirst, outcome) => {
    expect(await outcomeOf(never(found, writer(awaitsFirst)), CRASH)).toBe(outcome);
  });

  test('writes to one key complete in order, and store copies', async () => {
    const start: Start = async (log, { disk }) => {
      const value = ['new'];
      const writes = [disk.write('key', ['old']), disk.write('key', value)];
      value.pop();
      await Promise.all(writes);
      log.push(`${disk.read('key')}` === 'new' ? 'right' : 'wrong');
    };
    expect(await outcomeOf(never('wrong', start))).toBe('holds');
    expect(await outcomeOf(never('right', start))).toBe('violated');
  });
});

describe('errors', () => {
  test('an unhandled rejection is a violation that names its line', async () => {
    async function failLater() {
      await sleep(1);
      throw new Error('no quorum');
    }
    const { outcome, properties } = await check(never('x', failLater));
    const failed = properties.find(({ stack }) => stack);
    expect(outcome).toBe('violated');
    expect(failed?.reason).toContain('no quorum');
    expect(failed?.stack?.[0]).toMatchObject({ name: 'failLater' });
  });

  const spin = () => setImmediate(spin);
  test.each<[string, Start, Partial<Role>]>([
    ['100 immediates or disk writes in a row', spin, {}],
    ['calls disk.read, which needs', (_, { disk }) => disk.read('key'), { replay: true }],
    ['send, request or disk', () => readFile(import.meta.filename), {}],
    ['adds an action named timeout', () => {}, { actions: { timeout() {} } }],
    ["durable cannot be 'everything'", () => {}, { durable: 'everything' }],
    ['initial returns a promise', () => {}, { initial: () => Object(sleep(1)) }],
  ])('rejected: %s', async (message, start, fields) => {
    await expect(async () => check(never('x', start, fields))).rejects.toThrow(message);
  });
});
