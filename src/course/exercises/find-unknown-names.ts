/** Finds misspelled names in a learner's code without running it, for the editor to underline. */

import { type AnyNode, parse } from 'acorn';
import { full, fullAncestor } from 'acorn-walk';
import { findClosestName } from '#/engine/sim';
import { lineOf } from './design/name-uses';
import { getDeclared, getLocals } from './design/slice-declaration';
import { stripTypes } from './sandbox/syntax';

export interface UnknownName {
  readonly name: string;
  /** Starts at 1. */
  readonly line: number;
  readonly message: string;
}

const MAX_NAMES = 20;

/** What the sandbox has besides the lab's API. */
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

function getKeyAndValue(node: AnyNode): readonly (AnyNode | null | undefined)[] {
  if (node.type === 'Property') return [node.key, node.value];
  if (node.type === 'VariableDeclarator') return [node.id, node.init];
  return [];
}

/** A design's `outputs: { delivered: … }` creates the global `delivered`. */
function listOutputPaths(node: AnyNode): readonly string[] {
  const [key, value] = getKeyAndValue(node);
  if (getName(key) !== 'outputs' || value?.type !== 'ObjectExpression') return [];
  return value.properties.flatMap((field) => {
    if (field.type !== 'Property') return [];
    const name = field.key.type === 'Literal' ? field.key.value : getName(field.key);
    return [`${name}.add`, `${name}.list`];
  });
}

/**
 * Returns the first few globals that don't exist, and members that the lab's objects don't have. A name that the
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
    paths.push(...listOutputPaths(node));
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
      line: lineOf(node),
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
