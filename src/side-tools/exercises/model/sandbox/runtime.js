// Runs inside QuickJS, before the learner's code. It defines the node API and the simulated globals. No host
// function is reachable from here: `put` takes one input as JSON, and `take` returns the effects as JSON. Both
// formats are in `effects.ts`.
(createInspector) => {
  const { parse, stringify } = JSON;
  const MAX_EFFECTS = 1000;
  const MAX_LOG_LENGTH = 500;
  /** The simulator's longest run, so such a timer never fires. */
  const MAX_DELAY_MS = 100 * 365 * 86_400_000;
  const DEFAULT_TIMEOUT_MS = 500;
  /** `Date.now()` at the start of a run: 1 January 2026. */
  const EPOCH_MS = 1_767_225_600_000;

  /** Serialized at once, so that later changes to a value don't affect them. */
  let effects = [];
  let isInTransaction = false;
  let firstError = null;
  let environment = '';
  let usesEnvironment = false;
  /** Null except in the debugger's sandbox. */
  let probe = null;

  // Errors

  let lastThrow = { value: undefined, line: null };

  function findLine(error) {
    const line = /solution\.js:(\d+)/.exec(error?.stack)?.[1];
    if (line) return Number(line);
    return error === lastThrow.value ? lastThrow.line : null;
  }

  function fail(message, line) {
    firstError ??= stringify(['error', message.slice(0, MAX_LOG_LENGTH), line]);
  }

  /** QuickJS doesn't say what is "not a function", but its stack has the column of the call's bracket. */
  function formatError(error) {
    if (!(error instanceof TypeError) || error.message !== 'not a function') return formatLogValue(error);
    const [, line, column] = /^.*solution\.js:(\d+):(\d+)/.exec(error.stack) ?? [];
    const code = [...(String(main).split('\n')[line - 1] ?? '')];
    const before = code.slice(Math.max(0, column - 80), column).join('');
    const name = /([\w$#][\w$#.?]*)\s*\($/.exec(before)?.[1];
    return name ? `TypeError: ${name} is not a function` : formatLogValue(error);
  }

  function reportError(error) {
    const text = formatError(error);
    fail(`Uncaught ${text.replace(/\.$/, '')}.`, findLine(error));
  }

  /** Reports a misuse of the API even if the code catches it, because a retry loop would hide it. */
  function reject(message) {
    const error = new TypeError(message);
    fail(message, findLine(error));
    throw error;
  }

  const isBug = (error) =>
    [TypeError, ReferenceError, RangeError, InternalError].some((type) => error instanceof type);

  const isAccidental = (error) => isBug(error) && error !== lastThrow.value;
  const loggedBugs = new Set();

  /** Code that handles timeouts also hides bugs. Typos end the run, and other bugs are logged. */
  function reportHiddenBug(error, hider) {
    const text = `${formatError(error)}. ${hider} hides this error.`;
    const line = findLine(error);
    if (/is not defined|not a function/.test(error.message)) fail(`${text} Look for a typo.`, line);
    else if (!loggedBugs.has(line) && effects.length < MAX_EFFECTS) log(`Line ${line}: ${text}`);
    loggedBugs.add(line);
  }

  // Unhandled rejections. Both `await` and `then` read a promise's `constructor`, which marks it as handled.

  const NativePromise = Promise;
  const nativeThen = Promise.prototype.then;
  const handled = new WeakSet();
  let rejections = [];

  const noteRejection = (promise, error) =>
    rejections.push({ promise, error, isSuspect: isAccidental(error) });

  function track(promise) {
    nativeThen.call(promise, undefined, (error) => noteRejection(promise, error));
    handled.delete(promise);
    return promise;
  }

  Object.defineProperty(Promise.prototype, 'constructor', {
    get() {
      handled.add(this);
      return NativePromise;
    },
  });
  // biome-ignore lint/suspicious/noThenProperty: replaces the built-in method.
  Promise.prototype.then = function (onFulfilled, onRejected) {
    // Also sees promises that aren't tracked, such as those of an async generator.
    const noteAndHandle = (error) => {
      noteRejection(this, error);
      return onRejected(error);
    };
    return track(nativeThen.call(this, onFulfilled, typeof onRejected === 'function' ? noteAndHandle : null));
  };
  globalThis.Promise = new Proxy(NativePromise, {
    construct: (_, args) => track(new NativePromise(...args)),
  });
  globalThis.queueMicrotask = (callback) => void Promise.resolve().then(() => callback());

  // Effects

  function rejectNonJson(_, value) {
    if (value instanceof Map || value instanceof Set || value instanceof NativePromise) {
      const advice =
        value instanceof NativePromise ? 'Add `await`.' : 'Convert it to an array: `[...value]`.';
      reject(`A ${value.constructor.name} can’t be sent or saved, because it isn’t JSON. ${advice}`);
    }
    return value;
  }

  /** Returns the effect as JSON. */
  function emit(...effect) {
    if (effects.length >= MAX_EFFECTS)
      reject(
        `One event caused more than ${MAX_EFFECTS} messages, timers, writes or log lines. Look for a loop.`,
      );
    const text = stringify(effect);
    // A replacer is slow, and the values that it looks for all become `{}`.
    effects.push(text.includes('{}') ? stringify(effect, rejectNonJson) : text);
    probe?.notes.push(createNote());
    return text;
  }

  function emitOutsideTransaction(...effect) {
    if (isInTransaction) reject('A transaction can only write. Send messages and set timers after it.');
    emit(...effect);
  }

  const copy = (value) => (value === undefined ? undefined : parse(stringify(value)));

  // Time and randomness

  /** Returns the wall clock and the monotonic clock in microseconds, and the process's seed. */
  function readEnvironment() {
    usesEnvironment = true;
    const [wallUs, monotonicUs, seed] = parse(environment);
    return { wallUs, monotonicUs, seed };
  }

  const NativeDate = Date;
  const nativeParse = Date.parse;
  const now = () => EPOCH_MS + Math.floor(readEnvironment().wallUs / 1000);
  // Local time is UTC, so that the host's time zone can't affect a run.
  const parseDate = (text) =>
    [`${text}Z`, `${text} GMT`, text].map((candidate) => nativeParse(candidate)).find(Number.isFinite) ?? NaN;
  for (const name of Object.getOwnPropertyNames(Date.prototype).filter((key) => /^[gs]etUTC/.test(key)))
    Date.prototype[name.replace('UTC', '')] = Date.prototype[name];
  // As in Node with the locale en-US. Code uses these texts as keys, so a date must not contain the time.
  const DATE_FORMATS = {
    Date: (date) => date.toUTCString().replace(/(\w+), (\d+) (\w+) (\S+).*/, '$1 $3 $2 $4'),
    Time: (date) => `${date.toUTCString().slice(-12)}+0000 (Coordinated Universal Time)`,
    '': (date) => `${date.toDateString()} ${date.toTimeString()}`,
    LocaleDate: (date) => `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`,
    LocaleTime: (date) =>
      `${date.getHours() % 12 || 12}${date.toUTCString().slice(-10, -3)}${date.getHours() < 12 ? 'AM' : 'PM'}`,
    Locale: (date) => `${date.toLocaleDateString()}, ${date.toLocaleTimeString()}`,
  };
  for (const [name, format] of Object.entries(DATE_FORMATS))
    Date.prototype[`to${name}String`] = function () {
      return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this);
    };
  delete Date.prototype.getYear;
  delete Date.prototype.setYear;
  Date.prototype.getTimezoneOffset = () => 0;
  Object.assign(Date, { now, parse: parseDate });
  globalThis.Date = new Proxy(NativeDate, {
    construct(_, args, target) {
      const [first] = args.length === 0 ? [now()] : args;
      const single = typeof first === 'string' ? parseDate(first) : first;
      return Reflect.construct(NativeDate, [args.length > 1 ? NativeDate.UTC(...args) : single], target);
    },
    apply: () => new NativeDate(now()).toString(),
  });
  NativeDate.prototype.constructor = Date;

  globalThis.performance = {
    // Each process has its own origin, so readings of two nodes can't be compared.
    now() {
      const { monotonicUs, seed } = readEnvironment();
      return monotonicUs / 1000 + (seed % 100_000);
    },
  };

  let randomState = null;
  Math.random = () => {
    randomState = ((randomState ?? readEnvironment().seed) + 0x9e3779b9) | 0;
    let bits = Math.imul(randomState ^ (randomState >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };
  const randomHex = () =>
    Math.floor((1 + Math.random()) * 2 ** 32)
      .toString(16)
      .slice(1);
  globalThis.crypto = {
    randomUUID: () =>
      (randomHex() + randomHex() + randomHex() + randomHex()).replace(
        /(.{8})(.{4}).(.{3}).(.{3})/,
        '$1-$2-4$3-8$4-',
      ),
  };

  // These would reveal when the garbage collector runs.
  delete globalThis.WeakRef;
  delete globalThis.FinalizationRegistry;

  // Timers

  const timersByName = new Map();
  const timerNamesById = new Map();
  let lastTimerId = 0;

  function setTimer(label, callback, ms, isRepeating) {
    if (typeof callback !== 'function') reject('A timer needs a function as its first argument.');
    // Names are reused, because the fuzzer aims crashes at timers by name.
    let number = 1;
    while (timersByName.has(`${label} ${number}`)) number++;
    const name = `${label} ${number}`;
    const delayUs = Math.round(Math.min(Math.max(Number(ms) || 1, 1), MAX_DELAY_MS) * 1000);
    emitOutsideTransaction('setTimer', name, delayUs);
    timersByName.set(name, { id: ++lastTimerId, callback, delayUs, isRepeating, lines: probe && getLines() });
    timerNamesById.set(lastTimerId, name);
    return lastTimerId;
  }

  function clearTimer(id) {
    const name = timerNamesById.get(id);
    if (name === undefined) return;
    timerNamesById.delete(id);
    timersByName.delete(name);
    emitOutsideTransaction('clearTimer', name);
  }

  Object.assign(globalThis, {
    setTimeout: (callback, ms, ...args) => setTimer('timer', callback?.bind?.(undefined, ...args), ms),
    setInterval: (callback, ms, ...args) =>
      setTimer('interval', callback?.bind?.(undefined, ...args), ms, true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    sleep: (ms) => new NativePromise((resolve) => setTimer('sleep', resolve, ms)),
  });

  // The console

  const MAX_DEPTH = 4;
  const MAX_ITEMS = 50;

  const { findGetter, readField, readText, inspect } = createInspector({
    NativeDate,
    NativePromise,
    MAX_DEPTH,
    MAX_ITEMS,
    MAX_LOG_LENGTH,
  });

  const formatLogValue = (value) => (typeof value === 'string' ? value : inspect(value));

  /** The console has no colours, so quotes tell '1' from 1. */
  const formatArgument = (value) =>
    typeof value === 'string' && /^(-?[\d.]+|true|false|null|undefined|NaN|)$/.test(value)
      ? inspect(value)
      : formatLogValue(value);

  /** Replaces `%s`, `%d` and the like in a first argument that is a string. */
  function formatArguments(values) {
    if (typeof values[0] !== 'string' || values.length === 1) return values.map(formatArgument).join(' ');
    const [template, ...rest] = values;
    const text = template.replace(/%[sdifoOc%]/g, (specifier) => {
      if (specifier === '%%') return '%';
      if (rest.length === 0) return specifier;
      const value = rest.shift();
      if (specifier === '%c') return '';
      if (specifier === '%f') return Number.parseFloat(formatLogValue(value));
      return /[di]/.test(specifier) ? Number.parseInt(formatLogValue(value), 10) : formatLogValue(value);
    });
    return [text, ...rest.map(formatArgument)].join(' ');
  }

  let deferredLogs = [];
  let groupDepth = 0;

  function log(...values) {
    const text = ('| '.repeat(groupDepth) + formatArguments(values)).slice(0, MAX_LOG_LENGTH);
    if (!isInTransaction) return emit('log', text);
    deferredLogs.push(stringify(['log', text]));
    probe?.deferredNotes.push(createNote());
  }

  function group(...values) {
    if (values.length > 0) log(...values);
    groupDepth++;
  }

  const counts = new Map();
  const startTimes = new Map();
  function timeLog(label = 'default') {
    if (!startTimes.has(label)) return log(`Timer '${label}' does not exist`);
    log(`${label}: ${Math.round(performance.now() - startTimes.get(label))} ms`);
  }

  globalThis.console = {
    log,
    info: log,
    debug: log,
    warn: log,
    error: log,
    trace: log,
    group,
    groupCollapsed: group,
    timeLog,
    dir: (value) => log(inspect(value)),
    /** Logs one line per row. */
    table(rows) {
      const isCollection = rows instanceof Map || rows instanceof Set;
      const entries = typeof rows === 'object' ? Object.entries(isCollection ? [...rows] : (rows ?? {})) : [];
      if (entries.length === 0) log(rows);
      for (const [key, row] of entries.slice(0, MAX_ITEMS)) log(`${key}: ${inspect(row)}`);
      if (entries.length > MAX_ITEMS) log(`… ${entries.length - MAX_ITEMS} more`);
    },
    assert(condition, ...values) {
      if (!condition) log(`Assertion failed${values.length > 0 ? `: ${formatArguments(values)}` : ''}`);
    },
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
    groupEnd() {
      groupDepth = Math.max(0, groupDepth - 1);
    },
    time: (label = 'default') => void startTimes.set(label, performance.now()),
    timeEnd(label = 'default') {
      timeLog(label);
      startTimes.delete(label);
    },
    // The console shows a run's history, which stays.
    clear() {},
  };

  // Other standard globals

  function clone(value, clones) {
    if (typeof value === 'function') throw new TypeError('A function can’t be cloned.');
    if (typeof value !== 'object' || value === null) return value;
    if (clones.has(value)) return clones.get(value);
    if (value instanceof NativeDate) return new Date(value.getTime());
    if (value instanceof RegExp) return new RegExp(value);
    if (ArrayBuffer.isView(value)) return value.slice();
    const isCollection = value instanceof Map || value instanceof Set;
    const plain = Array.isArray(value) ? [] : {};
    const result = isCollection ? new value.constructor() : plain;
    clones.set(value, result);
    if (value instanceof Map)
      for (const [key, item] of value) result.set(clone(key, clones), clone(item, clones));
    else if (value instanceof Set) for (const item of value) result.add(clone(item, clones));
    else for (const [key, item] of Object.entries(value)) result[key] = clone(item, clones);
    return result;
  }
  globalThis.structuredClone = (value) => clone(value, new Map());

  // The node API

  class TimeoutError extends Error {
    name = 'TimeoutError';
  }
  globalThis.TimeoutError = TimeoutError;

  const handlers = new Map();
  const pendingCalls = new Map();
  let callCount = 0;
  let options;
  /** Disk values by key, and the entries of outputs by the output's object. */
  let storage;

  /** Regular expressions are slow here, so each kind and key is checked once. */
  const validKinds = new Set();
  const validKeys = new Set();

  function checkKind(kind) {
    if (validKinds.has(kind)) return;
    if (typeof kind !== 'string' || !/^[\w.:/ -]{1,40}$/.test(kind))
      reject(`The kind of a message must be a short name, such as 'charge', not ${formatLogValue(kind)}.`);
    validKinds.add(kind);
  }

  function send(to, kind, envelope) {
    if (to !== options.id && !options.neighbours.includes(to))
      reject(
        `${options.id} has no link to ${formatLogValue(to)}. Use one of these ids: ${options.neighbours.join(', ')}.`,
      );
    checkKind(kind);
    emitOutsideTransaction('send', to, kind, envelope);
  }

  function call(to, kind, body, { timeout = DEFAULT_TIMEOUT_MS } = {}) {
    const callId = `${options.incarnation}.${++callCount}`;
    send(to, kind, { body, callId });
    // Created now, while the caller's line is on the stack.
    const { stack } = new Error();
    const promise = new NativePromise((resolve, rejectCall) => {
      const rejectWith = (Type, message) => rejectCall(Object.assign(new Type(message), { stack }));
      const onTimeout = () => {
        pendingCalls.delete(callId);
        rejectWith(TimeoutError, `${to} didn’t reply to '${kind}' within ${timeout} ms`);
      };
      const timerId = setTimer('timeout', onTimeout, timeout);
      pendingCalls.set(callId, { resolve, rejectWith, timerId, lines: probe && getLines() });
    });
    return track(promise);
  }

  function toKey(key) {
    const text = typeof key === 'number' ? String(key) : key;
    if (validKeys.has(text)) return text;
    if (typeof text !== 'string' || !/^[^@].{0,79}$/s.test(text) || text === '__proto__')
      reject(
        `A disk key must be a text of 1 to 80 characters that doesn’t start with @, not ${formatLogValue(key)}.`,
      );
    validKeys.add(text);
    return text;
  }

  /** The JSON of a `set` effect. Code saves far more often than it reads, so the value is parsed on demand. */
  class SavedValue {
    constructor(text) {
      this.read = () => parse(text)[2];
    }
  }

  const disk = {
    get(key) {
      const saved = storage.get(toKey(key));
      return saved instanceof SavedValue ? saved.read() : copy(saved);
    },
    set(key, value = null) {
      const name = toKey(key);
      storage.set(name, new SavedValue(emit('set', name, value)));
    },
    append(key, value = null) {
      const name = toKey(key);
      const saved = storage.get(name);
      const list = saved instanceof SavedValue ? saved.read() : (saved ?? null);
      if (list === null) return disk.set(key, [value]);
      if (!Array.isArray(list)) reject(`Can’t append to '${key}', because the saved value isn’t an array.`);
      const [, , item] = parse(emit('append', name, value));
      // Only a transaction needs the previous list, to roll back.
      const extended = isInTransaction ? [...list] : list;
      extended.push(item);
      storage.set(name, extended);
    },
  };

  function transaction(write) {
    if (isInTransaction) return void write();
    const before = { effects, storage: new Map(storage), noteCount: probe?.notes.length };
    effects = [];
    isInTransaction = true;
    try {
      if (write() instanceof NativePromise)
        reject('A transaction can’t be async. Remove `async` and `await`.');
      before.effects.push(`["transaction",[${effects.join()}]]`);
    } catch (error) {
      ({ storage } = before);
      probe?.notes.splice(before.noteCount);
      throw error;
    } finally {
      effects = [...before.effects, ...deferredLogs];
      deferredLogs = [];
      probe?.notes.push(...probe.deferredNotes.splice(0));
      isInTransaction = false;
    }
  }

  function createOutput({ name, method, entries }) {
    const output = {
      list: () => copy(getEntries()),
      [method](value = null) {
        const previous = getEntries();
        emit('output', name, value, findLine(new Error()));
        // Only a transaction needs the previous list, to roll back.
        if (isInTransaction) storage.set(output, [...previous, copy(value)]);
        else previous.push(copy(value));
      },
    };
    const getEntries = () =>
      storage.get(output) ?? reject(`${options.id} has no \`${name}\`. Check \`node.id\` before you use it.`);
    storage.set(output, entries);
    return output;
  }

  function getHandler(kind) {
    if (probe) probe.inputLines = probe.handlerLines.get(kind);
    if (handlers.has(kind)) return handlers.get(kind);
    const known = handlers.size > 0 ? `, or use one of these: ${[...handlers.keys()].join(', ')}` : '';
    reject(`There is no handler for '${kind}'. Add node.on('${kind}', …)${known}.`);
  }

  // The debugger's probe. It notes the lines and the top-level variables at each effect: see `ProbeReport`.

  const MAX_FRAMES = 12;
  const MAX_SUMMARY_LENGTH = 160;
  /** The fields of a small object, such as `state.log`, get items of their own. */
  const MAX_NESTED_FIELDS = 12;
  /** Bounds on the values that are compared: per variable, and per input. */
  const MAX_VALUES = 2000;
  const MAX_VALUES_PER_INPUT = 40_000;
  let readsVariables = false;

  function getLines() {
    // The frame below `trackCall` is the wrapper that `compile` puts around an async function.
    const stack = new Error().stack.replace(/at trackCall \(runtime.*\n.*/g, '');
    return (stack.match(/solution\.js:\d+/g) ?? [])
      .slice(0, MAX_FRAMES)
      .map((frame) => Number(frame.slice(12)));
  }

  /** Lists everything that `describe` shows, since comparing that is much faster than formatting it. */
  function flatten(value, depth, list) {
    list.push(value);
    if (typeof value !== 'object' || value === null || depth > MAX_DEPTH || list.length > MAX_VALUES)
      return list;
    if (value instanceof NativeDate) list.push(value.getTime());
    const isCollection = value instanceof Map || value instanceof Set;
    const source = isCollection ? [...value].flat(value instanceof Map ? 1 : 0) : value;
    const keys = Array.isArray(source) ? null : Object.keys(source);
    const { length } = keys ?? source;
    list.push(length);
    // Built-in functions have gone through all of it, which no poll counts.
    if (keys || isCollection) probe.valuesLeft -= length;
    for (let i = length - 1; i >= 0 && list.length <= MAX_VALUES; i--) {
      const key = keys ? keys[i] : i;
      if (keys) list.push(key);
      if (!findGetter.call(source, key)) flatten(source[key], depth + 1, list);
    }
    return list;
  }

  const shorten = (text) =>
    text.length > MAX_SUMMARY_LENGTH ? `${text.slice(0, MAX_SUMMARY_LENGTH - 1)}…` : text;

  /** Returns a `LogEntry` if an item has a term. The request may be the item itself, or one of its fields. */
  function readLogEntry(item) {
    const term = readField(item, 'term');
    if (!Number.isFinite(term)) return undefined;
    const keys = Object.keys(item);
    probe.valuesLeft -= keys.length;
    const request = [item, ...keys.slice(0, MAX_NESTED_FIELDS).map((key) => readField(item, key))].find(
      (value) => readText(value, 'client') && Number.isFinite(readField(value, 'seq')),
    );
    return { term, request: request ? shorten(`${request.client} seq ${request.seq}`) : '' };
  }

  /** Returns a `ValueText`. Of a long collection it lists the end, where a log changes. */
  function describe(value, levels = 2) {
    const summary = shorten(inspect(value));
    if (typeof value !== 'object' || value === null || levels === 0) return { summary };
    const isCollection = value instanceof Map || value instanceof Set;
    const entries = isCollection ? [...value] : Object.keys(value);
    probe.valuesLeft -= entries.length;
    const childLevels = Array.isArray(value) || entries.length > MAX_NESTED_FIELDS ? 0 : levels - 1;
    const omitted = Math.max(0, entries.length - MAX_ITEMS);
    const items = entries.slice(omitted).map((entry, i) => {
      if (value instanceof Map) return [shorten(inspect(entry[0])), describe(entry[1], childLevels)];
      if (isCollection) return [String(omitted + i), describe(entry, 0)];
      if (findGetter.call(value, entry)) return [shorten(entry), { summary: '[Getter]' }];
      const text = describe(value[entry], childLevels);
      if (Array.isArray(value)) text.entry = readLogEntry(value[entry]);
      return [shorten(entry), text];
    });
    if (omitted > 0) items.unshift(['…', { summary: `${omitted} more` }]);
    return items.length > 0 ? { summary, items } : { summary };
  }

  /** Returns each variable's `ValueText` as JSON, or 'null' if it has none to show. */
  const readVariables = () =>
    probe.variables.map((variable) => {
      try {
        const value = variable.read();
        const list = flatten(value, 0, []);
        probe.valuesLeft -= list.length;
        const previous = variable.list;
        let same = 0;
        if (list.length === previous.length)
          while (same < list.length && list[same] === previous[same]) same++;
        if (same < list.length)
          variable.text = typeof value === 'function' ? 'null' : stringify(describe(value));
        variable.list = list;
        return variable.text;
      } catch {
        // It isn't initialized yet, or it is a proxy that throws.
        return 'null';
      }
    });

  function createNote() {
    if (!readsVariables || probe.valuesLeft <= 0) return { lines: getLines(), texts: null };
    // A proxy's trap may run the learner's code, and even cause an effect.
    const [{ exitLine }, { lastLine }] = [hooks, probe];
    readsVariables = false;
    const texts = readVariables();
    readsVariables = true;
    hooks.exitLine = exitLine;
    probe.lastLine = lastLine;
    return { lines: getLines(), texts };
  }

  /** Returns the record whose `exitLine` will be the `return` of the handler that has just been called. */
  const findExit = (result) => probe.calls.get(result) ?? { exitLine: hooks.exitLine };

  function setNoteLine(line) {
    probe.notes.at(-1).lines = line ? [line] : [];
  }

  function takeReport() {
    const { notes, variables, inputLines = [], lastLine } = probe;
    const valuesAtEffects = MAX_VALUES_PER_INPUT - probe.valuesLeft;
    probe.valuesLeft = MAX_VALUES_PER_INPUT;
    notes.push({ ...createNote(), lines: lastLine ? [lastLine] : [] });
    const values = valuesAtEffects + MAX_VALUES_PER_INPUT - probe.valuesLeft;
    // The debugger forgets variables that aren't read.
    if (!readsVariables) for (const variable of variables) variable.reported = 'null';
    const noteTexts = notes.map(({ lines, texts }) => {
      const changes = variables.flatMap((variable, i) => {
        if (!texts?.[i] || texts[i] === variable.reported) return [];
        variable.reported = texts[i];
        return `["${variable.name}",${texts[i]}]`;
      });
      return `{"lines":[${lines}],"changes":[${changes}]}`;
    });
    Object.assign(probe, { notes: [], inputLines: [], lastLine: null, valuesLeft: MAX_VALUES_PER_INPUT });
    return `{"inputLines":[${inputLines}],"notes":[${noteTexts}],"values":${values}}`;
  }

  const toVariable = ([name, read]) => ({ name, read, list: [], reported: 'null' });

  let main;
  const hooks = {
    loopLine: null,
    exitLine: null,
    startProbe(readers) {
      probe = {
        notes: [],
        deferredNotes: [],
        valuesLeft: MAX_VALUES_PER_INPUT,
        handlerLines: new Map(),
        calls: new WeakMap(),
        variables: readers.map(toVariable),
      };
    },
    trackCall(body) {
      const call = { exitLine: null };
      const promise = track(body(call));
      probe.calls.set(promise, call);
      return promise;
    },
    noteExit(call, line, value) {
      call.exitLine = line;
      probe.lastLine = line;
      return value;
    },
    track,
    noteThrow(line, value) {
      lastThrow = { value, line };
      return value;
    },
    noteCatch(error) {
      if (isAccidental(error)) reportHiddenBug(error, 'A `catch`');
    },
  };

  const inputHandlers = {
    boot(bootOptions) {
      options = bootOptions;
      storage = new Map(Object.entries(options.disk));
      for (const output of options.outputs) globalThis[output.name] = createOutput(output);
      globalThis.node = {
        id: options.id,
        peers: options.peers,
        on(kind, handler) {
          checkKind(kind);
          if (typeof handler !== 'function') reject('node.on needs a function as its second argument.');
          handlers.set(kind, handler);
          probe?.handlerLines.set(kind, getLines().slice(0, 1));
        },
        call,
        send: (to, kind, body) => send(to, kind, { body }),
        disk,
        show: (text) => emitOutsideTransaction('show', formatLogValue(text).slice(0, 40)),
        ...(options.hasTransactions && { transaction }),
      };
      return main(hooks);
    },

    async message(from, kind, { body, callId, replyTo, error }) {
      if (replyTo !== undefined) {
        const pending = pendingCalls.get(replyTo);
        if (!pending) return;
        if (probe) probe.inputLines = pending.lines;
        pendingCalls.delete(replyTo);
        clearTimer(pending.timerId);
        return error === undefined ? pending.resolve(body) : pending.rejectWith(Error, error);
      }
      const handler = getHandler(kind);
      if (callId === undefined) return await handler(body, from);
      const reply = (fields) => emit('send', from, `${kind} reply`, { ...fields, replyTo: callId });
      try {
        const result = handler(body, from);
        const exit = probe && findExit(result);
        reply({ body: await result });
        if (probe) setNoteLine(exit.exitLine);
      } catch (thrown) {
        // A caller that retries would hide a bug, so only deliberate errors are sent back.
        if (isBug(thrown)) throw thrown;
        reply({ error: thrown instanceof Error ? thrown.message : formatLogValue(thrown) });
        if (probe) setNoteLine(findLine(thrown));
      }
    },

    timer(name) {
      const { id, callback, delayUs, isRepeating, lines } = timersByName.get(name);
      if (probe) probe.inputLines = lines;
      if (isRepeating) emit('setTimer', name, delayUs);
      else {
        timersByName.delete(name);
        timerNamesById.delete(id);
      }
      callback();
    },

    async call(id, name, body) {
      const result = getHandler(name)(body ?? undefined, 'user');
      const exit = probe && findExit(result);
      emit('answer', id, (await result) ?? null);
      if (probe) setNoteLine(exit.exitLine);
    },
  };

  return {
    load(program) {
      main = program;
    },
    /** @param text The environment and the input, separated by a line break. */
    put(text) {
      const separator = text.indexOf('\n');
      environment = text.slice(0, separator);
      const [type, ...args] = parse(text.slice(separator + 1));
      try {
        const result = inputHandlers[type](...args);
        if (result) nativeThen.call(result, undefined, reportError);
      } catch (error) {
        reportError(error);
      }
    },
    /** Says whether the probe reads variables during the next input. */
    setProbe(isOn) {
      readsVariables = isOn;
    },
    takeReport,
    /** Returns `[usesEnvironment, effects, loopLine]`. An error is the last effect. */
    take() {
      for (const { promise, error } of rejections) if (!handled.has(promise)) reportError(error);
      for (const { error, isSuspect } of rejections)
        if (isSuspect && !firstError) reportHiddenBug(error, 'The code that handles its promise');
      if (firstError) effects.push(firstError);
      const text = `[${usesEnvironment},[${effects.join()}],${hooks.loopLine}]`;
      hooks.loopLine = null;
      effects = [];
      rejections = [];
      usesEnvironment = false;
      return text;
    },
  };
};
