import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { mergeReports } from '../../../../checker/search/parallel/merge-reports.ts';
import { countersSpec } from '../fast-engine/disk/counters.ts';
import { searchSpec } from '../search-spec.ts';

const THREADS = [0, 1, 2];

test.each(THREADS)('a search is incomplete if only thread %i was stopped', async (stopped) => {
  const finished = await searchSpec(countersSpec);
  const unfinished = await searchSpec(countersSpec, { limits: { states: 10 } });
  const reports = THREADS.map((thread) => ({
    result: thread === stopped ? unfinished : finished,
    expanded: 0,
    levels: [],
    occurrences: [],
  }));
  expect(mergeReports(configure(countersSpec), reports)).toMatchObject({
    complete: false,
    stopped: 'states',
    properties: [{ status: 'undecided' }, { status: 'undecided' }],
  });
});
