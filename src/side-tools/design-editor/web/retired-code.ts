/** Reads the designs that 1.x let you write in JavaScript, so that you can download them. Nothing runs them. */

import { inflateSync, strFromU8 } from 'fflate';
import { fromBase64 } from '#/engine/share-links/base64';
import { getExerciseProgress, type Progress } from '#/web/progress';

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

/** Returns all saved drafts as one text, newest first. It is empty if there are none. */
export const formatCodeDrafts = (progress: Progress): string =>
  getExerciseProgress(progress, 'design')
    .drafts.map(({ source }, i, { length }) => `// Draft ${i + 1} of ${length}\n\n${source}\n`)
    .reverse()
    .join('\n');
