// Helpers for the ESTree syntax trees that branch coverage instruments. None of them needs scope analysis.

export const isFunction = ({ type }) =>
  type === 'ArrowFunctionExpression' ||
  type === 'FunctionExpression' ||
  type === 'FunctionDeclaration';

/** The child nodes, in the order of the source. */
export function childrenOf(node) {
  const children = [];
  for (const key in node) {
    const value = node[key];
    if (typeof value !== 'object' || value === null || key === 'range') continue;
    if (Array.isArray(value)) children.push(...value.filter((child) => child?.type !== undefined));
    else if (value.type !== undefined) children.push(value);
  }
  return children;
}

/** Whether a node is `__name(f, 'f')`, with which the bundler preserves the name of a function. */
export const isNameCall = (node) =>
  node?.type === 'CallExpression' && node.callee.name === '__name';

export const EXIT_STATEMENTS = new Set(['BreakStatement', 'ContinueStatement', 'ReturnStatement']);

export const isLoop = ({ type }) => /^(For|ForIn|ForOf|While|DoWhile)Statement$/.test(type);

export const isStatement = ({ type }) => type.endsWith('Statement') || type.endsWith('Declaration');

export const statementsOf = (branch) =>
  [branch].flat().flatMap((node) => (node.type === 'BlockStatement' ? node.body : node));

/** Whether a statement may return, or break out of itself. @param inner the kinds of exit that stay inside it */
export function mayExit(node, inner = []) {
  if (EXIT_STATEMENTS.has(node.type)) return Boolean(node.label) || !inner.includes(node.type);
  if (isFunction(node) || node.type.endsWith('Expression')) return false;
  const localExits = isLoop(node)
    ? ['BreakStatement', 'ContinueStatement']
    : node.type === 'SwitchStatement'
      ? ['BreakStatement', ...inner]
      : inner;
  return childrenOf(node).some((child) => mayExit(child, localExits));
}

/** Whether the code after a statement cannot be reached from it. */
export const alwaysExits = (branch) =>
  statementsOf(branch).some(
    ({ type, consequent, alternate }) =>
      EXIT_STATEMENTS.has(type) ||
      type === 'ThrowStatement' ||
      (type === 'IfStatement' && alternate && alwaysExits(consequent) && alwaysExits(alternate)),
  );
