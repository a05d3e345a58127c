import type { RecordedTransaction } from '../../../../checker/systems/transactions/transaction.ts';

/**
 * Transactions that run one after the other, each in a few letters: `ax1 ry23` appends 1 to x, and reads [2, 3] in y. With `!` at the end it
 * was refused, with `?` it was not answered, with `.` it reads in the end, and with `*` it began before all others.
 */
export const transactionsOf = (...all: readonly string[]): readonly RecordedTransaction[] =>
  all.map((text, at) => {
    const steps = [...text.matchAll(/([ar])(\w)(\d*)/g)];
    const begun = {
      client: `client ${at + 1}`,
      operations: steps.map(([, kind, key = '', value]) =>
        kind === 'a'
          ? ({ kind: 'append', key, value: Number(value) } as const)
          : ({ kind: 'read', key } as const),
      ),
      from: text.endsWith('*') ? -1 : 2 * at,
    };
    if (text.endsWith('?')) return begun;
    const to = 2 * at + 1;
    if (text.endsWith('!')) return { ...begun, to };
    const answers = steps.map(([, kind, , value = '']) =>
      kind === 'a' ? undefined : [...value].map(Number),
    );
    return { ...begun, to, answers, ...(text.endsWith('.') && { isLast: true }) };
  });
