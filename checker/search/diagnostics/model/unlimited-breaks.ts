import type { Finding } from '../../../language/findings/finding.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { meets, type SearchedScopes } from '../detector.ts';

export const findDroppedMessages = ({ configurations, results }: SearchedScopes): Finding[] =>
  results.flatMap((result, index) =>
    result.hasOverflowed && meets('a pass', result) ? droppedMessages(configurations[index]!) : [],
  );

/** The warning for a search in which an unlimited budget has dropped messages, and so has checked less than a finite one. */
function droppedMessages({ spec, scope, environment: { budget } }: Configuration): Finding {
  const faults = [
    ...(budget.disconnect === Infinity ? ['disconnect'] : []),
    ...(Math.min(budget.crash, budget.restart) === Infinity ? ['crash', 'restart'] : []),
  ];
  const settings = (value: string | number) => faults.map((fault) => `${fault}=${value}`).join();
  return {
    code: 'unlimited-drops-messages',
    subject: scope ?? spec,
    seen: `With ${settings('unlimited')}, a connection lost all its messages when it broke, because those of an earlier one were still unread.`,
    why: 'That keeps the search finite, but omits the executions in which both arrive late, which a finite budget includes.',
    remedy: `Try --set ${settings(2)}. Keep that as a scope, and then accept this warning.`,
  };
}
