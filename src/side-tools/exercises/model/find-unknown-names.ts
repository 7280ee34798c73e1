/** Finds misspelled names in a learner's code without running it, for the editor to underline. */

import { type AnyNode, type Identifier, parse } from 'acorn';
import { full, fullAncestor } from 'acorn-walk';
import { findClosestName } from '#/engine/sim';
import { stripTypes } from './sandbox/syntax';

export interface UnknownName {
  readonly name: string;
  /** Starts at 1. */
  readonly line: number;
  readonly message: string;
}

const MAX_NAMES = 20;

/** What the sandbox has besides Faultline's API. */
const SANDBOX_GLOBALS: readonly string[] = `
  AggregateError Array ArrayBuffer BigInt BigInt64Array BigUint64Array Boolean DataView Date Error EvalError
  Float32Array Float64Array Function Infinity Int8Array Int16Array Int32Array JSON Map Math NaN Number Object
  Promise Proxy RangeError ReferenceError Reflect RegExp Set String Symbol SyntaxError TimeoutError TypeError
  URIError Uint8Array Uint8ClampedArray Uint16Array Uint32Array WeakMap WeakSet clearInterval clearTimeout
  console crypto decodeURI decodeURIComponent encodeURI encodeURIComponent eval globalThis isFinite isNaN
  parseFloat parseInt performance queueMicrotask setInterval setTimeout structuredClone undefined`
  .trim()
  .split(/\s+/);

const getName = (node: AnyNode | null | undefined) => (node?.type === 'Identifier' ? node.name : null);

/** Returns the variables that a pattern binds. */
function getTargets(node: AnyNode | null | undefined): Identifier[] {
  if (!node) return [];
  if (node.type === 'Identifier') return [node];
  if (node.type === 'ObjectPattern') return node.properties.flatMap(getTargets);
  if (node.type === 'ArrayPattern') return node.elements.flatMap(getTargets);
  if (node.type === 'Property') return getTargets(node.value);
  if (node.type === 'AssignmentPattern') return getTargets(node.left);
  return node.type === 'RestElement' ? getTargets(node.argument) : [];
}

/** Returns the variables that a statement declares. */
function getDeclared(node: AnyNode | null | undefined): Identifier[] {
  if (node?.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => getTargets(id));
  return node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration' ? getTargets(node.id) : [];
}

/** Returns the variables whose scope is this node. */
function getLocals(node: AnyNode): Identifier[] {
  if ('params' in node) return node.params.flatMap(getTargets);
  if (node.type === 'BlockStatement') return node.body.flatMap(getDeclared);
  if (node.type === 'SwitchStatement')
    return node.cases.flatMap((item) => item.consequent.flatMap(getDeclared));
  if (node.type === 'ForStatement') return getDeclared(node.init);
  if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') return getDeclared(node.left);
  return node.type === 'CatchClause' ? getTargets(node.param) : [];
}

/**
 * Returns the first few globals that don't exist, and members that Faultline's objects don't have. A name that the
 * file declares anywhere counts as known, so that right code is never underlined.
 * @param apiPaths What the code may use, such as `node.disk.get`.
 * @throws If the source has a syntax error.
 */
export function findUnknownNames(source: string, apiPaths: readonly string[]): readonly UnknownName[] {
  const program = parse(stripTypes(source), { ecmaVersion: 2023, sourceType: 'module', locations: true });
  const declared = new Set(['arguments']);
  const paths = [...apiPaths, ...SANDBOX_GLOBALS];
  full(program, (node) => {
    for (const { name } of [...getDeclared(node), ...getLocals(node)]) declared.add(name);
    if ('id' in node && node.id?.type === 'Identifier') declared.add(node.id.name);
  });
  const listMembers = (prefix: string) => [
    ...new Set(
      paths.flatMap((path) => (path.startsWith(prefix) && path.slice(prefix.length).split('.')[0]) || []),
    ),
  ];
  const globals = new Set(listMembers(''));
  const topLevel = new Set(program.body.flatMap(getDeclared).map(({ name }) => name));

  const found: UnknownName[] = [];
  function report(node: AnyNode, name: string, problem: string, known: readonly string[]): void {
    const closest = findClosestName(name, known);
    found.push({
      name,
      line: node.loc?.start.line ?? 1,
      message: closest ? `${problem} Did you mean ${closest}?` : problem,
    });
  }
  fullAncestor(program, (node, _, ancestors) => {
    const root = getName(node);
    if (root === null || topLevel.has(root) || found.length >= MAX_NAMES) return;
    if (!globals.has(root)) {
      if (!declared.has(root)) report(node, root, `${root} is not defined.`, [...globals, ...declared]);
      return;
    }
    const isShadowed = (scope: AnyNode) => getLocals(scope).some(({ name }) => name === root);
    if (declared.has(root) && ancestors.some(isShadowed)) return;
    let path = root;
    for (const member of ancestors.slice(0, -1).reverse()) {
      const name = member.type === 'MemberExpression' && !member.computed && getName(member.property);
      const known = listMembers(`${path}.`);
      if (!name || known.length === 0) return;
      if (!known.includes(name)) return report(member.property, name, `${path} has no ${name}.`, known);
      path += `.${name}`;
    }
  });
  return found;
}
