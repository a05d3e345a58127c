import {
  Asymmetry,
  IMPURE_CALL_REMEDY,
  IMPURE_OR_BUG,
  InputMutated,
  ModelError,
  NotPure,
} from '../../../language/errors.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import { Step, toAlternatives } from '../../../language/model/effects.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import { CopyChecker } from '../../../language/model/mutable/copy-checker.ts';
import { activeCaller, definitionOf } from '../../../language/model/mutable/pure-role.ts';
import {
  asyncRejection,
  definedAt,
  describeMutableValue,
  USE_MUTABLE_ROLE,
} from '../../../language/model/rejections.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { asWrapperOf } from '../../../language/values/wrappers.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import { runAttributed } from '../../limits/running-call.ts';
import type { SearchObserver } from '../detector.ts';

const MODULE_STATE_HINT =
  'A model must be pure. Look for a module variable or a static field that a step changes, and move it into a field of an object that initial returns.';

const PACKAGE_STATE_HINT =
  'If a package keeps a module-level variable, such as a counter for ids, load it with freshModules in initial.\n';

const INSERTION_ORDER_HINT =
  'A mutable role keeps the order of insertion, unless it has unordered: true.';

/** Matches the first line of the error for an impure function of a role. */
const IMPURE_FUNCTION = /^(?!.*: history note ).* of role (.+) returned different results .*/;

const UNCOPIED_STATE_HINT =
  'Its object probably has state that a copy loses, such as a handle to WebAssembly memory. Give the role replay: true and a view function, so that Holds repeats its inputs instead of copying it.';

/** `outcome` is absent if the function threw an exception. */
type PureCall = { readonly name: string; readonly fn: object; outcome?: unknown };

/**
 * Observes the calls of roles' functions during a search. For mutable roles, whose state is ordinary objects, a `CopyChecker` tests that
 * cloning their objects preserves their behaviour. For pure roles, it stores the last call, so that an error can name the likely cause.
 */
export function watchRoles({ model }: Configuration): SearchObserver {
  const mutable = Object.entries(model.roles).filter(([, role]) => definitionOf(role));
  const cloneChecks = new Map(mutable.map(([name]) => [name, new CopyChecker()]));
  const isUnordered = mutable.every(([, role]) => definitionOf(role)?.unordered);
  const causes = mutable.length > 0 ? MODULE_STATE_HINT : IMPURE_OR_BUG;
  /** The function of a pure role that ran last, and its result. */
  let last: PureCall | undefined;
  return {
    wrap: (name, fn, _, role = '') =>
      asWrapperOf(fn, (...args) => {
        activeCaller.copyChecker = cloneChecks.get(role);
        last = activeCaller.copyChecker ? undefined : { name, fn };
        try {
          const outcome = fn(...args);
          if (last) last.outcome = outcome;
          return outcome;
        } finally {
          activeCaller.copyChecker = undefined;
        }
      }),
    /** @throws ModelError if a copy of an object behaves differently from the original */
    conclude: (): readonly Finding[] =>
      [...cloneChecks].flatMap(([role, cloneCheck]) => {
        cloneCheck.check(role, (call) => {
          checkDeadline();
          return runAttributed(`${model.name}: a function of role ${role}`, call);
        });
        return cloneCheck.findings(role);
      }),
    /** Adds the location and the remedy to an error that ended the search. */
    explain(error: unknown): unknown {
      if (!(error instanceof ModelError)) return error;
      if (error instanceof Asymmetry)
        return isUnordered ? error : withHint(error, INSERTION_ORDER_HINT);
      const [firstLine = '', role = ''] = IMPURE_FUNCTION.exec(error.message) ?? [];
      if (cloneChecks.has(role) && error.message.endsWith(IMPURE_CALL_REMEDY))
        return explainImpureObject(model, role, firstLine, error);
      // A variable that a step has set back to its first value cannot be named.
      error.message = error.message.replace(IMPURE_OR_BUG, causes);
      return last === undefined ? error : explainPureCall(model, last, error);
    },
  };
}

function explainImpureObject(model: ModelInstance, role: string, firstLine: string, error: Error) {
  // The rest of the message shows snapshots, which are long and mean nothing to the user.
  if (!definitionOf(model.roles[role]!)?.replay)
    return new NotPure(`${firstLine} ${UNCOPIED_STATE_HINT}`);
  const message = error.message.replace(
    IMPURE_CALL_REMEDY,
    PACKAGE_STATE_HINT + IMPURE_CALL_REMEDY,
  );
  return Object.assign(error, { message });
}

function explainPureCall(model: ModelInstance, last: PureCall, error: ModelError): unknown {
  const { name, fn, outcome } = last;
  if (outcome instanceof Promise) return asyncRejection(`${model.name}: "${name}"`, fn, outcome);
  if (error instanceof InputMutated && !('outcome' in last))
    return withHint(error, USE_MUTABLE_ROLE);
  return toAlternatives(outcome).some(
    (step) => step instanceof Step && describeMutableValue([step.next, step.sends]),
  )
    ? withHint(error, USE_MUTABLE_ROLE + definedAt(fn))
    : error;
}

const withHint = (error: Error, hint: string): Error =>
  Object.assign(error, { message: `${error.message} ${hint}` });
