import { expect, test } from 'vitest';
import { eventually, leadsTo, weak } from '../../checker/index.ts';
import type { SystemSubject } from '../../checker/language/model/subject.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { twoPhaseCommitSpec as plainTwoPhaseCommitSpec } from '../bench/models/two-phase-commit.ts';
import { searching } from '../oracles/reference/agreement.ts';
import { asking } from './asking.ts';

interface Commit {
  readonly tm: string;
  readonly rm: { every(is: (at: string) => boolean): boolean };
}

test('two-phase commit of seven managers, of 296,448 states, ends under fairness', async () => {
  const isDone = ({ rm }: Commit) => rm.every((at) => at === 'committed' || at === 'aborted');
  const messages = weak('receivesCommit', 'receivesAbort');
  const result = await checkConfiguration(
    asking(
      configure(plainTwoPhaseCommitSpec, { set: { managers: 7 } }),
      eventually<SystemSubject<Commit>>('all are told', isDone, {
        fairness: [messages, weak('tmAborts')],
      }),
      leadsTo<SystemSubject<Commit>>('a decision is heard', ({ tm }) => tm !== 'init', isDone, {
        fairness: messages,
      }),
      eventually<SystemSubject<Commit>>('all are told, somehow', isDone, { fairness: messages }),
    ),
    { ...searching('bfs'), keepGoing: true },
  );
  expect(result).toMatchObject({ states: 296_448, complete: true });
  expect(result.properties.map(({ status }) => status)).toEqual(['holds', 'holds', 'violated']);
});
