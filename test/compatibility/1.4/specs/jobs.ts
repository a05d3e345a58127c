import { atEnd, inEveryOrder, reachable, redis, type Spec, spec } from '../checker/index.ts';
import { countJobs, work } from '../src/jobs.ts';

const model = inEveryOrder({
  name: 'jobs',
  parameters: { countsFirst: false, pops: false },
  world: { cache: redis(process.env['REDIS_URL']) },
  tasks: { worker: (_, { countsFirst, pops }) => work(countsFirst, pops) },
});

const ONE = 'there is one job';

export const jobsSpec: Spec = spec(model, {
  about: 'the commands of a crashed worker can arrive after its restart',
  faults: { crash: 1, restart: 1 },
  properties: [
    atEnd(ONE, async () => (await countJobs()) === 1),
    reachable('the worker finishes', ({ worker }) => worker.at === 'done'),
  ],
  variants: {
    'counts-first': { set: { countsFirst: true }, violates: ONE },
    pops: { set: { pops: true }, violates: ONE },
  },
});
