/** Wraps the user's functions in a property, so that the checker can watch or check their calls. */

import { getOrCreate } from '../collections.ts';
import type { Subject } from '../model/subject.ts';
import type { AnyFunction } from '../values/wrappers.ts';
import type { Formula } from './formula.ts';
import type { Predicate, Property } from './property.ts';

type Wrap = <Run extends AnyFunction>(run: Run, predicate: Predicate) => Run;

/**
 * A predicate with its function wrapped, unless that is the checker's. A temporal formula is unchanged.
 */
export function wrapPredicate(predicate: Predicate, wrap: Wrap): Predicate {
  if (predicate.type === 'formula' || ('isBuiltIn' in predicate && predicate.isBuiltIn))
    return predicate;
  const withHolds = <P extends { readonly holds: AnyFunction }>(original: P) => ({
    ...original,
    holds: wrap(original.holds, predicate),
  });
  return 'map' in predicate
    ? { ...predicate, map: wrap(predicate.map, predicate) }
    : withHolds(predicate);
}

/** A formula with the functions of its predicates wrapped. @param cache keeps a predicate that occurs twice one object */
function wrapFormula(formula: Formula, wrap: Wrap, cache = new Map<object, object>()): Formula {
  if ('predicate' in formula) {
    const { predicate } = formula;
    const wrapped = getOrCreate(cache, predicate, () => ({
      ...predicate,
      holds: wrap<AnyFunction>(predicate.holds, predicate),
    }));
    // It has the type of `predicate`.
    return { ...formula, predicate: wrapped } as Formula;
  }
  const wrapOperand = (operand: Formula) => wrapFormula(operand, wrap, cache);
  return 'operand' in formula
    ? { ...formula, operand: wrapOperand(formula.operand) }
    : { ...formula, operands: formula.operands.map(wrapOperand) };
}

/** A property with the functions of all its predicates wrapped. */
export function wrapProperty(property: Property<Subject>, wrap: Wrap): Property<Subject> {
  const { predicate, trigger } = property;
  const refinement = predicate.type === 'formula' && predicate.refinement;
  const mapping = refinement && {
    refinement: { ...refinement, map: wrap(refinement.map, refinement) },
  };
  return {
    ...property,
    predicate:
      predicate.type === 'formula'
        ? { ...predicate, ...mapping, formula: wrapFormula(predicate.formula, wrap) }
        : wrapPredicate(predicate, wrap),
    ...(trigger && { trigger: wrapPredicate(trigger, wrap) }),
  };
}
