import { afterEach, expect, it, vi } from 'vitest';
import { read as broken } from './broken';
import { coalesce } from './coalesce';
import { read as leased } from './lease';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Installs a cache in memory, and a database whose queries return when the test says so. */
function createShop() {
  const entries = new Map<string, string>();
  const ttls: number[] = [];
  const queries: ((value: string) => void)[] = [];
  vi.stubGlobal('query', () => new Promise((resolve) => queries.push(resolve)));
  vi.stubGlobal('redis', {
    get: async (key: string) => entries.get(key) ?? null,
    async set(key: string, value: string, ...options: unknown[]) {
      if (options.includes('NX') && entries.has(key)) return null;
      entries.set(key, value);
      return 'OK';
    },
    // Stands in for the Lua script, which only the experiment runs.
    async eval(...[, , key, lease, value, ttl]: [string, number, string, string, string, number]) {
      ttls.push(ttl);
      if (entries.get(key) !== lease) return;
      if (value) entries.set(key, value);
      else entries.delete(key);
    },
  });
  const waitForQueries = (count: number) => expect.poll(() => queries).toHaveLength(count);
  return { entries, ttls, queries, waitForQueries };
}

it.each([
  ['broken', '10', broken],
  ['leased', '12', leased],
])('after a write during a slow read, the %s version serves %s', async (_, expected, read) => {
  const { entries, queries, waitForQueries } = createShop();
  const slow = read('lamp');
  await waitForQueries(1);
  entries.delete('lamp');
  const fast = read('lamp');
  await waitForQueries(2);
  queries[1]?.('12');
  await fast;
  queries[0]?.('10');
  await slow;
  expect(await read('lamp')).toBe(expected);
});

it('never returns a placeholder, and lets only its owner set', async () => {
  const { entries, queries, waitForQueries } = createShop();
  entries.set('lamp', '!other');
  const reading = leased('lamp');
  await waitForQueries(1);
  queries[0]?.('10');
  expect([await reading, entries.get('lamp')]).toEqual(['10', '!other']);
});

it.each([
  [200, broken],
  [1, coalesce(leased)],
])('200 concurrent misses cause %i queries', async (count, read) => {
  const { queries, waitForQueries } = createShop();
  const reads = Array.from({ length: 200 }, () => read('lamp'));
  await waitForQueries(count);
  for (const answer of queries) answer('10');
  expect(await Promise.all(reads)).toEqual(Array(200).fill('10'));
});

it('shares neither a finished failure nor another key’s call', async () => {
  const load = vi.fn(async (key: string) => key).mockRejectedValueOnce(new Error('Down'));
  const read = coalesce(load);
  await expect(read('lamp')).rejects.toThrow('Down');
  expect(await Promise.all([read('lamp'), read('desk')])).toEqual(['lamp', 'desk']);
});

it('frees its lease if the query fails', async () => {
  const { entries } = createShop();
  vi.stubGlobal('query', () => Promise.reject(new Error('Down')));
  await expect(leased('lamp')).rejects.toThrow('Down');
  expect(entries.size).toBe(0);
});

it('gives entries that are filled together different TTLs, in whole seconds', async () => {
  const { ttls } = createShop();
  vi.stubGlobal('query', async () => '10');
  vi.spyOn(Math, 'random').mockReturnValueOnce(0.01).mockReturnValueOnce(0.99);
  await Promise.all([leased('lamp'), leased('desk')]);
  expect(ttls).toEqual([299, 241]);
});
