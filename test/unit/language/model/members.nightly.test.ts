import { Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  reachable,
  type Spec,
  spec,
  system,
  value,
} from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

type Message =
  | { readonly kind: 'prepared'; readonly from: ProcessId }
  | { readonly kind: 'commit' | 'abort' };

interface State {
  readonly managers: Map<ProcessId, 'working' | 'prepared' | 'committed' | 'aborted'>;
  readonly ready: Set<ProcessId>;
  readonly isDecided: boolean;
  readonly messages: Set<Message>;
}

const managers = processes('manager', 2);

/** Two-phase commit as a TLA+ specification has it: one set of all messages. */
const commit = system({
  name: 'commit',
  define: () =>
    behaviour<State>(
      {
        managers: Map(managers.map((one) => [one, 'working'])),
        ready: Set(),
        isDecided: false,
        messages: Set(),
      },
      {
        prepare: forEach(
          managers,
          (state, one) =>
            state.managers.get(one) === 'working' && {
              managers: state.managers.set(one, 'prepared'),
              messages: state.messages.add(value({ kind: 'prepared', from: one })),
            },
        ),
        receive: forEach(
          ({ messages }) => messages,
          (state, message) => {
            if (message.kind === 'prepared') return { ready: state.ready.add(message.from) };
            const end = message.kind === 'commit' ? 'committed' : 'aborted';
            return { managers: state.managers.map(() => end) };
          },
        ),
        commit: ({ isDecided, ready, messages }) =>
          !isDecided &&
          ready.size === managers.length && {
            isDecided: true,
            messages: messages.add(value({ kind: 'commit' })),
          },
      },
    ),
});

const commitSpec: Spec = spec(commit, {
  about: 'messages in a set',
  properties: [
    invariant(
      'nobody commits unless it was told to',
      (state) =>
        !state.managers.includes('committed') || state.messages.has(value({ kind: 'commit' })),
    ),
    reachable('all commit', (state) => state.managers.every((at) => at === 'committed')),
  ],
});

test('an action for each member of the state names the member in the trace', async () => {
  const { code, out } = await run(['check', 'commit', '--show', 'all commit'], [commitSpec]);
  expect(code).toBe(0);
  expect(out).toMatch(/ 3 +receive \{from manager-1, kind prepared\}: ready \+ \{manager-1\}\n/);
  expect(out).toMatch(/ 6 +receive \{kind commit\}/);
});

test('both engines find the same', async () => {
  const counts = async (engine: string) => {
    const { out } = await run(
      ['check', 'commit', '--format', 'json', '--engine', engine],
      [commitSpec],
    );
    const { states, transitions, depth } = JSON.parse(out);
    return { states, transitions, depth };
  };
  expect(await counts('fast')).toEqual(await counts('reference'));
});

test('a member that is an object is named by its fields', async () => {
  const lamps = system({
    name: 'lamps',
    define: () =>
      behaviour({ on: 0 }, { light: forEach([{ lamp: 1 }], () => ({ on: Math.random() })) }),
  });
  const { err } = await run(['check', 'lamps'], [spec(lamps, { about: '', properties: [] })]);
  expect(err).toContain('action "light" for {lamp 1}');
});
