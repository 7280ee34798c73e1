/** The part of the runtime that reports a design's `CodeFact`s: its timers, deadlines, countdowns, handlers and sites. */

/** Per input. */
export const MAX_FACTS = 100;

/**
 * Runs inside QuickJS, when a design's node boots. `compile` sends the code's arithmetic through `hooks.operate`.
 * `take` returns the new facts as JSON after a comma, or nothing if there are none.
 */
export const FACT_RECORDER = `(hooks, findLine) => {
  const { stringify } = JSON;
  const MAX_FACTS = ${MAX_FACTS};
  const MAX_REMEMBERED = 500;
  const reportedFacts = new Set();
  let facts = [];

  /** Reports a fact once per process, because finding its line is slow. */
  function reportFact(type, value) {
    const key = type + ' ' + value;
    if (reportedFacts.has(key) || facts.length >= MAX_FACTS) return;
    if (reportedFacts.size >= MAX_REMEMBERED) reportedFacts.clear();
    reportedFacts.add(key);
    facts.push([type, value, findLine(new Error())]);
  }

  // Deadlines. A number carries no mark of where it came from, so a time is recognized by its value.

  /** From 2001 on, in milliseconds. Anything smaller is a duration. */
  const MIN_WALL_MS = 1e12;
  /** Recent readings of the monotonic clock. */
  const readings = new Set();
  /** The earliest and the latest time that the code has converted to seconds. */
  let [firstSeconds, lastSeconds] = [Infinity, 0];
  let lastMonotonicMs = Number.NaN;
  /** The latest difference of two times in this input, and the milliseconds in its unit. */
  let elapsed = null;

  function rememberReading(ms) {
    if (readings.size >= MAX_REMEMBERED) readings.delete(readings.values().next().value);
    readings.add(ms);
    return ms;
  }

  /** Returns the milliseconds in the unit of a time, or 0 if the number is no time. */
  function getTimeUnit(value) {
    if (value >= MIN_WALL_MS) return value < 10 * MIN_WALL_MS ? 1 : 0;
    if (readings.has(value) || Math.abs(value - lastMonotonicMs) < 1) return 1;
    return value >= firstSeconds - 1 && value <= lastSeconds + 1 ? 1000 : 0;
  }

  function reportDeadline(duration, unitMs) {
    const ms = Math.abs(duration) * unitMs;
    if (ms >= 1 && ms < MIN_WALL_MS && !readings.has(duration)) reportFact('deadline', Math.round(ms) * 1000);
  }

  /** Finds the duration in now + ttl, now - start > ttl and now / window. */
  function watchOperation(left, operator, right, result) {
    const a = left instanceof Date ? left.getTime() : left;
    const b = right instanceof Date ? right.getTime() : right;
    if (typeof a !== 'number' || typeof b !== 'number') return result;
    if (typeof result === 'boolean') {
      if (a === elapsed?.value) reportDeadline(b, elapsed.unitMs);
      else if (b === elapsed?.value) reportDeadline(a, elapsed.unitMs);
      return result;
    }
    const [unitA, unitB] = [getTimeUnit(a), getTimeUnit(b)];
    const unitMs = unitA || unitB;
    if (operator === '/' && a === elapsed?.value) elapsed = { value: result, unitMs: elapsed.unitMs * b };
    else if (operator === '/' || operator === '%') {
      if (unitA && b * unitA !== 1000) reportDeadline(b, unitA);
      else if (unitA && a >= MIN_WALL_MS && operator === '/')
        [firstSeconds, lastSeconds] = [Math.min(firstSeconds, result), Math.max(lastSeconds, result)];
    } else if (unitMs) {
      const other = unitA ? b : a;
      // What is subtracted may be a reading of another process, which is rarely whole.
      const isDuration = !(unitA && unitB) && (operator === '+' || (unitA && Number.isInteger(other)));
      if (isDuration) reportDeadline(other, unitMs);
      if (operator === '-') elapsed = { value: result, unitMs };
      else if (isDuration && unitMs === 1 && result < MIN_WALL_MS) rememberReading(result);
    }
    return result;
  }

  const OPERATORS = {
    '+': (a, b) => a + b,
    '-': (a, b) => a - b,
    '/': (a, b) => a / b,
    '%': (a, b) => a % b,
    '<': (a, b) => a < b,
    '>': (a, b) => a > b,
    '<=': (a, b) => a <= b,
    '>=': (a, b) => a >= b,
    '===': (a, b) => a === b,
    '!==': (a, b) => a !== b,
    '==': (a, b) => a == b,
    '!=': (a, b) => a != b,
  };

  // Countdowns. A comparison whose sides come closer than ever, input after input, will change its result.

  const MIN_COUNTDOWN_ROUNDS = 2;
  const countdowns = new Map();
  let inputCount = 0;

  function watchGap(gap, position, line) {
    const last = countdowns.get(position);
    if (!last) return void countdowns.set(position, { gap, rounds: 0, input: inputCount });
    if (last.input !== inputCount) last.rounds = gap < last.gap ? last.rounds + 1 : 0;
    if (gap < last.gap) {
      const left = Math.min(1e9, Math.ceil(gap / (last.gap - gap)));
      if (last.input !== inputCount && last.rounds >= MIN_COUNTDOWN_ROUNDS && facts.length < MAX_FACTS)
        facts.push(['countdown', left, line]);
      last.gap = gap;
    }
    last.input = inputCount;
  }

  hooks.countDown = (value, position, line) => {
    if (typeof value === 'number' && value >= 0) watchGap(value, position, line);
    return value;
  };

  function* countItems(items, position, line) {
    for (let i = 0; i < items.length; i++) {
      watchGap(items.length - i, position, line);
      yield items[i];
    }
  }
  hooks.countItems = (items, position, line) => (Array.isArray(items) ? countItems(items, position, line) : items);

  const isQuantity = (value) => typeof value === 'number' || value instanceof Date;

  hooks.operate = (a, operator, b, position, line) => {
    const result = OPERATORS[operator](a, b);
    if (!isQuantity(a) || !isQuantity(b)) return result;
    const gap = Math.abs(operator === '%' ? b - result : a - b);
    if (position && gap < Infinity) watchGap(gap, position, line);
    return operator[0] === '=' || operator[0] === '!' ? result : watchOperation(a, operator, b, result);
  };

  const outcomes = new Set();
  hooks.reach = (ifTrue, ifFalse, value) => {
    const id = value ? ifTrue : ifFalse;
    if (!outcomes.has(id) && facts.length < MAX_FACTS) {
      outcomes.add(id);
      facts.push(['outcome', id, null]);
    }
    return value;
  };
  hooks.reachMethod = (ifTrue, ifFalse, object, key) => hooks.reach(ifTrue, ifFalse, object?.[key])?.bind(object);
  hooks.reachJob = (ifCalled, ifCreated, job) => {
    if (typeof job !== 'function') return job;
    hooks.reach(ifCalled, ifCreated, false);
    return new Proxy(job, { apply: (...call) => (hooks.reach(ifCalled, ifCreated, true), Reflect.apply(...call)) });
  };

  const readMonotonic = performance.now;
  performance.now = () => (lastMonotonicMs = rememberReading(readMonotonic()));

  for (const unit of ['Seconds', 'Minutes', 'Hours', 'Date', 'Month', 'FullYear']) {
    const set = Date.prototype['setUTC' + unit];
    Date.prototype['set' + unit] = Date.prototype['setUTC' + unit] = function (...args) {
      const before = this.getTime();
      const after = set.apply(this, args);
      reportDeadline(after - before, 1);
      return after;
    };
  }

  function take() {
    const text = facts.length > 0 ? ',' + stringify(facts) : '';
    facts = [];
    elapsed = null;
    inputCount++;
    return text;
  }
  return { report: reportFact, take };
}`;
