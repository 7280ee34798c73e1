import {
  randomBytes,
  subtle,
  type webcrypto,
} from 'node:crypto';

type Key = webcrypto.CryptoKey;
// ---cut---
// A copy still passes, so put a message ID
// into the data, and reject repeats.
export async function encrypt(
  key: Key,
  data: Buffer,
) {
  const iv = randomBytes(12); // never reuse it
  const aes = { name: 'AES-GCM', iv };
  const body = subtle.encrypt(aes, key, data);
  // subtle.decrypt rejects a changed body.
  return { iv, body: await body };
}
