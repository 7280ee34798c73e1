/** Turns a learner's JavaScript or TypeScript into a function for the sandbox, keeping its line numbers. */

import { type AnyNode, type Function as FunctionNode, type Pattern, type Program, parse } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { MAX_SOURCE_LENGTH } from '#/course/max-source-length';
import { CodeError } from '../code-error';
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
 * @throws {CodeError} If the source is too long, has a syntax error, or imports or exports anything.
 */
export function compile(source: string, isProbed = false): string {
  if (source.length > MAX_SOURCE_LENGTH)
    throw new CodeError(`The code is longer than ${MAX_SOURCE_LENGTH} characters. Make it shorter.`);
  try {
    const code = stripTypes(source);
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
    if (isProbed) edits.push(...probeExits(node, ancestors.findLast(isFunction)));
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
function listVariables(program: Program): readonly string[] {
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
