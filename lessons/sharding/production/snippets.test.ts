import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';
import * as oneKey from './one-key';
import { add, readAll } from './split-key';

afterEach(() => vi.unstubAllGlobals());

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

type Post = Parameters<typeof add>[1];

/** Installs a database in which each key has one row per ID. Returns the rows by key. */
function stubDatabase() {
  const rows = new Map<string, Map<string, Post>>();
  vi.stubGlobal('hash', Number);
  vi.stubGlobal('db', {
    put: async (key: string, post: Post) => rows.set(key, (rows.get(key) ?? new Map()).set(post.id, post)),
    list: async (key: string) => [...(rows.get(key)?.values() ?? [])],
  });
  return rows;
}

it.each([
  ['one key', 1000, oneKey],
  ['a split key', 50, { add, readAll }],
])('with %s, the busiest gets %i of 1,000 writes, and a read finds all', async (_, busiest, code) => {
  const rows = stubDatabase();
  for (const id of keys) await code.add('61', { id, text: 'Hi' });
  expect(Math.max(...[...rows.values()].map(({ size }) => size))).toBe(busiest);
  expect(await code.readAll('61')).toHaveLength(1000);
});

it('a split key keeps its older rows, and stores a retried write once, also for a negative hash', async () => {
  stubDatabase();
  const [old, retried] = [
    { id: '1', text: 'Old' },
    { id: '-7', text: 'New' },
  ];
  await oneKey.add('61', old);
  for (let i = 0; i < 20; i++) await add('61', retried);
  expect(await readAll('61')).toEqual([old, retried]);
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
