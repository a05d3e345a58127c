import { expect, onTestFinished, test, vi } from 'vitest';
import { EarlyReplies } from '../../../../checker/search/covering/pairs/early-replies.ts';
import { runs } from '../../../support/samples.ts';
import { expectAgreement, SAMPLES } from './samples.ts';

test.each(SAMPLES)(
  'a covering search reaches exactly the local states and histories of an unreduced one: $name',
  ({ name, all }) => expectAgreement(name, 1, runs(all / 2)),
);

test('the sample notices if the pair proof assumes no early reply', async () => {
  const assumeIn = vi.spyOn(EarlyReplies.prototype, 'assumeIn').mockReturnValue(0);
  onTestFinished(() => assumeIn.mockRestore());
  await expect(expectAgreement('any-network-replies', 1, 40)).rejects.toThrow('The model of');
});
