import { type ParameterValues, UNLIMITED } from '../../language/model/parameters.ts';
import { FAULT_TABLE, type ProtocolFault } from '../../language/spec/fault-table.ts';
import { type ChosenSettings, faultSettingsOf } from '../../language/spec/faults.ts';
import type { SpendableBudgets } from '../../language/spec/spendable-budgets.ts';
import { pluralise } from '../text/numbers.ts';

const ADJACENT_DUPLICATES = ['adjacent duplicate', 'adjacent duplicates'] as const;

const ASYNC_NOUNS = [
  ['delay', 'late response'],
  ['lateStart', 'late start'],
  ['slowCall', 'slow call'],
] as const;

const SHORT_NOUNS: { readonly [Fault in ProtocolFault]?: readonly [string, string] } = {
  loss: ['loss', 'losses'],
  duplication: ['duplicate', 'duplicates'],
};

/**
 * Describes the budget of each fault for reports and diagrams: `up to 2 lost messages`, `1 crash`.
 * @param budgets the settings that are fault budgets, which matters for those of async code
 * @param isShort whether it is for a table, whose heading says that the numbers are limits
 */
export function faultBudgets(
  settings: ChosenSettings & { readonly spendable?: SpendableBudgets },
  budgets: readonly string[] = [],
  isShort = false,
): readonly string[] {
  const parameters: ParameterValues = { ...settings.parameters, ...settings.spendable };
  // In a FIFO network a copy directly follows its original, which is less than a broker's redelivery can do.
  const nounsOf = (fault: ProtocolFault) =>
    fault === 'duplication' && parameters['network'] === 'fifo'
      ? ADJACENT_DUPLICATES
      : (isShort && SHORT_NOUNS[fault]) || FAULT_TABLE[fault].nouns;
  const unlimited = faultSettingsOf(settings).filter((fault) => parameters[fault] === UNLIMITED);
  const limited = faultSettingsOf(settings).flatMap((fault) => {
    const max = parameters[fault];
    return typeof max === 'number' && max > 0 ? pluralise(max, ...nounsOf(fault)) : [];
  });
  for (const [fault, noun] of ASYNC_NOUNS) {
    const max = budgets.includes(fault) ? Number(parameters[fault] ?? 0) : 0;
    if (max > 0) limited.push(pluralise(max, noun));
  }
  return [
    ...limited.map((text, index) => (index === 0 && !isShort ? `up to ${text}` : text)),
    ...unlimited.map((fault) => `any number of ${nounsOf(fault)[1]}`),
  ];
}
