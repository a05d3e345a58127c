import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import { invariant, reachable, some, spec, vocabulary } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { checked, verdictOn } from './probe.ts';

describe('during a check', () => {
  test('ids differ between processes, steps and restarts, without a warning', async () => {
    const result = await checked(
      {
        initial: () => ({ ids: [] as string[], bad: false }),
        durable: ['ids'],
        actions: {
          draw(s, { peers, sendAll, when }) {
            const id = randomUUID();
            s.bad = s.ids.includes(id);
            when(s.ids.push(id) <= 2);
            if (s.ids.length === 1) sendAll(peers, { kind: 'note', payload: id });
          },
        },
        on: {
          note(s, { payload }) {
            s.bad = s.ids.some((id) => id === payload);
          },
        },
      },
      { count: 2, crashes: true },
    );
    expect(result.outcome).toBe('holds');
    expect(result.diagnostics.map(({ code }) => code)).not.toContain('random-not-explored');
  });

  test('numbers that leave no trace add no states', async () => {
    const flip = (s: { on: boolean }) => Object.assign(s, { on: randomUUID().length > 0 && !s.on });
    expect(await verdictOn({ initial: () => ({ on: false }), actions: { flip } })).toBe(
      'holds in 2 states',
    );
  });

  test('Math.random and the clock are fixed, with warnings', async () => {
    const { outcome, diagnostics } = await checked({
      initial: () => ({ coin: Math.random(), bad: false }),
      actions: {
        look(s) {
          s.bad = Date.now() !== Date.UTC(2030, 0, 1) || new Date().getUTCFullYear() !== 2030;
        },
      },
    });
    expect(outcome).toBe('holds');
    expect(diagnostics.map(({ code }) => code)).toEqual(
      expect.arrayContaining(['random-not-explored', 'clock-stands-still']),
    );
  });
});

describe('with a view', () => {
  test.each([false, true])(
    'a restart passes the saved view to a new object (replay: %s)',
    async (replay) => {
      const role = {
        replay,
        initial: () => ({ order: new Set<number>(), volatile: 0, bad: false }),
        view: (s: { order: Set<number>; volatile: number; bad: boolean }) => ({ ...s }),
        durable: ['order'],
      };
      const verdict = await verdictOn(
        {
          ...role,
          actions: {
            fill(s, { when }) {
              when(s.volatile++ === 0);
              s.order.add(2).add(1);
            },
          },
          recover(s, _, saved) {
            s.bad =
              s.order.size === 0 &&
              [...Reflect.get(saved, 'order')].join() === '2,1' &&
              Reflect.get(saved, 'volatile') === 0;
          },
        },
        { crashes: true },
      );
      expect(verdict).toBe('violated');
    },
  );

  test('a replayed action that never stops is rejected', async () => {
    const role = { replay: true, initial: () => ({}), view: () => ({}), actions: { idle() {} } };
    expect(await verdictOn(role)).toMatch(/"idle".*Disable the action with when/);
  });
});

test('a trace keeps a step that changes only what the view omits', async () => {
  const { mutableRole, protocol } = vocabulary<{ kind: 'write' }, 'register'>();
  const role = mutableRole({
    initial: ({ self, sendAll }) => {
      sendAll([self, self], { kind: 'write' });
      return { writes: 0 };
    },
    view: ({ writes }) => ({ isFull: writes === 2 }),
    on: { write: (register) => register.writes++ },
  });
  const model = protocol({ name: 'hidden', roles: () => ({ register: { count: 1, role } }) });
  const { counterexample } = await check(
    spec(model, {
      about: 'a narrow view',
      properties: [
        invariant('never full', ({ register }) => !register.some(({ isFull }) => isFull)),
      ],
    }),
  );
  expect(counterexample?.text).toContain('changes state that is not shown');
});

describe('a variable that two roles share is rejected without blaming Holds', () => {
  function sharing() {
    const { mutableRole, protocol } = vocabulary<never, 'worker' | 'admin'>();
    let isStopped = false;
    const worker = mutableRole({
      initial: () => ({ job: 'waiting' }),
      actions: {
        work(w, { when }) {
          when(w.job === 'waiting');
          w.job = isStopped ? 'dropped' : 'done';
        },
      },
    });
    const admin = mutableRole({
      initial: () => ({ hasStopped: false }),
      actions: {
        stop(a) {
          isStopped = a.hasStopped = true;
        },
      },
    });
    const roles = () => ({ worker: { count: 1, role: worker }, admin: { count: 1, role: admin } });
    return spec(protocol({ name: 'sharing', roles }), {
      about: 'a shared flag',
      properties: [
        reachable(
          'it is done',
          some('worker', ({ job }) => job === 'done'),
        ),
      ],
    });
  }

  test('by its name', async () => {
    await expect(check(sharing())).rejects.toThrow(
      /^(?!.*Holds).*changes isStopped, outside its state/s,
    );
  });

  test('with a hint, if no changed variable is known', async () => {
    await expect(checkConfiguration(configure(sharing()), searching('bfs'))).rejects.toThrow(
      /^(?!.*Holds).*Look for a module variable or a static field/s,
    );
  });
});
