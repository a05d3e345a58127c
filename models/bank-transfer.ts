/**
 * Transfers 100 from bank A (balance 1,000) to bank B (500), the textbook's example of an atomic commit. Either both local
 * steps must happen or neither, so the banks are participants of the protocol in `two-phase-commit.ts`. Each may refuse its
 * part, for example because it has no such account.
 *
 * Left out: concurrent transfers, so atomicity is checked, and isolation is not.
 */
import { processes, rulebook, vocabulary } from '../checker/index.ts';
import {
  coordinator,
  type Message,
  type Participant,
  participant,
  type Standing,
} from './two-phase-commit.ts';

export interface Bank extends Participant {
  readonly balance: number;
}

const rules = rulebook({
  /** A bank changes the balance once: when it first learns that the transfer is committed. */
  movesMoney: (before: Standing, after: Standing) =>
    after === 'committed' && before !== 'committed',
});

const { protocol } = vocabulary<Message, 'coordinator' | 'bankA' | 'bankB'>();

const bank = (balance: number, change: number) =>
  participant<Bank>({ standing: 'working', balance }, (before, standing) => ({
    standing,
    balance: rules.movesMoney(before.standing, standing) ? before.balance + change : before.balance,
  }));

export const bankTransfer = protocol({
  name: 'bank-transfer',
  rules,
  roles: () => ({
    coordinator: {
      count: 1,
      role: coordinator([...processes('bankA', 1), ...processes('bankB', 1)]),
    },
    bankA: { count: 1, role: bank(1000, -100) },
    bankB: { count: 1, role: bank(500, 100) },
  }),
});
