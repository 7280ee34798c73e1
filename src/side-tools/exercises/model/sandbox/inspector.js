// Runs inside QuickJS, as a part of `runtime.js`. It reads and formats the learner's values, for the console and
// the debugger.
({ NativeDate, NativePromise, MAX_DEPTH, MAX_ITEMS, MAX_LOG_LENGTH }) => {
  const { stringify } = JSON;
  const findGetter = Object.prototype.__lookupGetter__;
  /** Returns undefined instead of calling a getter, which may throw, loop or change the run. */
  const readField = (object, key) => (!object || findGetter.call(object, key) ? undefined : object[key]);

  function readText(object, key) {
    const text = readField(object, key);
    return typeof text === 'string' ? text : undefined;
  }

  const getTypeName = (object) =>
    readText(object, Symbol.toStringTag) ??
    readText(readField(Object.getPrototypeOf(object), 'constructor'), 'name');

  /** Formats a value on one line, as a browser's console does. Calls no getter. */
  function inspect(value, parents = []) {
    if (typeof value === 'string')
      return `'${stringify(value.slice(0, MAX_LOG_LENGTH)).slice(1, -1).replaceAll('\\"', '"')}'`;
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value === 'function') return `[Function ${readText(value, 'name') || '(anonymous)'}]`;
    if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
    if (value instanceof Error)
      return `${readText(value, 'name') ?? getTypeName(value)}: ${readText(value, 'message') ?? '[Getter]'}`;
    if (value instanceof RegExp) return String(value);
    if (value instanceof NativeDate) return value.toJSON() ?? 'Invalid Date';
    // Reading its `constructor` would mark it as handled.
    if (value instanceof NativePromise) return 'Promise {…}';
    if (parents.includes(value)) return '[Circular]';
    if (parents.length >= MAX_DEPTH) return Array.isArray(value) ? '[…]' : '{…}';

    const inspectChild = (child) => inspect(child, [...parents, value]);
    function join(items, format) {
      let text = '';
      let count = 0;
      for (const item of items) {
        if (count++ > 0) text += ', ';
        if (count > MAX_ITEMS || text.length > MAX_LOG_LENGTH) return `${text}…`;
        text += format(item);
      }
      return text;
    }
    const inBraces = (text) => (text ? `{ ${text} }` : '{}');
    if (Array.isArray(value) || ArrayBuffer.isView(value))
      return `[${join(Array.prototype.values.call(value), inspectChild)}]`;
    if (value instanceof Set) return `Set(${value.size}) ${inBraces(join(value, inspectChild))}`;
    if (value instanceof Map)
      return `Map(${value.size}) ${inBraces(join(value, (entry) => entry.map(inspectChild).join(' => ')))}`;
    const fields = join(Object.keys(value), (key) => {
      const field = Object.getOwnPropertyDescriptor(value, key);
      return `${/^[\w$]+$/.test(key) ? key : inspect(key)}: ${field.get ? '[Getter]' : inspectChild(field.value)}`;
    });
    const type = getTypeName(value);
    return `${type && type !== 'Object' ? `${type} ` : ''}${inBraces(fields)}`;
  }

  return { findGetter, readField, readText, inspect };
};
