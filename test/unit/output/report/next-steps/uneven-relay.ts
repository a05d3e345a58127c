// A model whose declared symmetry is wrong, so that it is checked with `--symmetry off`.

import { each, integer, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'runner'>();
const relay = protocol({
  name: 'relay',
  parameters: { runners: integer(4, { from: 2, to: 6 }), laps: integer(9, { from: 2, to: 9 }) },
  roles: ({ runners, laps }) => ({
    runner: {
      count: runners,
      symmetric: true,
      role: role<number>({
        initial: () => 0,
        // The first runner runs one lap more.
        actions: {
          run: (done, { self }) =>
            done < laps + (String(self) === 'runner-1' ? 1 : 0) && step(done + 1),
        },
      }),
    },
  }),
});
export const relaySpec = spec(relay, {
  about: 'runners count their laps',
  properties: [
    invariant(
      'at most ten laps',
      each('runner', (done) => done <= 10),
    ),
  ],
});
