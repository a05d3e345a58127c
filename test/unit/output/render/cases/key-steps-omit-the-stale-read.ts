// A lost update, with many irrelevant steps between the reads and the commits.

import { Map, Set } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  processes,
  spec,
  system,
} from '../../../../../checker/index.ts';

const ids = processes('writer', 2);
const model = system({
  name: 'stale-read',
  define: () =>
    behaviour(
      {
        total: 0,
        commits: 0,
        files: Set<string>(),
        writers: Map(ids.map((id) => [id, { at: 0, seen: 0 }])),
      },
      {
        read: forEach(
          ids,
          ({ total, writers }, id) =>
            writers.get(id)!.at === 0 && { writers: writers.set(id, { at: 1, seen: total }) },
        ),
        put: forEach(ids, ({ files, writers }, id) => {
          const me = writers.get(id)!;
          return (
            me.at >= 1 &&
            me.at <= 12 && {
              files: files.add(`${id}-${me.at}`),
              writers: writers.set(id, { ...me, at: me.at + 1 }),
            }
          );
        }),
        commit: forEach(ids, ({ commits, writers }, id) => {
          const me = writers.get(id)!;
          return (
            me.at === 13 && {
              total: me.seen + 1,
              commits: commits + 1,
              writers: writers.set(id, { ...me, at: 14 }),
            }
          );
        }),
      },
    ),
});
export const staleRead = spec(model, {
  about: 'a lost update',
  properties: [
    invariant(
      'no update is lost',
      ({ files, total, commits }) => files.size >= 12 * commits && total === commits,
    ),
  ],
});
