import { List } from 'immutable';
import {
  because,
  invariant,
  leadsTo,
  reachable,
  reachableStep,
  type Spec,
  spec,
  weak,
} from '../../checker/index.ts';
import { outboxGap } from '../../models/field-bugs/outbox-gap.ts';

export const outboxGapSpec: Spec = spec(outboxGap, {
  about: 'an outbox that is polled in id order must not skip events',
  section: '11. Real-world bugs',
  normalRun: 'two events commit in the wrong order, and both are published',
  properties: [
    invariant('no event is skipped', ({ committed, published, bookmark }) => {
      const skipped = committed.find((id) => id <= bookmark && !published.includes(id));
      return (
        skipped === undefined ||
        because(
          `event ${skipped} is committed, but the publisher only asks for those after ${bookmark}`,
        )
      );
    }),
    invariant(
      'no event is published twice',
      ({ published }) => published.toSet().size === published.size,
    ),
    leadsTo(
      'what is committed is published in the end',
      ({ committed, published }) => committed.size > published.size,
      ({ committed, published }) => committed.size === published.size,
      { fairness: weak('publish', 'commit', 'rollBack') },
    ),

    reachable(
      'two events commit in the wrong order, and both are published',
      ({ committed, published }) => committed.equals(List([2, 1])) && published.size === 2,
    ),
    // Under load there always is some open transaction.
    reachableStep(
      'an event is published while a later transaction is open',
      (before, { published }) =>
        published.size > before.published.size && !before.uncommitted.isEmpty(),
    ),
  ],
  variants: {
    'publishes-whatever-it-sees': { set: { mayPublish: true }, violates: 'no event is skipped' },
    // The obvious fix. But an event that was rolled back leaves a gap that is never filled.
    'waits-at-every-gap': {
      set: {
        mayPublish: (id, { committed, bookmark }) =>
          committed.count((other) => other > bookmark && other < id) === id - bookmark - 1,
      },
      violates: 'what is committed is published in the end',
    },
  },
});
