import { FAULT_TABLE } from '../../../language/spec/fault-table.ts';
import { FAULTS } from '../../../language/spec/faults.ts';
import { spendableBudgets } from '../../../language/spec/spendable-budgets.ts';
import { type DiagnosticEvidence, mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import type { FinishedSearch } from '../detector.ts';

/** Warns of a number of disk faults that the crashes do not allow. A fault that cannot happen at all gets `action-never-taken`. */
export function findUnspendableBudgets({ configuration }: FinishedSearch): DiagnosticEvidence {
  const limits = spendableBudgets(configuration);
  return mergeEvidence(
    FAULTS.filter((fault) => FAULT_TABLE[fault].countsAs === 'crash').map((fault) => {
      const budget = configuration.environment.budget[fault];
      const spendable = limits[fault] ?? budget;
      if (spendable === 0 || budget === Infinity) return {};
      return reportUnless(spendable === budget, {
        code: 'unspendable-budget',
        subject: fault,
        site: String(budget),
        seen: `The fault ${fault} has a budget of ${budget}, but each is also a crash, and only ${spendable} can happen.`,
        why: `The result says nothing about ${budget} ${FAULT_TABLE[fault].nouns[1]}.`,
        remedy: `Set crash=${budget},restart=${budget}, or lower the budget.`,
      });
    }),
  );
}
