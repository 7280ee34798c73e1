import { base64urlnopad } from '@scure/base';
import fc from 'fast-check';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { formatDigest, hashString } from '#/engine/sim/trace/digest';
import { EXAMPLES, STARTER } from './examples';
import { cleanName, decodeSystem, encodeSystem, parseSystem, SystemError } from './parse-system';
import {
  createCall,
  createPart,
  MAX_CALLS,
  MAX_KINDS,
  MAX_NAME_LENGTH,
  MAX_PARTS,
  RANGES,
  type System,
} from './system';

const [app, database] = STARTER.parts;
const [call] = STARTER.calls;
const [kind] = STARTER.kinds;
const withApp = (change: object) => ({ ...STARTER, parts: [{ ...app, ...change }, database] });
const withCall = (change: object) => ({ ...STARTER, calls: [{ ...call, ...change }] });
const withKind = (change: object) => ({ ...STARTER, kinds: [{ ...kind, ...change }] });
const withUsers = (change: object) => ({ ...STARTER, users: { ...STARTER.users, ...change } });

/** Gives any bytes a right checksum, as an attacker would. */
function sign(bytes: Uint8Array): string {
  const packed = base64urlnopad.encode(bytes);
  return `1.${formatDigest(hashString(0, packed))}.${packed}`;
}
const pack = (json: string) => deflateSync(strToU8(json));

/** Fails on any other error. */
function tryDecode(text: string): System | null {
  try {
    return decodeSystem(text);
  } catch (error) {
    if (error instanceof SystemError) return null;
    throw error;
  }
}

describe('a link', () => {
  const link = encodeSystem(EXAMPLES.shop);

  it.each([...Object.values(EXAMPLES), STARTER])('restores $name', (system) => {
    expect(decodeSystem(encodeSystem(system))).toEqual(system);
  });

  it('opens with the punctuation of a sentence after it', () => {
    expect(decodeSystem(`${link}).`)).toEqual(EXAMPLES.shop);
  });

  it('is rejected wherever it is cut', () => {
    for (let length = 0; length < link.length; length++)
      expect(() => decodeSystem(link.slice(0, length))).toThrow(/cut short or damaged/);
  });

  it('is rejected if any character is altered', () => {
    for (let i = 0; i < link.length; i++)
      expect(tryDecode(link.slice(0, i) + (link[i] === 'a' ? 'b' : 'a') + link.slice(i + 1))).toBeNull();
  });

  it('asks for a reload if its format is later', () => {
    expect(() => decodeSystem(`2${link.slice(1)}`)).toThrow(/newer version.*Reload/);
  });

  it('is not inflated beyond the size of a system', () => {
    const pad = (length: number) => sign(pack(' '.repeat(length) + JSON.stringify(STARTER)));
    expect(decodeSystem(pad(1000))).toEqual(STARTER);
    const bomb = pad(2_000_000);
    expect(bomb.length).toBeLessThan(4000);
    expect(() => decodeSystem(bomb)).toThrow(/damaged/);
  });

  it('holds the largest system, even if its texts don’t compress', () => {
    const createTexts = (min: number, max: number, length: number) => {
      const unit = fc.noBias(fc.integer({ min, max })).map((code) => String.fromCharCode(code));
      const texts = fc.sample(fc.string({ unit, minLength: length, maxLength: length }), {
        seed: 1,
        numRuns: 100,
      });
      return () => texts.pop() as string;
    };
    const createId = createTexts(0x61, 0x7a, 32);
    const createName = createTexts(0x4e00, 0x9fff, MAX_NAME_LENGTH);
    const getLarge = (field: keyof typeof RANGES, index: number) => RANGES[field][1] - index;
    const parts = Array.from({ length: MAX_PARTS }, (_, i) =>
      createPart(createId(), createName(), {
        workers: getLarge('workers', i),
        workMs: getLarge('workMs', i),
        queueLimit: getLarge('queueLimit', i),
        failoverMs: getLarge('failoverMs', i),
        ttlMs: getLarge('ttlMs', i),
      }),
    );
    const kinds = parts
      .slice(0, MAX_KINDS)
      .map(({ id }) => ({ id: createId(), name: createName(), perSecond: 100_000 / 3, entry: id }));
    const calls = parts
      .flatMap((from, i) => parts.slice(i + 1).map((to) => [from.id, to.id] as const))
      .slice(0, MAX_CALLS)
      .map(([from, to], i) =>
        createCall(from, to, {
          id: createId(),
          skips: kinds.map(({ id }) => id),
          timeoutMs: getLarge('timeoutMs', i),
          bulkhead: getLarge('bulkhead', i),
        }),
      );
    const largest = { ...STARTER, name: createName(), parts, kinds, calls };
    expect(calls).toHaveLength(MAX_CALLS);
    expect(decodeSystem(encodeSystem(largest))).toEqual(largest);
  });
});

describe('a system', () => {
  const service = createPart('p2', 'Orders');
  it.each([
    [
      'a cycle',
      { ...STARTER, parts: [app, service], calls: [call, createCall('p2', 'p1')] },
      /App to Orders is part of a cycle/,
    ],
    ['a call to itself', withCall({ to: 'p1' }), /cycle/],
    ['a call to nothing', withCall({ to: 'p9' }), /doesn’t exist/],
    ['a database that calls', withCall({ from: 'p2', to: 'p1' }), /can’t call App/],
    ['users who call a database', withKind({ entry: 'p2' }), /don’t start at a service/],
    ['a repeated id', withApp({ id: 'p2' }), /used twice/],
    ['the users’ id', withApp({ id: 'users' }), /reserved/],
    ['an id that every object has', withCall({ id: 'constructor' }), /reserved/],
    ['the id __proto__', withKind({ id: '__proto__' }), /short id/],
    [
      'too many parts',
      { ...STARTER, parts: Array(MAX_PARTS + 1).fill(app) },
      /parts must be a list of 1 to 8/,
    ],
    ['no requests', { ...STARTER, kinds: [] }, /kinds must be a list/],
    ['a long name', withApp({ name: 'x'.repeat(MAX_NAME_LENGTH + 1) }), /must be a name/],
    ['a name of control characters', withApp({ name: '\u202e\n' }), /must be a name/],
    ['a part of a worker', withApp({ workers: 1.5 }), /whole number/],
    ['no content', null, /must be an object/],
  ])('is rejected with %s', (_, value, message) => {
    expect(() => parseSystem(value)).toThrow(SystemError);
    expect(() => parseSystem(value)).toThrow(message);
  });

  it.each([
    ...(['workers', 'workMs', 'queueLimit', 'replicas', 'failoverMs', 'hitPercent', 'ttlMs'] as const).map(
      (field) => [field, withApp] as const,
    ),
    ...(['timeoutMs', 'retries', 'bulkhead'] as const).map((field) => [field, withCall] as const),
    ...(['slowMs', 'patienceMs', 'retries'] as const).map((field) => [field, withUsers] as const),
    ['perSecond', withKind] as const,
  ])('has its %s in range', (field, create) => {
    const [min, max] = RANGES[field];
    for (const value of [min, max]) expect(() => parseSystem(create({ [field]: value }))).not.toThrow();
    for (const value of [min - 1, max + 1, 1e308, Infinity, Number.NaN, String(min), null])
      expect(() => parseSystem(create({ [field]: value }))).toThrow(
        new RegExp(`${field} must be a .*number from`),
      );
  });

  it('keeps markup in a name as text, and loses what could reorder or break a line', () => {
    const parseName = (name: string) => parseSystem(withApp({ name })).parts[0]?.name;
    expect(parseName('<img src=x onerror=alert(1)>')).toBe('<img src=x onerror=alert(1)>');
    expect(parseName('\u202ea\u2066b\nc\u2028d\u001be')).toBe('a b c d e');
    expect(parseName('תשלומים')).toBe('תשלומים');
  });

  it('cuts a long name between characters, and leaves no space at its end', () => {
    const start = 'x'.repeat(MAX_NAME_LENGTH - 1);
    expect([cleanName(`${start} y`), cleanName(`${start}🛒`)]).toEqual([start, start]);
    expect(cleanName('Shop 🛒')).toBe('Shop 🛒');
  });
});

describe('random corruption gives a valid system or a SystemError', () => {
  const json = JSON.stringify(EXAMPLES.news);
  const expectHandled = (text: string) => {
    const system = tryDecode(text);
    if (system) expect(decodeSystem(encodeSystem(system))).toEqual(system);
  };

  it('in the deflated bytes', () => {
    const bytes = pack(json);
    fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.nat(255), (index, byte) =>
        expectHandled(sign(bytes.with(index, byte))),
      ),
    );
  });

  it('in any value', () => {
    const values = [...json.matchAll(/(?<=":)(?:"[^"]*"|[\w.]+|\[[^[\]{]*\])/g)];
    const replacement = fc.oneof(fc.json(), fc.constantFrom(...values.map(([text]) => text)));
    fc.assert(
      fc.property(fc.constantFrom(...values), replacement, ({ 0: text, index }, other) =>
        expectHandled(sign(pack(json.slice(0, index) + other + json.slice(index + text.length)))),
      ),
      { numRuns: 300 },
    );
  });
});
