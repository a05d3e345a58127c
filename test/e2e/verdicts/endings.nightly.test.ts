import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, interruptAt, programOf, started } from '../../unit/commands/cli/started.ts';
import { counting } from './counting-program.ts';

const NAMED =
  'counter: action "up" has not returned for 3 seconds. Look for an infinite loop. Press Ctrl-C to stop the check.\n';

describe('a function of a model that never returns', () => {
  const hanging = counting('hanging', { action: 'while (at === 3)' });

  test.each(['fast', 'reference'])(
    'is named without a limit, and an interruption ends it (%s engine): 130',
    async (engine) => {
      const interrupt = interruptAt(/to stop the check\.\n/);
      const args = ['counter', '--engine', engine];
      const { code, out, err } = await started(args, hanging, {}, folder, interrupt);
      expect({ code, out }).toEqual({ code: 130, out: '' });
      expect(err).toContain('The check was interrupted, so there is no verdict.\n');
      if (engine === 'fast') expect(err).toContain(NAMED);
    },
  );

  test('is also named while the specs are loaded: 3', async () => {
    const endless = counting('loading', { loading: 'for (;;);' });
    const { code, err } = await started(['counter', '--max-seconds', '1'], endless);
    expect(code).toBe(3);
    expect(err).toContain('the loading of the specs did not return.');
  });
});

test('the output of a model goes to standard error, and the report stays JSON', async () => {
  const printing = counting('printing', { action: "console.log('at', at)" });
  const { code, out, err } = await started(['counter', '--format', 'json'], printing);
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ outcome: 'holds', states: 6 });
  expect(err).toContain('at 5\n');
});

test('a closed pipe ends the command as SIGPIPE would: 141, without a message', async () => {
  const loading = "console.log('begun'); await new Promise((go) => setTimeout(go, 500))";
  const close: Parameters<typeof started>[4] = (child) => child.stdout?.destroy();
  const { code, err } = await started(
    ['counter'],
    counting('late', { loading }),
    {},
    folder,
    close,
  );
  expect({ code, err }).toEqual({ code: 141, err: 'begun\n' });
});

test.each(['SIGINT', 'SIGTERM'] as const)(
  '%s stops a search, which reports, and its echo does nothing: 130',
  async (signal) => {
    const action = "if (at === 1000) console.log('begun')";
    const endless = counting('endless', { action, most: Number.POSITIVE_INFINITY });
    const interrupt: Parameters<typeof started>[4] = (child, { out }) => {
      if (out === '' && !child.killed) for (const _ of [1, 2]) child.kill(signal);
    };
    const { code, out } = await started(['counter'], endless, {}, folder, interrupt);
    expect(code).toBe(130);
    expect(out).toContain('The search was interrupted.');
  },
);

test('--all prints each result as soon as it is known', async () => {
  const program = programOf(
    `import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    const specTo = (name, most) => spec(
      system({ name, define: () => behaviour({ at: 0 }, { up: ({ at }) => at < most && { at: at + 1 } }) }),
      { about: name, properties: [invariant('small', ({ at }) => at >= 0)] },
    );
    void runHere('check', [specTo('one', 1), specTo('two', 50_000), specTo('three', Infinity)]);`,
    'results',
  );
  const interrupt = interruptAt(/one .*\n.*two .*\n/);
  // The limit only ends a check that misses the interrupt, and must leave a busy machine the time for the second spec.
  const args = ['--all', '--max-seconds', '45'];
  const { code, out } = await started(args, program, {}, folder, interrupt);
  expect(code).toBe(130);
  expect(out).toContain('The search was interrupted.');
});

/** A program that checks a formula of an endless counter, and says when the search has begun. Each function also runs on a copy, and says it twice. */
const judging = (name: string, predicate: string): string =>
  programOf(
    `import { behaviour, formula, spec, system } from '${resolve('checker/index.ts')}';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    const counting = system({
      name: 'counting',
      define: () => behaviour({ x: 0 }, {
        increase: ({ x }) => {
          if (x === 900) console.log('begun');
          if (x >= 900) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
          return { x: x + 1 };
        },
      }),
    });
    const small = formula('small', ({ always }) => always(({ x }) => { ${predicate} }));
    void runHere('check', async () => [spec(counting, { about: 'counts', properties: [small] })]);`,
    name,
  );

test('after a signal liveness is checked: 130', async () => {
  const endless = judging('judged', 'return x < 6;');
  const args = ['counting', '--strategy=bfs'];
  const { code, out } = await started(args, endless, {}, folder, interruptAt(/begun/));
  expect(code).toBe(130);
  expect(out).toContain('VIOLATED  counting');
});

test('a second signal cancels the liveness check, and the report says what grows: 130', async () => {
  // The check would end by itself after a second, and a later signal ends the program, so one call waits for this signal.
  const wait = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5000);';
  const slow = `if (!globalThis.hasWaited) { globalThis.hasWaited = true; console.log('judging'); ${wait} } return true;`;
  // Two signals within half a second count as one.
  const interrupts = [interruptAt(/begun/), interruptAt(/judging/, 1000)];
  const args = ['counting', '--strategy=bfs'];
  const { code, out } = await started(args, judging('slow', slow), {}, folder, (...said) => {
    for (const interrupt of interrupts) interrupt(...said);
  });
  expect(code).toBe(130);
  expect(out).toContain('INCONCLUSIVE  counting');
  expect(out).toMatch(/ x .* maximum rose repeatedly/);
  expect(out).toContain('docs/how-to/state-space-explosion.md');
});

test.each([
  [
    'calls process.exit',
    2,
    { action: 'process.exit(0)' },
    'counter: action "up": Calling process.exit is not allowed',
  ],
  ['leaves a rejection', 70, { action: "Promise.reject(new Error('lost'))" }, 'Error: lost'],
])('a model that %s: %i, and never 0 or 1', async (name, code, faulty, said) => {
  const ended = await started(['counter'], counting(name.replaceAll(/\W/g, '-'), faulty));
  expect(ended.code).toBe(code);
  expect(ended.err).toContain(said);
});
