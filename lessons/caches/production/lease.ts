import type { Redis } from 'ioredis';

declare const redis: Redis;
declare const query: (key: string) => Promise<string>;
// ---cut---
// For new Redis(url, OPTIONS): fail quickly.
export const OPTIONS = {
  enableOfflineQueue: false,
  commandTimeout: 500,
};
const miss = () => null;

// query reads the primary, with a timeout.
// A writer commits, and then deletes the key.
// Values are JSON, so none starts with '!'.
export async function read(key: string) {
  const hit = await redis.get(key).catch(miss);
  if (hit && !hit.startsWith('!')) return hit;
  const lease = `!${crypto.randomUUID()}`;
  const granted = await redis
    .set(key, lease, 'EX', 10, 'NX')
    .catch(miss);
  if (!granted) return query(key);
  let value = '';
  try {
    value = await query(key);
    return value;
  } finally {
    // Entries shouldn't all expire together.
    const jitter = Math.random() * 60;
    const ttl = Math.round(300 - jitter);
    await redis
      .eval(END, 1, key, lease, value, ttl)
      .catch(miss);
  }
}

// Stores the value, or frees a failed lease.
const END = `
local key, lease = KEYS[1], ARGV[1]
if redis.call('GET', key) ~= lease then
  return
elseif ARGV[2] == '' then
  redis.call('DEL', key)
else
  redis.call('SETEX', key, ARGV[3], ARGV[2])
end`;
