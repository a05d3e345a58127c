/** The sentences with which trace validation describes a log line that does not match the model. */

import { formatForm } from '../../../language/values/format.ts';
import { clip } from '../../../output/report/layout.ts';
import { closestTo } from '../../log/closest.ts';
import type { Part } from '../../log/comparison.ts';
import type { Difference } from '../../log/explain.ts';

/** The headline for each kind of mismatch, with the process as its subject. */
export const TITLES: Readonly<Record<Part, string>> = {
  unsent: 'receives a message that was never sent',
  unmatched: 'should have sent a message that is missing from the log',
  before: 'is in a state that the model does not reach',
  act: 'takes a step that the model does not allow',
  sends: 'sends a message that the model does not send',
  after: 'ends this step in a different state from the model',
};

/** The maximum length at which a log line or a message is quoted. */
export const LONGEST = 300;

/** One line for each field that differs from the closest match in the model. */
export function comparison(difference: Difference): readonly string[] {
  const { part, shown, instead } = difference;
  if (part === 'act') return [`${formatForm(shown)} is not possible in this state.`];
  if (part === 'unmatched')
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
