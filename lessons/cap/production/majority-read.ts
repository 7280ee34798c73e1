import { Etcd3 } from 'etcd3';
// ---cut---
export const connect = (hosts: string[]) =>
  new Etcd3({
    hosts,
    // Each attempt gets its own deadline.
    defaultCallOptions: ({ isStream }) =>
      isStream
        ? {}
        : { deadline: Date.now() + 2000 },
  });

export async function isBlocked(
  etcd: Etcd3,
  card: string,
) {
  if (!card) throw new Error('No card');
  // Without a majority, this throws.
  const { kvs } = await etcd.kv.range({
    key: Buffer.from(`blocked/${card}`),
  });
  return kvs.length > 0;
}
