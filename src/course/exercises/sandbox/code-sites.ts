/** Finds the places in a design's code that its test should reach: effects, and branches that wait for a date. */

import type { AnyNode, Program } from 'acorn';
import { full, recursive } from 'acorn-walk';

export interface CodeSite {
  /**
   * - `effect`: a call that sends or writes.
   * - `calendar`: a condition on the date or the time of day.
   * - `job`: one of several callbacks that may share such a condition.
   * - `call`: a call of the code's own function. It shows that a date matters, also if no condition was recognised.
   */
  readonly type: 'effect' | 'calendar' | 'job' | 'call';
  readonly line: number;
  /** The results of a condition that lead to further code. The other sites count as true once they run. */
  readonly outcomes: readonly boolean[];
}

/** What the test knows about a design's code before it runs, as plain data. */
export interface CodeOutline {
  /** The sandbox reports a site by its index: see `getOutcomeId`. */
  readonly sites: readonly CodeSite[];
  /** The longest period of the calendar's fields that the code reads, or 0 if it has no dates. */
  readonly cycleDays: number;
  /** The whole numbers below 60 in the code, also in strings such as '09:30'. Any may be part of a date. */
  readonly smallNumbers: readonly number[];
}

export const getOutcomeId = (site: number, outcome: boolean): number => 2 * site + Number(outcome);

const EFFECT =
  /^(node\.(send|call)|disk\.(set|append)|(db|tx)\.(insert|update|delete)|queue\.send|service\.call)$/;
const CALENDAR_METHOD =
  /^(get(UTC)?(Seconds|Minutes|Hours|Day|Date|Month|FullYear)|to(ISO|UTC|Locale|(Locale)?(Date|Time))String|toJSON)$/;
const CYCLES = [
  [/^get(UTC)?(Month|FullYear)$/, 366],
  [/^get(UTC)?Date$/, 31],
  [/^get(UTC)?Day$/, 7],
] as const;

/** Returns the name of a variable, or the last name of `a.b.c`. */
function getName(node: AnyNode | null | undefined): string {
  if (node?.type === 'MemberExpression') return node.computed ? '' : getName(node.property);
  return node?.type === 'Identifier' ? node.name : '';
}

function listNodes(root: AnyNode): readonly AnyNode[] {
  const nodes: AnyNode[] = [];
  full(root, (node) => void nodes.push(node));
  return nodes;
}

/** Returns the target and the value of anything that gives a value a name. */
function getBinding(node: AnyNode): readonly (AnyNode | null | undefined)[] {
  if (node.type === 'VariableDeclarator') return [node.id, node.init];
  if (node.type === 'AssignmentExpression') return [node.left, node.right];
  if (node.type === 'Property' || node.type === 'MethodDefinition') return [node.key, node.value];
  return node.type === 'FunctionDeclaration' ? [node.id, node] : [];
}

/** Also pairs the parameters of named functions and of handlers with their arguments. */
function listBindings(nodes: readonly AnyNode[]) {
  const bindings = nodes.map(getBinding).filter(([, value]) => value);
  const parameters = new Map(
    bindings.flatMap(([target, value]) =>
      value && 'params' in value ? [[getName(target), value.params] as const] : [],
    ),
  );
  const passed = nodes.flatMap((node) =>
    node.type === 'CallExpression'
      ? (parameters.get(getName(node.callee)) ?? []).map((parameter, i) => [parameter, node.arguments[i]])
      : [],
  );
  const listCalls = (method: RegExp) =>
    nodes.flatMap((node) =>
      node.type === 'CallExpression' && method.test(getName(node.callee)) ? [node.arguments] : [],
    );
  const getKind = (node: AnyNode | undefined) => node?.type === 'Literal' && node.value;
  const bodies = new Map(
    listCalls(/^on$/).map(([kind, handler]) => [
      getKind(kind),
      handler && 'params' in handler ? handler.params[0] : null,
    ]),
  );
  const sent = listCalls(/^(send|call)$/).map(([, kind, body]) => [bodies.get(getKind(kind)), body]);
  return [...bindings, ...passed, ...sent];
}

/**
 * Returns a test of whether an expression depends on a source. It follows values by name and ignores scopes.
 * It stops at `await`, because a reply depends on much more than its request, and at objects, whose fields have
 * names of their own.
 */
function trackValues(nodes: readonly AnyNode[], isSource: (node: AnyNode) => boolean) {
  const names = new Set<string>();
  function dependsOnSource(root: AnyNode): boolean {
    let isFound = false;
    const visit = (node: AnyNode) => {
      isFound ||= isSource(node) || names.has(getName(node));
    };
    recursive(root, null, {
      AwaitExpression() {},
      ObjectExpression() {},
      Identifier: visit,
      MemberExpression(node, state, walk) {
        visit(node);
        walk(node.object, state);
        if (node.computed) walk(node.property, state);
      },
      BinaryExpression(node, state, walk) {
        visit(node);
        walk(node.left, state);
        walk(node.right, state);
      },
    });
    return isFound;
  }
  // In `const { h: hour } = time`, `hour` gets the value of `h`.
  const renamings = nodes
    .flatMap((node) => (node.type === 'ObjectPattern' ? node.properties : []))
    .flatMap((field) => (field.type === 'Property' ? [[field.value, field.key]] : []));
  const bindings = [...listBindings(nodes), ...renamings];
  for (let size = -1; size < names.size; ) {
    size = names.size;
    for (const [target, value] of bindings) {
      if (!target || !value || !dependsOnSource(value)) continue;
      const targets = target.type === 'ArrayPattern' ? target.elements : [target];
      for (const name of targets.map(getName)) if (name) names.add(name);
    }
  }
  return dependsOnSource;
}

/** Returns the condition of a branch, and its results that lead to further code. */
function getBranch(node: AnyNode): readonly [condition: AnyNode, outcomes: readonly boolean[]] | null {
  if (node.type === 'IfStatement') {
    const body = node.consequent.type === 'BlockStatement' ? node.consequent.body : [node.consequent];
    const [first] = body;
    const onlySkips =
      first?.type === 'ContinueStatement' || (first?.type === 'ReturnStatement' && !first.argument);
    if (onlySkips) return [node.test, [false]];
    const exits = /^(Return|Continue|Break|Throw)/.test(body.at(-1)?.type ?? '');
    return [node.test, node.alternate || exits ? [true, false] : [true]];
  }
  if (node.type === 'WhileStatement' || node.type === 'DoWhileStatement') return [node.test, [false]];
  if (node.type === 'ConditionalExpression') return [node.test, [true, false]];
  if (node.type === 'LogicalExpression' && /^(Call|Await|Parenthesized)/.test(node.right.type))
    return node.operator === '&&' ? [node.left, [true]] : null;
  if (node.type === 'ChainExpression' && node.expression.type === 'CallExpression') {
    // In `jobs[hour]?.()`, the lookup is the condition.
    const { callee, optional } = node.expression;
    if (optional && callee.type === 'MemberExpression' && callee.computed) return [callee, [true]];
  }
  if (node.type === 'CallExpression' && /^(filter|find)$/.test(getName(node.callee))) {
    const [predicate] = node.arguments;
    if (predicate?.type === 'ArrowFunctionExpression' && predicate.expression)
      return [predicate.body, [true]];
  }
  return null;
}

/** Returns the functions that are called under one name, as in `cron(a, sendReport); cron(b, sendBills)`. */
function listJobs(nodes: readonly AnyNode[]): readonly AnyNode[] {
  const called = new Set(
    nodes.map((node) => (node.type === 'CallExpression' && getName(node.callee)) || null),
  );
  // These aren't written as expressions, so they can't be wrapped.
  const methods = new Set<AnyNode>(
    nodes.flatMap((node) =>
      node.type === 'MethodDefinition' ||
      (node.type === 'Property' && (node.method || node.shorthand || node.kind !== 'init'))
        ? node.value
        : [],
    ),
  );
  const byName = new Map<string, AnyNode[]>();
  for (const [target, value] of listBindings(nodes)) {
    const name = getName(target);
    if (value && called.has(name) && /FunctionExpression|Identifier/.test(value.type) && !methods.has(value))
      byName.set(name, [...(byName.get(name) ?? []), value]);
  }
  return [...byName.values()].filter((jobs) => jobs.length > 1).flat();
}

/** Wrapping such a call could change what its `?.` skips. */
function isInOptionalChain(node: AnyNode): boolean {
  if (node.type === 'CallExpression') return node.optional || isInOptionalChain(node.callee);
  return node.type === 'MemberExpression' && (node.optional || isInOptionalChain(node.object));
}

const isDeclaration = (node: AnyNode): boolean =>
  node.type === 'ExpressionStatement' &&
  node.expression.type === 'CallExpression' &&
  getName(node.expression.callee) === 'design';

/**
 * @param outputs The names of the design's outputs.
 * @returns The outline, and the expression or `case` of each of its sites.
 */
export function findCodeSites(program: Program, outputs: readonly string[]) {
  const nodes = program.body.filter((node) => !isDeclaration(node)).flatMap(listNodes);
  const readsClock = trackValues(nodes, (node) => getName(node) === 'Date');
  const isCalendarField = (node: AnyNode) =>
    node.type === 'BinaryExpression'
      ? node.operator === '%' && readsClock(node.left)
      : CALENDAR_METHOD.test(getName(node));
  const readsCalendar = trackValues(nodes, isCalendarField);
  const hasDates = nodes.some(
    (node) => isCalendarField(node) || ('callee' in node && getName(node.callee) === 'Date'),
  );
  const ownNames = new Set(listBindings(nodes).flatMap(([target]) => getName(target) || []));
  const sites: CodeSite[] = [];
  const targets: AnyNode[] = [];
  function add(type: CodeSite['type'], target: AnyNode, outcomes: readonly boolean[] = [true]): void {
    sites.push({ type, line: target.loc?.start.line ?? 1, outcomes });
    targets.push(target);
  }
  for (const node of nodes) {
    if (node.type === 'CallExpression') {
      const object = node.callee.type === 'MemberExpression' ? getName(node.callee.object) : '';
      const name = getName(node.callee);
      if (EFFECT.test(`${object}.${name}`) || (name === 'add' && outputs.includes(object)))
        add('effect', node);
      else if (hasDates && ownNames.has(name) && !isInOptionalChain(node)) add('call', node);
    }
    const branch = getBranch(node);
    if (branch && readsCalendar(branch[0])) add('calendar', ...branch);
    if (node.type === 'SwitchStatement' && readsCalendar(node.discriminant))
      for (const clause of node.cases)
        if (clause.test && clause.consequent.length > 0) add('calendar', clause);
  }
  if (sites.some(({ type }) => type === 'calendar')) for (const job of listJobs(nodes)) add('job', job);
  const numbers = nodes
    // The walk skips the keys of objects, such as those of `{ '09:30': sendReport }`.
    .flatMap((node) => (node.type === 'Property' ? node.key : node))
    .flatMap((node) => (node.type === 'Literal' && String(node.value).match(/\d+/g)) || []);
  const outline: CodeOutline = {
    sites,
    cycleDays:
      CYCLES.find(([method]) => nodes.some((node) => method.test(getName(node))))?.[1] ?? Number(hasDates),
    smallNumbers: [...new Set(numbers.map(Number).filter((number) => number < 60))],
  };
  return { outline, targets };
}
