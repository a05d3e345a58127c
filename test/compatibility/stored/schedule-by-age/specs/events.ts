import { atEnd, inEveryOrder, postgres, type Spec, spec } from 'holds';
import { recordTwice } from '../src/events.ts';

const model = inEveryOrder({
  name: 'events',
  parameters: { isConcurrent: false },
  world: { db: postgres(process.env['DATABASE_URL']) },
  tasks: { ann: (_, { isConcurrent }) => recordTwice(isConcurrent) },
});

const ORDERED = 'the ids follow the order of the calls';

export const eventsSpec: Spec = spec(model, {
  about: 'a schedule that chooses among equal statements by their age',
  properties: [atEnd(ORDERED, ({ ann }) => ann.result === true)],
  variants: { concurrent: { set: { isConcurrent: true }, violates: ORDERED } },
});
