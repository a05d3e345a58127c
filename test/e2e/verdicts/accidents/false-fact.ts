import { Set } from 'immutable';
import { invariant, remember, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'vote'; commit: boolean }, 'node'>();

// The bug: a node decides on the first vote that it hears, so one can commit while another aborts.
const node = role<{ at: 'new' | 'voted' | 'decided'; commit: boolean }>({
  initial: () => ({ at: 'new', commit: false }),
  actions: {
    vote: ({ at }, { peers }) =>
      at === 'new' &&
      [true, false].map((commit) =>
        step({ at: 'voted', commit }, sendAll(peers, { kind: 'vote', commit })),
      ),
  },
  on: { vote: ({ at }, { commit }) => at === 'voted' && step({ at: 'decided', commit }) },
});
const model = remember(
  protocol({ name: 'false-fact', roles: () => ({ node: { count: 2, role: node } }) }),
  {
    facts: { decisions: Set<boolean>() },
    // @ts-expect-error: the fact must be in an array
    by: { node: (_, { at, commit }) => ({ decisions: at === 'decided' && commit }) },
  },
);

export const falseFact = spec(model, {
  about: 'all nodes commit, or all abort',
  properties: [invariant('agreement', (_, { history }) => history.decisions.size <= 1)],
});
