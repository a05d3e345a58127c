import { analyze } from 'eslint-scope';
import { childrenOf, isFunction, isNameCall } from './nodes.mjs';

/**
 * Scope analysis of the user's modules, with which branch coverage traces a condition back to its inputs. The modules are analysed as one
 * program, since the bundler has made their top-level names unique.
 */
export class Syntax {
  #parents = new Map();
  #references = new Map();
  #scopes;

  constructor(statements) {
    const program = { type: 'Program', sourceType: 'module', body: statements };
    const options = { ecmaVersion: 2022, sourceType: 'module', fallback: 'iteration' };
    this.#scopes = analyze(program, options);
    for (const { references } of this.#scopes.scopes)
      for (const reference of references) this.#references.set(reference.identifier, reference);
    const link = (parent) => {
      for (const child of childrenOf(parent)) {
        this.#parents.set(child, parent);
        link(child);
      }
    };
    link(program);
  }

  parentOf(node) {
    return this.#parents.get(node);
  }

  /** The innermost function around a node; undefined at the top level. */
  functionAround(node) {
    let outer = this.parentOf(node);
    while (outer !== undefined && !isFunction(outer)) outer = this.parentOf(outer);
    return outer;
  }

  /** The variable that an identifier refers to; undefined for a global, an import from Holds or a package, and any other node. */
  variableOf(node) {
    return this.#references.get(node)?.resolved ?? undefined;
  }

  /** The expression that a variable gets its value from; undefined if it is a parameter, or is assigned more than once. */
  valueOf(variable) {
    const [definition] = variable.defs;
    if (definition?.type === 'FunctionName') return definition.node;
    const writes = variable.references.filter((reference) => reference.isWrite());
    const value = definition?.type === 'Variable' && writes.length === 1 && writes[0].writeExpr;
    return isNameCall(value) ? value.arguments[0] : value || undefined;
  }

  /** The function of the user that a call runs, if it is called by its name. */
  calleeOf({ callee }) {
    const variable = this.variableOf(callee);
    const value = variable && this.valueOf(variable);
    return value && isFunction(value) ? value : undefined;
  }

  /** All calls of a function; undefined if it may have others, because it is also used as a value. */
  callsOf(fn) {
    const uses = this.#variableHolding(fn)
      ?.references.filter((reference) => reference.isRead())
      .map(({ identifier }) => [identifier, this.parentOf(identifier)])
      .filter(([, parent]) => !isNameCall(parent));
    const isOnlyCalled = uses?.length > 0 && uses.every(([name, parent]) => parent.callee === name);
    return isOnlyCalled ? uses.map(([, call]) => call) : undefined;
  }

  /** The variable that holds a function. */
  #variableHolding(fn) {
    if (fn.type === 'FunctionDeclaration') return this.#scopes.getDeclaredVariables(fn)[0];
    const parent = this.parentOf(fn);
    const { type, id, left } = isNameCall(parent) ? this.parentOf(parent) : parent;
    return /^(VariableDeclarator|AssignmentExpression)$/.test(type)
      ? this.variableOf(id ?? left)
      : undefined;
  }
}
