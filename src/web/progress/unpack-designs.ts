/** Converts the designs that releases up to 5.0.0 saved in packed form to plain JSON, which anyone can read in an export. */

import { MAX_SOURCE_LENGTH } from '#/course/max-source-length';
import { inflateText } from '#/engine/share-links/packed-json';
import type { StoredDesigns } from './stored-designs';

/** In characters of JSON. It is room for hundreds of designs, and bounds what a hostile file can unpack to. */
const MAX_TOTAL_LENGTH = 1_000_000;

/**
 * @param packed Any checksum and a dot, and then base64url of a deflated text: a line with the name, and then JSON.
 * @returns `{ name, design }` as JSON, or null if the text is damaged, or too long for the progress.
 */
function unpackDesign(packed: string): string | null {
  const text = inflateText(packed.slice(packed.indexOf('.') + 1), MAX_SOURCE_LENGTH) ?? '';
  const [name, ...lines] = text.split('\n');
  try {
    const json = JSON.stringify({ name, design: JSON.parse(lines.join('\n')) });
    return json.length <= MAX_SOURCE_LENGTH ? json : null;
  } catch {
    return null;
  }
}

/** A design that can't be unpacked stays as it is. Ids and revisions stay too, so an earlier release's copy merges with it. */
export function unpackDesigns(designs: StoredDesigns): StoredDesigns {
  let totalLength = 0;
  return designs.map((design) => {
    const { source } = design;
    if (source === null || totalLength >= MAX_TOTAL_LENGTH) return design;
    const json = source.startsWith('{') ? source : unpackDesign(source);
    totalLength += json?.length ?? MAX_SOURCE_LENGTH;
    return json === null ? design : { ...design, source: json };
  });
}
