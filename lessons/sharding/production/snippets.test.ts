import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';
import * as oneKey from './one-key';
import { add, readAll } from './split-key';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const keys = Array.from({ length: 1000 }, (_, i) => String(i));
const four = ['a', 'b', 'c', 'd'];

it('modulo moves 800 of 1,000 keys when a fifth server is added', () => {
  vi.stubGlobal('hash', Number);
  const moved = keys.filter((key) => broken.findServer(key, four) !== broken.findServer(key, [...four, 'e']));
  expect(moved).toHaveLength(800);
});

it('slots move only the keys that the fifth server takes', () => {
  vi.stubGlobal('hash', Number);
  const before = Array.from({ length: 256 }, () => four).flat();
  const after = before.map((server, slot) => (slot % 5 === 0 ? 'e' : server));
  const moved = keys.filter((key) => fixed.findServer(key, before) !== fixed.findServer(key, after));
  expect(moved.map((key) => fixed.findServer(key, after))).toEqual(Array(200).fill('e'));
});

it('without a split, one key gets all 1,000 writes', async () => {
  const written: string[] = [];
  vi.stubGlobal('db', {
    append: async (key: string) => written.push(key),
    list: async (key: string) => written.filter((other) => other === key),
  });
  for (const key of keys) await oneKey.add('61', key);
  expect(await oneKey.readAll('61')).toHaveLength(1000);
});

it('a split key spreads its writes, and a read finds them and the older rows', async () => {
  const rows = new Map([['61', ['old']]]);
  const list = async (key: string) => rows.get(key) ?? [];
  const append = async (key: string, text: string) => rows.set(key, [...(await list(key)), text]);
  vi.stubGlobal('db', { list, append });
  const random = vi.spyOn(Math, 'random');
  for (const key of keys) {
    random.mockReturnValueOnce((Number(key) + 0.5) / keys.length);
    await add('61', key);
  }
  expect(Math.max(...[...rows.values()].map(({ length }) => length))).toBe(50);
  expect(await readAll('61')).toEqual(['old', ...keys]);
});

it('slots have a server for a negative hash', () => {
  vi.stubGlobal('hash', Number);
  expect(fixed.findServer('-7', Array(1024).fill('a'))).toBe('a');
});

it('a read of a split key fails if one part does, and returns no partial list', async () => {
  vi.stubGlobal('db', {
    list: async (key: string) => (key === '61#7' ? Promise.reject(new Error('Down')) : [key]),
  });
  await expect(readAll('61')).rejects.toThrow('Down');
});
