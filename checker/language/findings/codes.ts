import { ASYNC_CODES } from './async-codes.ts';
import type { FindingKind } from './finding-kind.ts';

/**
 * Every kind of warning or note that a check can report, by its diagnostic code. Users name codes in `accept` and in CI, so a released code
 * never changes.
 */
export const CODES = {
  'action-never-taken': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'An action, handler, timer or fault never occurs',
  },
  'handler-without-effect': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A handler never has an effect',
  },
  'unhandled-message': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A message reaches only roles without a handler for it',
  },
  'unused-step': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A step is created but never returned',
  },
  'unsent-message': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A message is created but never sent',
  },
  'discarded-result': {
    severity: 'warning',
    needs: 'one scope',
    title: 'The updated copy of an immutable value is discarded',
  },
  'misspelt-field': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A function writes a field that resembles another and is never read',
  },
  'unknown-field': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A function reads a field that no value has',
  },
  'unknown-message-field': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A handler reads a field that no message of its kind has',
  },
  'constant-rule': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A rule always returns the same value',
  },
  'rule-never-called': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A rule is never called',
  },
  'vacuous-property': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A property holds vacuously',
  },
  'one-per-cannot-fail': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A onePer cannot fail',
  },
  'trivial-witness': {
    severity: 'warning',
    needs: 'no scope refutes it',
    title: 'A witness is true in an initial state',
  },
  'ambiguous-fairness': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A name in a fairness assumption has two meanings',
  },
  'kept-messages-in-property': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A property counts ignored messages as in flight',
  },
  'kept-messages-fill-bound': {
    severity: 'warning',
    needs: 'one scope',
    title: 'Ignored messages fill a bound',
  },
  'hidden-state': {
    severity: 'warning',
    needs: 'one scope',
    title: 'A model changes a variable outside its state',
  },
  'wrong-symmetry': {
    severity: 'warning',
    needs: 'one scope',
    title: 'The declared symmetry is wrong',
  },
  'sampled-symmetry': {
    severity: 'note',
    needs: 'one scope',
    title: 'Symmetry was tested on a sample',
  },
  'sampled-purity': {
    severity: 'note',
    needs: 'one scope',
    title: 'Purity was tested on a sample',
  },
  'unreached-branch': {
    severity: 'warning',
    needs: 'every scope',
    title: 'A branch of the model never runs',
  },
  'unreached-conclusion': {
    severity: 'warning',
    needs: 'every scope',
    title: 'The conclusion of a property is never evaluated',
  },
  'unreached-code': { severity: 'note', needs: 'every scope', title: 'Some async code never runs' },
  'coverage-not-measured': {
    severity: 'note',
    needs: 'one scope',
    title: 'Branch coverage was not measured',
  },
  ...ASYNC_CODES,
} as const satisfies Record<string, FindingKind>;

export type FindingCode = keyof typeof CODES;
