import { Range } from 'immutable';
import { because, invariant, reachable, type Spec, spec } from '../../checker/index.ts';
import { earlyCheckpoint } from '../../models/field-bugs/early-checkpoint.ts';

export const earlyCheckpointSpec: Spec = spec(earlyCheckpoint, {
  about: 'an interrupted sync of an offline client must not skip changes',
  section: '11. Real-world bugs',
  normalRun: 'a page that was closed early gets the rest later',
  properties: [
    invariant('no change is skipped', ({ handled, documents }) => {
      const skipped = Range(1, handled + 1).find((change) => !documents.has(change));
      return (
        skipped === undefined ||
        because(
          `the client only asks for changes after ${handled}, and has no document of ${skipped}`,
        )
      );
    }),

    reachable(
      'a page that was closed early gets the rest later',
      ({ handled, documents, checkpoint }) =>
        checkpoint === 1 && handled === 1 && documents.size > 1,
    ),
    reachable(
      'everything is replicated',
      ({ checkpoint, documents }) => checkpoint === documents.size && checkpoint === 3,
    ),
  ],
  variants: {
    'saves-what-it-has-heard-of': {
      set: { nextCheckpoint: ({ heardOf }) => heardOf },
      violates: 'no change is skipped',
    },
  },
});
