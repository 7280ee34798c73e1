/** Validates the argument of `design(…)`, which comes from the sandbox and is untrusted. */

import { getSequentialObject } from '#/engine/checkers';
import { findClosestName, formatSuggestion, type Json } from '#/engine/sim';
import { CodeError } from '../code-error';
import { BLOCK_APIS } from './blocks/block-api';
import { BLOCK_KEYS, BLOCKS, type Fields, isFields, listBlockKeys } from './blocks/blocks';
import { parseBlocks } from './blocks/parse-blocks';
import { FUNCTION_MARK } from './check-program';
import {
  type DeclaredCheck,
  type DeclaredFields,
  FAULT_VERBS,
  type FaultName,
  LINEARIZABLE,
  LINEARIZABLE_OBJECTS,
  type LinearizableName,
} from './declaration';
import { findOperationError } from './linearizable';
import type { NameUses } from './name-uses';
import {
  DeclarationError,
  parseEntries,
  parseList,
  parseName,
  parseNodeList,
  quote,
  reject,
} from './parse-value';
import type { DeclarationSlice } from './slice-declaration';

const KEYS = [
  'nodes',
  'reliable',
  'calls',
  'faults',
  'outputs',
  ...BLOCK_KEYS,
  'always',
  'eventually',
  'linearizable',
  'initial',
];
const MAX_CALLS = 40;
const MAX_OUTPUTS = 4;
const MAX_CHECKS = 10;
const MAX_BODY_LENGTH = 500;
/** The fields of a check's argument, and of built-in results such as a match and an iterator's step. */
const CHECK_FIELDS =
  'calls outputs tables queues services id idempotencyKey node name body returned result start end startOrder endOrder value time order index groups next done status reason'.split(
    ' ',
  );
const BUILT_IN_CHECKS = ['No errors', 'Calls return', LINEARIZABLE];
/** The lab's own history records, and its globals that exist only in some sandboxes. */
const RESERVED_OUTPUTS = ['call', 'answer', 'error', 'node', 'design', 'fail'];

function parseNodes(value: Json | undefined, hasBlocks: boolean): readonly string[] {
  const nodes = parseList(['nodes'], value, "['a', 'b']");
  if (nodes.length < (hasBlocks ? 1 : 2) || nodes.length > 5)
    reject(['nodes'], `A design has ${hasBlocks ? 1 : 2} to 5 nodes, but \`nodes\` lists ${nodes.length}.`);
  return nodes.map((id, i) => {
    const path = ['nodes', i];
    if (typeof id !== 'string' || !/^[a-z][\w-]{0,11}$/i.test(id))
      reject(
        path,
        `A node’s name is a letter and up to 11 more letters or digits, such as 'db1', not ${quote(id)}.`,
      );
    if (id === 'user' || id in Object.prototype)
      reject(path, `The name ${quote(id)} is reserved. Give the node another name.`);
    if (nodes.slice(0, i).some((other) => String(other).toLowerCase() === id.toLowerCase()))
      reject(path, `Two nodes are called ${quote(id)}. Give each node its own name.`);
    return id;
  });
}

function parseCalls(value: Json | undefined, nodes: readonly string[]): DeclaredFields['calls'] {
  const calls = parseList(['calls'], value ?? [], "[['a', 'write', 7], ['b', 'read']]");
  if (calls.length > MAX_CALLS)
    reject(['calls'], `A design has at most ${MAX_CALLS} calls, but \`calls\` lists ${calls.length}.`);
  return calls.map((call, i) => {
    const path = ['calls', i];
    if (!Array.isArray(call) || call.length < 2 || call.length > 3)
      reject(
        path,
        `Write each call as [node, name] or [node, name, body], such as \`calls: [['${nodes[0]}', 'write', 7]]\`, not as ${quote(call)}.`,
      );
    const [node = null, name, body = null] = call as readonly Json[];
    const id = parseName(path, node, 'node', nodes);
    if (typeof name !== 'string' || !/^[a-z][\w.:/-]{0,39}$/i.test(name) || name in Object.prototype)
      reject(path, `A call’s name is a short word, such as 'write', not ${quote(name)}.`);
    const text = JSON.stringify(body);
    if (text.length > MAX_BODY_LENGTH || text.includes(FUNCTION_MARK))
      reject(path, `A call’s body must be JSON data of at most ${MAX_BODY_LENGTH} characters.`);
    return [id, name, body] as const;
  });
}

function parseOutputs(
  value: Json | undefined,
  nodes: readonly string[],
  globals: readonly string[],
): DeclaredFields['outputs'] {
  const entries = parseEntries('outputs', value, `{ delivered: ['${nodes.at(-1)}'] }`);
  if (entries.length > MAX_OUTPUTS) reject(['outputs'], `A design has at most ${MAX_OUTPUTS} outputs.`);
  return Object.fromEntries(
    entries.map(([name, writers]) => {
      const path = ['outputs', name];
      if (!/^[a-z]\w{0,19}$/i.test(name))
        reject(path, `An output’s name is a short variable name, such as \`delivered\`, not ${quote(name)}.`);
      if (RESERVED_OUTPUTS.includes(name) || globals.includes(name) || name in Object.prototype)
        reject(path, `The name ${quote(name)} is taken. Give the output another name.`);
      if (!Array.isArray(writers) || writers.length === 0)
        reject(path, `List the nodes that record ${quote(name)}, such as \`${name}: ['${nodes.at(-1)}']\`.`);
      return [name, parseNodeList(path, writers, nodes)];
    }),
  );
}

function parseChecks(fields: Fields, slice: DeclarationSlice): readonly DeclaredCheck[] {
  const names = [...BUILT_IN_CHECKS];
  return (['always', 'eventually'] as const).flatMap((kind) =>
    parseEntries(kind, fields[kind], "{ 'Its name': ({ calls, outputs }) => … }").map(([name, check]) => {
      const path = [kind, name];
      if (!/^\S.{0,59}$/.test(name) || /^\d+$/.test(name) || name in Object.prototype)
        reject(path, 'A check’s name says in at most 60 characters what must hold.');
      if (names.includes(name))
        reject(path, `There already is a check called “${name}”. Choose another name.`);
      if (check !== FUNCTION_MARK)
        reject(
          path,
          `“${name}” must be a function, such as \`({ calls, outputs }) => …\`, not ${quote(check)}.`,
        );
      if (names.push(name) > BUILT_IN_CHECKS.length + MAX_CHECKS)
        reject(path, `A design has at most ${MAX_CHECKS} checks.`);
      return { kind, name, line: slice.getLine(path) };
    }),
  );
}

function parseLinearizable(fields: Fields, calls: DeclaredFields['calls']): LinearizableName | null {
  if (fields.linearizable === undefined) {
    if (fields.initial !== undefined)
      reject(
        ['initial'],
        '`initial` is the first value of a `linearizable` object. Add that key, or remove this one.',
      );
    return null;
  }
  const names = Object.keys(LINEARIZABLE_OBJECTS) as LinearizableName[];
  const name = parseName(['linearizable'], fields.linearizable, 'linearizable object', names);
  const { object, readers, usage } = LINEARIZABLE_OBJECTS[name];
  const { types, validateInitial } = getSequentialObject(object);
  const initialError = validateInitial(fields.initial ?? null);
  if (initialError) reject(['initial'], `A ${name} ${initialError}.`);
  for (const [i, [, type, body]] of calls.entries()) {
    // A call that the checker skipped could hide a misspelled read.
    parseName(['calls', i], type, `${name} operation`, types);
    const error = findOperationError(name, type, body);
    if (error)
      reject(['calls', i], `This call doesn’t fit a ${name}: ${error}. Calls look like \`${usage}\`.`);
  }
  const isReader = (type: string) => readers.some((reader) => reader === type);
  if (
    !calls.some(([, type]) => isReader(type)) ||
    calls.every(([, type]) => isReader(type) && type !== 'cas')
  )
    reject(
      ['linearizable'],
      `\`linearizable\` checks nothing unless calls change and read the ${name}. Add calls such as \`${usage}\`.`,
    );
  return name;
}

function parseFields(fields: Json, globals: readonly string[], slice: DeclarationSlice): DeclaredFields {
  if (!isFields(fields)) reject([], '`design` takes one object, such as `design({ nodes: […], … })`.');
  for (const key of Object.keys(fields)) parseName([key], key, 'key', KEYS);
  const nodes = parseNodes(
    fields.nodes,
    BLOCK_KEYS.some((key) => Object.keys(fields[key] ?? {}).length > 0),
  );
  const blocks = parseBlocks(fields, nodes);
  const blockIds = listBlockKeys(blocks).map((key) => BLOCKS[key].id);
  const reliable = parseNodeList(
    ['reliable'],
    parseList(['reliable'], fields.reliable ?? [], `['${nodes[0]}']`),
    [...nodes, ...blockIds],
  );
  const faults = parseList(['faults'], fields.faults ?? [], "['crash', 'drop']").map((name, i) =>
    parseName(['faults', i], name, 'fault', Object.keys(FAULT_VERBS) as FaultName[]),
  );
  if (faults.includes('crash') && nodes.every((id) => reliable.includes(id)))
    reject(
      ['reliable'],
      "Every node is reliable, so none can crash. Remove a node here, or remove 'crash' from `faults`.",
    );
  const calls = parseCalls(fields.calls, nodes);
  const outputs = parseOutputs(fields.outputs, nodes, [...globals, ...blockIds]);
  const checks = parseChecks(fields, slice);
  const linearizable = parseLinearizable(fields, calls);
  if (checks.length === 0 && !linearizable)
    reject(
      [],
      'This design checks nothing. Say what must hold with `always`, `eventually` or `linearizable`.',
    );
  if (calls.length === 0 && Object.keys(outputs).length === 0 && blockIds.length === 0)
    reject([], 'The checks have nothing to look at. Declare `calls`, `outputs` or both.');
  return {
    calls,
    outputs,
    blocks,
    checks,
    linearizable,
    nodes: [...nodes, ...blockIds],
    reliable: [...new Set([...reliable, ...blockIds])],
    faults: [...new Set(faults)],
    initial: fields.initial ?? null,
  };
}

/** An output is a global of the nodes, and of nothing else. */
function validateOutputUse(name: string, slice: DeclarationSlice): void {
  const shadowLine = slice.topLevelNames.get(name);
  if (shadowLine)
    throw new CodeError(`\`${name}\` is an output, which the lab defines. Rename this variable.`, shadowLine);
  const checkLine = slice.declarationGlobals.get(name);
  if (checkLine)
    throw new CodeError(`Only nodes can use \`${name}\`. A check reads \`outputs.${name}\`.`, checkLine);
  if (!slice.nodeNames.has(name))
    throw new CodeError(
      `Nothing records \`${name}\`, so a check would always find it empty. Call \`${name}.add(value)\` in a node’s code.`,
      slice.getLine(['outputs', name]),
    );
}

/** A block is a global of the nodes, if the design declares it. */
function validateBlockUse({ blocks, outputs }: DeclaredFields, slice: DeclarationSlice): void {
  for (const key of BLOCK_KEYS) {
    const { id } = BLOCKS[key];
    const shadowLine = slice.topLevelNames.get(id);
    if (listBlockKeys(blocks).includes(key)) {
      if (shadowLine) throw new CodeError(`\`${key}\` defines \`${id}\`. Rename this variable.`, shadowLine);
    } else if (slice.nodeNames.has(id) && !shadowLine && !Object.hasOwn(outputs, id))
      reject(
        [],
        `The code uses \`${id}\`, so add \`${key}\` here, such as \`${BLOCK_APIS[key].declaration.usage}\`.`,
      );
  }
}

/** Finds misspelled names of calls and nodes. A check that filters by one would pass for no reason. */
function validateNameUse({ nodes, calls }: DeclaredFields, slice: DeclarationSlice): void {
  const { handlerKinds, comparisons } = slice.nameUses;
  for (const [i, [, name]] of calls.entries())
    if (handlerKinds && !handlerKinds.includes(name))
      reject(
        ['calls', i],
        `Nothing handles this call. Add \`node.on('${name}', …)\`, or use a name that has a handler.${formatSuggestion(name, handlerKinds)}`,
      );
  const names = { node: nodes, name: [...new Set(calls.map(([, name]) => name))] };
  for (const { field, text, line } of comparisons) {
    const known = names[field];
    // Any other string may be data that the nodes compute.
    if (!known.includes(text) && findClosestName(text, known) !== null)
      throw new CodeError(
        `No ${field === 'node' ? 'node' : 'call'} is called ${quote(text)}, so this comparison never matches.${formatSuggestion(text, known)}`,
        line,
      );
  }
}

/** Finds a misspelled field, such as `value.tokn`. It would be undefined in every run. */
function validateFieldUse({ fields, fieldReads }: NameUses, members: readonly string[]): void {
  const builtIns = new Set([...CHECK_FIELDS, ...members]);
  const unknown = fieldReads.find(({ text }) => !fields.has(text) && !builtIns.has(text));
  if (!unknown) return;
  const ownFields = [...fields].filter((name) => !builtIns.has(name) && !KEYS.includes(name));
  const closest = findClosestName(unknown.text, [...ownFields, ...CHECK_FIELDS, 'length', 'size']);
  throw new CodeError(
    `Nothing in this file has a field ${quote(unknown.text)}.${closest ? ` Did you mean ${closest}?` : ''} If the nodes compute that name, put it in brackets and quotes.`,
    unknown.line,
  );
}

/**
 * @param value The argument as JSON, with `FUNCTION_MARK` for each function.
 * @param builtIns The names of the sandbox's globals, and of their and their prototypes' members.
 * @throws {CodeError} With the line of the first mistake.
 */
export function parseDeclaration(
  value: Json,
  { globals, members }: Readonly<Record<'globals' | 'members', readonly string[]>>,
  slice: DeclarationSlice,
): DeclaredFields {
  try {
    const declaration = parseFields(value, globals, slice);
    for (const name of Object.keys(declaration.outputs)) validateOutputUse(name, slice);
    validateBlockUse(declaration, slice);
    validateNameUse(declaration, slice);
    validateFieldUse(slice.nameUses, members);
    return declaration;
  } catch (error) {
    throw error instanceof DeclarationError ? new CodeError(error.message, slice.getLine(error.path)) : error;
  }
}
