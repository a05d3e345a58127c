import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  folder,
  folderWithSpecs,
  interruptAt,
  programOf,
  started,
} from '../../unit/commands/cli/started.ts';

/** A program that checks a counter, with extra code in the action or in the module. */
const counting = (name: string, { action = '', loading = '', most = 5 }): string =>
  programOf(
    `import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    const counter = system({
      name: 'counter',
      define: () =>
        behaviour({ at: 0 }, { up: ({ at }) => { ${action}; return at < ${most} && { at: at + 1 }; } }),
    });
    const small = invariant('never falls below zero', ({ at }) => at >= 0);
    void runHere('check', async () => {
      ${loading};
      return [spec(counter, { about: 'counts', properties: [small] })];
    });`,
    name,
  );

/** An endless loop is noticed by its processor time, for which it waits on a busy machine. */
const PATIENT = { timeout: 240_000 };

const NAMED =
  'counter: action "up" has not returned for 3 seconds. Look for an infinite loop. Press Ctrl-C to stop the check.\n';

describe('a function of a model that never returns', PATIENT, () => {
  const hanging = counting('hanging', { action: 'while (at === 3)' });

  test('ends with the time limit: 3, and is named', async () => {
    const { code, out, err } = await started(['counter', '--max-seconds', '1'], hanging);
    expect({ code, out }).toEqual({ code: 3, out: '' });
    expect(err).toContain(
      'counter: action "up" did not return. The time limit was reached, so there is no verdict.\n',
    );
  });

  for (const engine of ['fast', 'reference'])
    test(`is named without a limit, and an interruption ends it (${engine} engine): 130`, {
      tags: engine === 'fast' ? [] : ['full'],
    }, async () => {
      const interrupt = interruptAt(/to stop the check\.\n/);
      const args = ['counter', '--engine', engine];
      const { code, out, err } = await started(args, hanging, {}, folder, interrupt);
      expect({ code, out }).toEqual({ code: 130, out: '' });
      expect(err).toContain('The check was interrupted, so there is no verdict.\n');
      if (engine === 'fast') expect(err).toContain(NAMED);
    });

  test('is also named while the specs are loaded: 3', { tags: ['full'] }, async () => {
    const endless = counting('loading', { loading: 'for (;;);' });
    const { code, err } = await started(['counter', '--max-seconds', '1'], endless);
    expect(code).toBe(3);
    expect(err).toContain('the loading of the specs did not return.');
  });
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

test('a folder that cannot be written does not change the verdict: 1', async () => {
  const here = folderWithSpecs();
  writeFileSync(join(here, 'counterexamples'), 'a file where the folder should be');
  const args = ['two-phase-commit', '--variant', 'commits-on-first-yes'];
  const { code, out } = await started(args, 'check', {}, here);
  expect(code).toBe(1);
  expect(out).toContain('VIOLATED  two-phase-commit');
  expect(out).toContain('not written  counterexamples/two-phase-commit/');
});

test('--all prints each result as soon as it is known', {
  tags: ['full'],
  timeout: 60_000,
}, async () => {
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
