import { invariant, messagesInFlight, type Spec, spec } from '../checker/index.ts';
import { diary, Time } from '../models/diary.ts';

export const diarySpec: Spec = spec(diary, {
  about: 'entries have the times of clocks',
  properties: [
    invariant('no entry is from the future', ({ writer }, { now }) =>
      writer.every((heard, id) => heard <= (now(id) ?? Time.none)),
    ),
  ],
  bounds: { inFlight: messagesInFlight(1) },
  drift: 0,
  rising: { time: 2 },
  variants: { 'clocks-drift': { set: { drift: 1 }, violates: 'no entry is from the future' } },
});
