import type { Seq } from 'immutable';
import { expect, test } from 'vitest';
import { highest, type Proposal } from '../../../../models/ballots.ts';
import { paxosSpec } from '../../../../specs/paxos.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

test('a proposer that prefers its own reported value needs no lost message', async () => {
  const valueFor = (accepted: Seq.Indexed<Proposal>, wish: Proposal['value']) =>
    accepted.some(({ value }) => value === wish) ? wish : (highest(accepted)?.value ?? wish);
  const broken = { ...paxosSpec, replaces: { valueFor } };
  const options = ['--property=at most one value is chosen', '--scope=a proposer that tries again'];
  const { text } = await checkCommand(broken, ...options);
  expect(text).toContain('loses prepare {ballot 2} from proposer-2: not needed with inFlight = 6');
  expect(text.split('Key steps:')[1]).not.toContain('loses');
  const raised = await checkCommand(broken, ...options, '--set=inFlight=6', '--set=loss=0');
  expect(raised.text).toContain('"at most one value is chosen" (Agreement) fails');
});
