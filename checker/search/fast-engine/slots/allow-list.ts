/**
 * The syntax, globals, functions and methods that are known to have no side effects. `effect-analysis.ts` checks a model's callbacks
 * against these lists before the engine calls them speculatively, on members that a set may lack. Anything else is assumed to have effects.
 */

import { is, isImmutable, List, Map, Range, Set } from 'immutable';
import { because } from '../../../language/property/because.ts';
import { everyPair, neverFalls, noTwo, onePer } from '../../../language/property/predicates.ts';
import { allMaps, allOrders, allSubsets } from '../../../language/values/combinations.ts';
import { value } from '../../../language/values/value.ts';

const setOf = (list: string): ReadonlySet<string> => new globalThis.Set(list.split(/\s+/));

/** Node types that have no effect beyond that of their children. */
export const SYNTAX = setOf(`ArrayExpression ArrayPattern AssignmentPattern BinaryExpression
  BlockStatement BreakStatement ChainExpression ConditionalExpression ContinueStatement
  EmptyStatement ExpressionStatement IfStatement LogicalExpression NewExpression ObjectExpression
  ObjectPattern Property RestElement ReturnStatement SequenceExpression SwitchCase SwitchStatement
  TemplateElement TemplateLiteral ThrowStatement VariableDeclaration VariableDeclarator`);

/** Loops that might not terminate for a member that the set lacks. */
export const UNBOUNDED_LOOPS = setOf('DoWhileStatement ForStatement WhileStatement');

export const GLOBALS = setOf(`Array Boolean Error Infinity JSON Math NaN Number Object RangeError
  String TypeError undefined`);

/** The helpers that bundling adds: one preserves the names of functions, and the other records branch coverage. */
export const HELPERS = setOf('__name $holdsRan');

export const FUNCTIONS: ReadonlySet<unknown> = new globalThis.Set([
  ...[is, isImmutable, List, Map, Range, Set],
  ...[allMaps, allOrders, allSubsets, because, everyPair, neverFalls, noTwo, onePer, value],
]);

/** Methods that return a new array, or a collection of Immutable.js. */
export const COPYING_METHODS = setOf(`concat filter flat flatMap from map of slice toArray toList
  toReversed toSorted toSpliced with`);

/**
 * Methods that change neither arrays, strings, plain objects nor the collections of Immutable.js. Some would change a native Set or Map, but
 * these cannot be created or reached under the other rules.
 */
export const METHODS: ReadonlySet<string> = new globalThis.Set([
  ...COPYING_METHODS,
  ...setOf(`abs add at butLast ceil clear contains count countBy delete deleteIn endsWith entrySeq
    equals every filterNot find findEntry findIndex findKey findLast findLastIndex first floor
    forEach fromEntries get getIn groupBy has hasIn includes indexOf insert intersect isArray isEmpty
    isInteger isSubset isSuperset join keyOf keySeq last lastIndexOf max maxBy merge mergeIn min
    minBy reduce remove removeIn rest set setIn sign skip skipWhile some sortBy startsWith stringify
    subtract take takeLast takeWhile toMap toObject toSeq toSet toString trunc union update updateIn
    valueSeq zip`),
]);

/** Methods that return a new List, but change an array in place. */
export const ARRAY_MUTATORS = setOf('pop push reverse shift sort splice unshift');

/** Methods that return a part of their receiver, with their numbers of arguments. */
export const ACCESSORS: Map<string, number> = Map({ at: 1, first: 0, get: 1, last: 0 });

/** Methods that return an iterator, which has state. The functions of `Object` with these names return arrays. */
export const ITERATORS = setOf('entries keys values');
