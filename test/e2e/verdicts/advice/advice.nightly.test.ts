// The advice of a report must lead to the right verdict.

import { describe, expect, test } from 'vitest';
import { matchers } from '../../../../checker/commands/library/matchers.ts';
import {
  atMost,
  eventuallyAlways,
  invariant,
  rising,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { checkCommand } from '../../../unit/commands/cli/fake-io.ts';
import { addAFaultTurnsRisingOff } from './add-a-fault-turns-rising-off.ts';
import { boundOnRequests } from './bound-on-requests.ts';
import { overdueTimer } from './overdue-timer.ts';
import { periodicTraffic } from './periodic-traffic.ts';
import { tieAdvice } from './tie-advice.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'copy' }, 'node' | 'backup'>();

/** The options of the command that follows a text in a report. */
const optionsAfter = (text: string, report: string): readonly string[] =>
  report
    .split(text)[1]
    ?.match(/ -- (.*)/)?.[1]
    ?.split(' ') ?? [];

describe('the command that adds a fault', () => {
  test('keeps the rising numbers if a crash resets none, and finds the violation', async () => {
    const { out } = await checkCommand(addAFaultTurnsRisingOff);
    const options = optionsAfter('To add a fault:', out);
    expect(options).toEqual(['--set', 'crash=1', '--set', 'restart=1']);
    expect((await checkCommand(addAFaultTurnsRisingOff, ...options)).text).toContain('VIOLATED');
  });

  test('turns them off if a crash resets one, and says what that changes', async () => {
    const { role, protocol, step } = vocabulary<never, 'node'>();
    const Term = rising('term');
    const node = role({
      initial: () => ({ term: Term.first }),
      actions: { stand: ({ term }) => step({ term: term.next }) },
    });
    const subject = spec(
      protocol({
        name: 'volatile',
        roles: () => ({ node: { count: 2, role: node } }),
      }),
      {
        about: 'a term in memory',
        rising: { term: 2 },
        properties: [
          invariant('there is a term', ({ node }) => node.every(({ term }) => term > Term.none)),
        ],
      },
    );
    const { out, text } = await checkCommand(subject);
    expect(text).toContain('it needs rising=false. The spread then limits the numbers themselves');
    expect((await checkCommand(subject, ...optionsAfter('To add a fault:', out))).code).toBe(0);
  });
});

describe('synchronous is suggested', () => {
  test('if a timer stays due in a counterexample', async () => {
    const remark = /giveUp of holder stays due for 2 ticks.*synchronous: true/;
    expect((await checkCommand(overdueTimer)).text).toMatch(remark);
    expect((await matchers.toHold.call({ isNot: false }, overdueTimer)).message()).toMatch(remark);
    expect((await checkCommand(overdueTimer, '--set', 'synchronous=true')).code).toBe(0);
  });

  test('not if a pause has kept the timer from firing', async () => {
    const { text } = await checkCommand(overdueTimer, '--set', 'synchronous=true,pause=1');
    expect(text).toContain('VIOLATED');
    expect(text).not.toContain('stays due');
  });

  test('if a periodic timer fills the network', async () => {
    const { code, out, text } = await checkCommand(periodicTraffic, '--max-states', '20000');
    expect(code).toBe(3);
    expect(text).toContain('The periodic timer round keeps adding digest messages in flight');
    expect(
      (await checkCommand(periodicTraffic, ...optionsAfter('The periodic timer', out))).code,
    ).toBe(0);
  });
});

describe('undecided liveness', () => {
  test('names the guard if only an unfair action is pruned', async () => {
    const { code, text } = await checkCommand(boundOnRequests);
    expect(code).toBe(3);
    expect(text).toContain(
      "A guard decides the property: let 'write' return false where it would exceed writes ≤ 2.",
    );
  });

  test('names none if a fair step is pruned later', async () => {
    const node = role<number>({
      initial: () => 0,
      actions: { write: (writes) => step(writes + 1, send('backup', { kind: 'copy' })) },
    });
    const backup = role<number>({
      initial: () => 0,
      on: { copy: (copies) => step(copies + 1) },
      actions: { compact: (copies) => copies > 1 && step(copies + 1) },
    });
    const model = protocol({
      name: 'compacting',
      roles: () => ({ node: { count: 1, role: node }, backup: { count: 1, role: backup } }),
    });
    const subject = spec(model, {
      about: 'two bounds',
      bounds: {
        writes: atMost(2, 'node', (writes) => writes),
        copies: atMost(3, 'backup', (copies) => copies),
      },
      properties: [
        eventuallyAlways('it keeps up', ({ node, backup }) => backup.first(0) >= node.first(0), {
          fairness: weak('deliver', 'compact'),
        }),
      ],
    });
    const { text } = await checkCommand(subject);
    expect(text).toContain("The pruned step, 'write', is not fair. To decide the property, see");
  });
});

test.each([false, true])(
  'a tie between processes points to the recipe (sorted: %s)',
  async (sorted) => {
    const { code, text } = await checkCommand(tieAdvice, '--set', `sorted=${sorted}`);
    expect(code).not.toBe(0);
    expect(text).toContain(
      'see "Breaking ties by process id" in docs/how-to/recipes-for-protocols.md',
    );
    expect(text).not.toContain('The compiler may find');
  },
);
