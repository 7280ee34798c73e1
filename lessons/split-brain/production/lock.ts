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

export async function tryLock(
  etcd: Etcd3,
  key: string,
) {
  const lease = etcd.lease(5); // renews itself
  let token: string | undefined;
  try {
    const id = await lease.grant();
    const reply = await etcd
      .if(key, 'Create', '==', 0) // no such key
      .then(etcd.put(key).value('').lease(id))
      .commit();
    if (!reply.succeeded) return null;
    token = reply.header.revision;
    return { lease, token };
  } finally {
    if (!token) await lease.revoke();
  }
}
