import type { Node } from 'estree';
import type { Inspector } from '../../language/inspector.ts';
import { sourceNameIn } from './bundles.ts';
import { hiddenSlotsOf, withScopes } from './closure-inspection.ts';
import { functionLocation } from './function-location.ts';
import { childNodesOf, syntaxOf } from './function-syntax.ts';
import { isProxy } from './hidden-contents.ts';
import { watchPendingWork } from './pending-work.ts';

/**
 * The Node.js implementation of `Inspector`, through which the modelling language finds state that is hidden in closures and private
 * fields. Each query takes up to a few milliseconds.
 */
export const NODE_INSPECTOR: Inspector = {
  hiddenSlotsOf,
  isProxy,
  locationOf: functionLocation,
  watchPendingWork,
  hiddenVariablesOf(owner) {
    const inspect = () => withScopes((scopesOf) => scopesOf(owner));
    if (typeof owner !== 'function')
      return inspect()
        .flatMap(Object.entries)
        .map(([name, value]) => ({ name, value, isAssigned: true, compared: [] }));
    const syntax = syntaxOf(owner);
    const uses = syntax?.scopes.globalScope?.through ?? [];
    const names = new Set(uses.map(({ identifier }) => identifier.name));
    if ([...names].every((name) => name in globalThis)) return [];
    const scopes = inspect();
    const paths = syntax ? comparedIn(syntax.node).map(pathOf) : [];
    return [...names].flatMap((name) => {
      const scope = scopes.find((candidate) => Object.hasOwn(candidate, name));
      const isAssigned = uses.some((use) => use.identifier.name === name && use.isWrite());
      if (scope === undefined) return [];
      const compared = paths
        .filter(([first]) => first === name)
        .map((path) => path.reduce((outer: unknown, key) => Object(outer)[key], scope));
      return [
        { name: sourceNameIn(owner, name), value: Reflect.get(scope, name), isAssigned, compared },
      ];
    });
  },
};

const EQUALITY = ['===', '!==', '==', '!='];

/** The expressions that a function compares by identity. */
function comparedIn(node: Node): readonly Node[] {
  const inner = childNodesOf(node).flatMap(comparedIn);
  if (node.type === 'SwitchCase' && node.test) return [node.test, ...inner];
  const isEquality = node.type === 'BinaryExpression' && EQUALITY.includes(node.operator);
  return isEquality ? [node.left, node.right, ...inner] : inner;
}

/** The names in `States.IDLE`; none for any other kind of expression. */
function pathOf(node: Node): readonly string[] {
  if (node.type === 'Identifier') return [node.name];
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier')
    return [];
  const outer = pathOf(node.object);
  return outer.length === 0 ? [] : [...outer, node.property.name];
}
