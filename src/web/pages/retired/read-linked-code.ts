/** Reads the code in a link to a retired exercise, so that it can be downloaded. Nothing runs it. */

import { inflateSync, strFromU8 } from 'fflate';
import { fromBase64 } from '#/engine/share-links/base64';

const CODE_LINK_PREFIX = '#code=v1.';
/** The limits that those links had. */
const MAX_LINK_LENGTH = 32_000;
const MAX_INFLATED_BYTES = 256 << 10;

/** Returns the code in a fragment, or null if it has none or is damaged. */
export function readLinkedCode(hash: string): string | null {
  if (!hash.startsWith(CODE_LINK_PREFIX) || hash.length > MAX_LINK_LENGTH) return null;
  const packed = fromBase64(hash.slice(CODE_LINK_PREFIX.length));
  if (!packed) return null;
  try {
    const { source } = JSON.parse(
      strFromU8(inflateSync(packed, { out: new Uint8Array(MAX_INFLATED_BYTES) })),
    );
    return typeof source === 'string' ? source : null;
  } catch {
    return null;
  }
}
