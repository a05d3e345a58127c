import { formatForm } from '../../../language/values/format.ts';
import { clip } from '../../../output/report/layout.ts';
import { closestTo } from '../../log/closest.ts';
import type { Part } from '../../log/comparison.ts';
import type { Difference } from '../../log/explain.ts';

/** What a process does in a line that the model does not explain. */
export const TITLES: Readonly<Record<Part, string>> = {
  unsent: 'receives a message that was never sent',
  unshown: 'should have sent a message that is missing from the log',
  before: 'is in a state that the model does not reach',
  act: 'takes a step that the model does not allow',
  sends: 'sends a message that the model does not send',
  after: 'ends this step in a different state from the model',
};

/** The most characters of a line of the log, and of a message. */
export const LONGEST = 300;

/** A line for each field that differs from what comes closest in the model. */
export function comparison(difference: Difference): readonly string[] {
  const { part, shown, instead } = difference;
  if (part === 'act') return [`${formatForm(shown)} is not possible in this state.`];
  if (part === 'unshown')
    return [
      `the model sends ${clip(instead.map(formatForm).join(' and '), LONGEST)} in the previous step. If the system does not log these messages, add their kind to unlogged.`,
    ];
  const { places, isGone } = closestTo(difference, part);
  if (isGone)
    return [
      'an identical message was sent, but has already been received. If the network can duplicate messages, add set: { duplication: 1 }.',
    ];
  if (places === undefined)
    return [
      `the log has ${clip(formatForm(shown), LONGEST)}, but the model has no message at this point.`,
    ];
  const whose = {
    unsent: 'the closest sent message has',
    sends: 'the model sends',
    before: 'the model has',
    after: 'the model has',
  }[part];
  return places.map(({ path: place, trace, model }) => {
    const [logged, expected] = [trace, model].map((one) => (one === 'missing' ? 'no value' : one));
    return `${place}: the log has ${logged}, but ${whose} ${expected}.`;
  });
}
