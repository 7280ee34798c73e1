/** Turns a learner's JavaScript or TypeScript into a function for the sandbox, keeping its line numbers. */

import { type AnyNode, type Function as FunctionNode, type Pattern, type Program, parse } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { CodeError, MAX_SOURCE_LENGTH } from '../code-error';
import { type CodeOutline, findCodeSites, getOutcomeId } from './code-sites';
import { explainSyntaxError, stripTypes } from './syntax';

/** Replaces the text from `start` to `end`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const insert = (position: number, text: string): Edit => ({ start: position, end: position, text });
const isFunction = (node: AnyNode): node is Extract<AnyNode, FunctionNode> => 'params' in node;
const isTracked = (node: FunctionNode) => node.async && !node.generator;

/**
 * Returns the source of an async function that takes the runtime's hooks and runs the program.
 * @param isProbed Also shows the runtime the top-level variables, and where functions return and wait.
 * @param designOutputs The names of a design's outputs. If set, the code also shows the runtime its sites and its
 * arithmetic, from which it learns deadlines and countdowns.
 * @throws {CodeError} If the source is too long, has a syntax error, or imports or exports anything.
 */
export function compile(source: string, isProbed = false, designOutputs?: readonly string[]): string {
  if (source.length > MAX_SOURCE_LENGTH)
    throw new CodeError(`The code is longer than ${MAX_SOURCE_LENGTH} characters. Make it shorter.`);
  try {
    const stripped = stripTypes(source);
    const code = designOutputs ? instrumentOperators(instrumentSites(stripped, designOutputs)) : stripped;
    const program = parseCode(code);
    const edits = [...removeModuleSyntax(program), ...instrument(program, code, isProbed)];
    const probe = isProbed ? `__lab.startProbe(${formatReaders(listVariables(program))});` : '';
    return `(async (__lab) => {'use strict';${probe}${applyEdits(code, edits)}\n})`;
  } catch (error) {
    if (error instanceof CodeError) throw error;
    if (error instanceof RangeError) throw new CodeError('The code is nested too deeply. Simplify it.');
    throw explainSyntaxError(source, error as Error);
  }
}

const parseCode = (code: string): Program =>
  parse(code, {
    ecmaVersion: 2023,
    sourceType: 'module',
    allowHashBang: false,
    preserveParens: true,
    locations: true,
  });

/** Returns the sites that `compile` instruments in a design. The source must compile. */
export const outlineCode = (source: string, outputs: readonly string[]): CodeOutline =>
  findCodeSites(parseCode(stripTypes(source)), outputs).outline;

function instrumentSites(code: string, outputs: readonly string[]): string {
  const { outline, targets } = findCodeSites(parseCode(code), outputs);
  const edits: Edit[] = [];
  for (const [site, target] of targets.entries()) {
    const [ifTrue, ifFalse] = [getOutcomeId(site, true), getOutcomeId(site, false)];
    const type = outline.sites[site]?.type;
    let [expression, ids] = [target, [ifTrue, type === 'effect' || type === 'call' ? ifTrue : ifFalse]];
    if (target.type === 'SwitchCase') {
      [expression, ids] = [target.test as AnyNode, [ifFalse, ifFalse]];
      edits.unshift(insert((target.consequent[0] as AnyNode).start, `__lab.reach(${ifTrue},${ifTrue});`));
    }
    if (code.startsWith('?.', target.end) && target.type === 'MemberExpression') {
      // Wrapping the whole lookup would lose the `this` of its call.
      edits.unshift(insert(target.start, ` __lab.reachMethod(${ids},`));
      const { object, property } = target;
      const comma = `,${code.slice(object.end, property.start).replace(/[^\n]/g, '')}`;
      edits.push(
        { start: object.end, end: property.start, text: comma },
        { start: target.end - 1, end: target.end, text: ')' },
      );
      continue;
    }
    const hook = type === 'job' ? 'reachJob' : 'reach';
    // Inner sites are listed first, and must open last.
    edits.unshift(insert(expression.start, ` __lab.${hook}(${ids},(`));
    edits.push(insert(expression.end, '))'));
  }
  return applyEdits(code, edits);
}

const mayBeNumber = (node: AnyNode): boolean => node.type !== 'Literal' || typeof node.value === 'number';

/** Returns the hook and its argument, if the node may count down without a comparison. */
function findCounter(node: AnyNode): readonly [hook: string, counter: AnyNode] | null {
  if (node.type === 'ForOfStatement') return ['countItems', node.right];
  // As in `while (queue.length)`.
  if (node.type === 'WhileStatement' && node.test.type === 'MemberExpression')
    return ['countDown', node.test];
  const isDecrement =
    (node.type === 'UpdateExpression' && node.operator === '--') ||
    (node.type === 'AssignmentExpression' && node.operator === '-=') ||
    (node.type === 'BinaryExpression' && node.operator === '-' && node.right.type === 'Literal');
  return isDecrement ? ['countDown', node] : null;
}

/**
 * Turns `a + b` into `operate(a, '+', b)`, for the operators that can combine a time with a duration. Those that can
 * end a countdown also pass their position and line. So does what `findCounter` finds.
 */
function instrumentOperators(code: string): string {
  const edits: Edit[] = [];
  const readsClock = /Date|now/.test(code);
  fullAncestor(parseCode(code), (node: AnyNode, _, ancestors) => {
    const counter = findCounter(node);
    if (node.type !== 'BinaryExpression' && !counter) return;
    // A loop that never waits counts within one event, and watching it would only use up that event's budget.
    const loop =
      node.type === 'ForOfStatement'
        ? node
        : ancestors.findLast(({ type }) => /^(For|While|DoWhile)Statement$/.test(type));
    const canWait = !loop || code.slice(loop.start, loop.end).includes('await');
    const place = `,${node.end},${node.loc?.start.line}`;
    if (node.type === 'BinaryExpression') {
      const { left, right, operator } = node;
      const mayCount = canWait && /^(%|[<>]=?|[!=]==?)$/.test(operator) && [left, right].every(mayBeNumber);
      if (mayCount || (readsClock && /^([-+/%]|[<>]=?)$/.test(operator))) {
        const lineBreaks = code.slice(left.end, right.start).replace(/[^\n]/g, '');
        edits.unshift(insert(node.start, ' __lab.operate('));
        edits.push(
          { start: left.end, end: right.start, text: `,'${operator}',${lineBreaks}` },
          insert(node.end, mayCount ? `${place})` : ')'),
        );
      }
    }
    if (!canWait || !counter) return;
    const [hook, counted] = counter;
    edits.unshift(insert(counted.start, ` __lab.${hook}(`));
    // The position is negative, because a comparison may end at the same place, as in `0 < n - 1`.
    edits.push(insert(counted.end, `,${-counted.end},${node.loc?.start.line})`));
  });
  return applyEdits(code, edits);
}

/** Allows `export {}`, which editors need in order to accept `await` at the top level. */
function removeModuleSyntax({ body }: Program): readonly Edit[] {
  return body.flatMap((node) => {
    if (!/^(Import|Export)/.test(node.type)) return [];
    if (node.type === 'ExportNamedDeclaration' && !node.declaration && node.specifiers.length === 0)
      return { start: node.start, end: node.end, text: ';' };
    throw new CodeError('Remove `import` and `export`. The solution is a single file.', node.loc?.start.line);
  });
}

/**
 * QuickJS's bindings don't report unhandled rejections, so the runtime must see every promise. This turns
 * `async function f() {…}` into `function f() { return track((async () => {…})()) }`. It also records the line
 * of each `throw`, because a thrown value may have no stack, and of each loop, in case it never ends. Each
 * `catch` shows its error to the runtime.
 */
function instrument(program: Program, code: string, isProbed: boolean): readonly Edit[] {
  const edits: Edit[] = [];
  const removeAsync = (from: number) => {
    const start = code.indexOf('async', from);
    edits.push({ start, end: start + 'async'.length, text: '' });
  };
  // Children are visited first, so their closing brackets come first.
  fullAncestor(program, (node: AnyNode, _, ancestors) => {
    if (isProbed) edits.push(...probeExits(node, ancestors.findLast(isFunction)), ...probeRole(node));
    if (node.type === 'ThrowStatement') {
      const { start, end } = node.argument;
      edits.push(insert(start, ` __lab.noteThrow(${node.loc?.start.line},(`), insert(end, '))'));
    } else if (
      node.type === 'WhileStatement' ||
      node.type === 'DoWhileStatement' ||
      node.type === 'ForStatement' ||
      node.type === 'ForOfStatement'
    ) {
      const { start, end } = node.body;
      edits.push(insert(start, `{__lab.loopLine=${node.loc?.start.line};`), insert(end, '}'));
    } else if (node.type === 'CatchClause' && (!node.param || node.param.type === 'Identifier')) {
      if (!node.param) edits.push(insert(node.body.start, '(__error)'));
      edits.push(insert(node.body.start + 1, `__lab.noteCatch(${node.param?.name ?? '__error'});`));
    } else if (node.type === 'CatchClause' && node.param) {
      const rethrow = '__error){__lab.noteCatch(__error);try{throw __error}catch(';
      edits.push(insert(node.param.start, rethrow), insert(node.end, '}'));
    } else if (node.type === 'MethodDefinition' || (node.type === 'Property' && node.method)) {
      if (isTracked(node.value as FunctionNode)) removeAsync(node.start);
    } else if ('async' in node && isTracked(node)) {
      // A method's function starts at its parameters.
      if (code.startsWith('async', node.start)) removeAsync(node.start);
      const [open, close] = node.type === 'ArrowFunctionExpression' ? ['', ''] : ['{return ', '}'];
      const [call, end] = isProbed ? ['trackCall(async(__call)=>', ')'] : ['track((async()=>', ')())'];
      edits.unshift(insert(node.body.start, `${open}__lab.${call}`));
      edits.push(insert(node.body.end, end + close));
    }
  });
  return edits;
}

/** Reports the line of each `return` and `await`, because a function that has left is on no stack. */
function probeExits(node: AnyNode, owner: FunctionNode | undefined): readonly Edit[] {
  // Async calls overlap, so each has its own record.
  const call = owner && isTracked(owner) ? '__call' : '__lab';
  const noteExit = (line = node.loc?.start.line) => ` __lab.noteExit(${call},${line}`;
  const wrap = ({ start, end }: AnyNode, line?: number) => [
    insert(start, `${noteExit(line)},(`),
    insert(end, '))'),
  ];
  if (node.type === 'AwaitExpression') return wrap(node.argument);
  if (node.type === 'ReturnStatement')
    return node.argument
      ? wrap(node.argument)
      : [
          {
            start: node.start,
            end: node.end,
            text: `return${noteExit()});${'\n'.repeat((node.loc?.end.line ?? 0) - (node.loc?.start.line ?? 0))}`,
          },
        ];
  if (node.type === 'TryStatement' && node.finalizer) {
    const { start, end } = node.finalizer;
    return [insert(start + 1, `const __line=${call}.exitLine;`), insert(end - 1, `;${call}.exitLine=__line`)];
  }
  if (!isFunction(node)) return [];
  const { body } = node;
  return body.type === 'BlockStatement'
    ? [insert(body.end - 1, `;${noteExit(body.loc?.end.line)})`)]
    : wrap(body, body.loc?.start.line);
}

const formatReaders = (names: readonly string[]) => `[${names.map((name) => `['${name}',()=>${name}]`)}]`;

/** The variables of a `node.role` are a node's state, like those at the top level. */
function probeRole(node: AnyNode): readonly Edit[] {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return [];
  const { object, property } = node.callee;
  const isNamed = (part: AnyNode, name: string) => part.type === 'Identifier' && part.name === name;
  const setUp = node.arguments[1];
  if (!isNamed(object, 'node') || !isNamed(property, 'role') || !setUp || !isFunction(setUp)) return [];
  const { body } = setUp;
  if (body.type !== 'BlockStatement') return [];
  return [insert(body.start + 1, `__lab.addVariables(${formatReaders(listVariables(body))});`)];
}

function listNames(pattern: Pattern | null): readonly string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((field) =>
        listNames(field.type === 'Property' ? field.value : field),
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap(listNames);
    case 'RestElement':
      return listNames(pattern.argument);
    case 'AssignmentPattern':
      return listNames(pattern.left);
    case 'MemberExpression':
    case undefined:
      return [];
  }
}

/** Returns the names of the top-level variables, in the order of the source. */
function listVariables(program: AnyNode): readonly string[] {
  const names: string[] = [];
  fullAncestor(program, (node: AnyNode, _, ancestors) => {
    if (node.type !== 'VariableDeclaration') return;
    if (node.kind === 'var' ? !ancestors.some(isFunction) : ancestors.at(-2) === program)
      names.push(...node.declarations.flatMap(({ id }) => listNames(id)));
  });
  return [...new Set(names)];
}

function applyEdits(code: string, edits: readonly Edit[]): string {
  let result = '';
  let position = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += code.slice(position, start) + text;
    position = end;
  }
  return result + code.slice(position);
}
