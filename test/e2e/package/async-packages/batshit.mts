// abort() must reject every fetch that is still open.
import { create, keyResolver, windowScheduler } from '@yornaath/batshit';
import { inEveryOrder, invariant, spec } from 'holds';

class Api {
  async load(ids: number[]) {
    return ids.map((id) => ({ id }));
  }
}

function client({ api }: { api: Api }) {
  const batcher = create({
    fetcher: (ids: number[]) => api.load(ids),
    resolver: keyResolver('id'),
    scheduler: windowScheduler(50),
  });
  let [aborts, hasSurvived] = [0, false];
  const get = (id: number) => async () => {
    const before = aborts;
    const item = await batcher.fetch(id).catch(() => undefined);
    hasSurvived ||= item !== undefined && aborts > before;
  };
  return {
    ann: get(1),
    bob: get(2),
    async abort() {
      aborts++;
      batcher.abort();
    },
    get hasSurvived() {
      return hasSurvived;
    },
  };
}

export const batches = spec(
  inEveryOrder({ name: 'batshit', world: { api: new Api() }, tasks: { client } }),
  {
    about: 'two fetches and an abort',
    properties: [invariant('no fetch survives an abort', ({ client }) => !client.hasSurvived)],
  },
);
