/**
 * The program that runs a design's checks, in a sandbox of its own. It is an ordinary node with two handlers:
 * `declare` returns the declaration, and `observe` takes what one event added to the run and returns a
 * `CheckOutcome` for each check.
 */

import { BLOCK_KEYS } from './blocks/blocks';

/** Stands for a function in the declaration's JSON. */
export const FUNCTION_MARK = '<function>';

const MAX_DECLARATION_LENGTH = 30_000;

/** Runs inside QuickJS. `lastLine` is the last line of the learner's code, which comes before this text. */
const HARNESS = String.raw`(main, lastLine) => async (hooks) => {
  const { freeze, keys, values } = Object;
  const { on } = node;
  const globals = Object.getOwnPropertyNames(globalThis);
  let declaration;
  /** Set by the running check. They are kept here, because a check may catch what is thrown. */
  let failure, typo, reads;

  const findLine = (error) =>
    [...String(error?.stack).matchAll(/\.js:(\d+)/g)]
      .filter(({ index, input }) => input.slice(0, index).endsWith('solution'))
      .map((match) => Number(match[1]))
      .find((line) => line <= lastLine) ?? null;

  /** Returns a prototype that reports a missing field, which would otherwise make a check pass. */
  const createStrict = (noun) => new Proxy({}, {
    get(target, key, receiver) {
      if (typeof key !== 'string' || key in target || key === 'toJSON' || key === 'then') return target[key];
      const error = new Error();
      typo ??= { type: 'typo', noun, key, known: keys(receiver), line: findLine(error) };
      throw error;
    },
  });
  const [RUN, OUTPUTS, CALL, ENTRY, RECORD] = ['run', 'outputs', 'call', 'entry', 'record'].map(createStrict);
  const create = (prototype, fields) => freeze(Object.setPrototypeOf(fields, prototype));
  const freezeDeeply = (value) => {
    if (typeof value === 'object' && value !== null) values(freeze(value)).forEach(freezeDeeply);
    return value;
  };

  /** The lists that have had entries. That one of them is empty again is something to judge. */
  const filled = new Set();

  /** Returns a copy that a check may sort, and notes whether the check looks at it. */
  function watch(name, list) {
    if (list.length > 0) filled.add(name);
    return new Proxy(list.slice(), {
      get(target, key) {
        reads[name] = filled.has(name);
        return typeof target[key] === 'function' && key !== 'constructor' ? target[key].bind(target) : target[key];
      },
    });
  }

  function getOrder(item) {
    if (recordOrders.has(item)) return recordOrders.get(item);
    return 'order' in Object(item) ? item.order : item.startOrder;
  }

  function getKind(value) {
    if (value instanceof Promise) return 'promise';
    if (Array.isArray(value)) return 'array';
    return value === null ? 'null' : typeof value;
  }

  globalThis.design = (value) => void (declaration = value);
  globalThis.fail = (sentence, ...evidence) => {
    const orders = evidence.flat().flatMap((item) => item && getOrder(item));
    failure ??= typeof sentence === 'string' && sentence.trim()
      ? { type: 'failed', sentence: sentence.slice(0, 300), evidence: orders.filter(Number.isInteger).slice(0, 50) }
      : { type: 'no-sentence', line: findLine(new Error()) };
    throw failure;
  };
  await main(hooks);

  const calls = [];
  const outputs = new Map(keys(declaration?.outputs ?? {}).map((name) => [name, []]));
  /** The records of each collection by id, under names such as 'tables.orders'. */
  const collections = new Map();
  const groups = ${JSON.stringify(BLOCK_KEYS)}.map((key) => {
    const names = keys(declaration?.[key] ?? {});
    for (const name of names) collections.set(key + '.' + name, new Map());
    return [key, names, createStrict(key)];
  });
  /** The order of the write of each record, for its use as evidence. */
  const recordOrders = new WeakMap();
  let hasInitialRows = false;
  const checks = [declaration?.always, declaration?.eventually].flatMap((group) => values(group ?? {}));

  function judge(check) {
    const lists = {};
    for (const [name, list] of outputs) lists[name] = watch('outputs.' + name, list);
    const run = { calls: watch('calls', calls), outputs: create(OUTPUTS, lists) };
    for (const [key, names, prototype] of groups) {
      const group = {};
      for (const name of names) group[name] = watch(key + '.' + name, [...collections.get(key + '.' + name).values()]);
      run[key] = create(prototype, group);
    }
    try {
      const result = check(create(RUN, run));
      if (typeof result === 'boolean') return result ? { type: 'held' } : { type: 'failed', sentence: null, evidence: [] };
      return { type: 'not-boolean', kind: getKind(result) };
    } catch (error) {
      return { type: 'threw', message: String(error?.message ?? error).slice(0, 200), line: findLine(error) };
    }
  }

  const listMembers = () => [...new Set(
    globals.flatMap((name) => [globalThis[name], globalThis[name]?.prototype])
      .flatMap((owner) => (Object(owner) === owner ? Object.getOwnPropertyNames(owner) : [])),
  )];

  on('declare', () => {
    try {
      const text = JSON.stringify(declaration ?? null, (_, value) => {
        if (value instanceof Map || value instanceof Set) throw new TypeError();
        return typeof value === 'function' ? '${FUNCTION_MARK}' : (value ?? null);
      });
      return text.length > ${MAX_DECLARATION_LENGTH} ? 'too-large' : { value: JSON.parse(text), globals, members: listMembers() };
    } catch {
      return 'not-json';
    }
  });

  function store(name, id, record, order) {
    if (!record) return collections.get(name).delete(id);
    // The columns of a row are the learner's, and may be missing.
    const stored = name.startsWith('tables.') ? record : create(RECORD, { ...record });
    collections.get(name).set(id, stored);
    recordOrders.set(stored, order);
  }

  on('observe', (observations) => {
    if (!hasInitialRows)
      for (const [name, { rows }] of Object.entries(declaration.tables ?? {}))
        for (const row of freezeDeeply(JSON.parse(JSON.stringify(rows ?? [])))) store('tables.' + name, row.id, row, null);
    hasInitialRows = true;
    for (const [type, name, node, value, time, order] of freezeDeeply(observations)) {
      if (type === 'output') outputs.get(name).push(create(ENTRY, { node, value, time, order }));
      else if (type === 'change') store(name, value.id, value.record, order);
      else if (type === 'call') {
        const open = { returned: false, result: undefined, end: Infinity, endOrder: Infinity };
        calls.push(create(CALL, { node, name, body: value, start: time, startOrder: order, ...open }));
      } else {
        const index = calls.findLastIndex((call) => call.node === node);
        calls[index] = create(CALL, { ...calls[index], returned: true, result: value, end: time, endOrder: order });
      }
    }
    return checks.map((check) => {
      [failure, typo, reads] = [null, null, {}];
      const outcome = judge(check);
      return { ...(typo ?? failure ?? outcome), reads };
    });
  });
}`;

/** @param compiled The compiled slice of the learner's file. It keeps its line numbers. */
export const createCheckProgram = (compiled: string): string =>
  `((main, wrap) => wrap(main, ${compiled.split('\n').length}))(${compiled},\n${HARNESS})`;
