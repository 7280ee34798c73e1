/** Reads the retired design editor's links and saved work. The text is untrusted, so all sizes are bounded. */

import { inflateSync, strFromU8 } from 'fflate';
import { parseDesign } from '#/engine/designs/parse-design';
import { type Design, DesignError } from '#/engine/designs/schema';
import { fromBase64 } from '#/engine/share-links/base64';
import { formatDigest, hashString } from '#/engine/sim/trace/digest';

const MAX_DESIGN_NAME_LENGTH = 80;
/** Less than the progress accepts. Ordinary designs take about 1,000. */
const MAX_ENCODED_LENGTH = 40_000;
/** More than the longest design that `parseDesign` accepts. */
const MAX_DESIGN_BYTES = 1_000_000;

export interface NamedDesign {
  readonly name: string;
  /** It has the form of a design file, but may not compile. */
  readonly design: Design;
}

const cleanDesignName = (name: string): string =>
  name
    .slice(0, MAX_DESIGN_NAME_LENGTH)
    .replace(/[\p{Cc}\p{Bidi_Control}]/gu, ' ')
    .trim() || 'Untitled';

export const DAMAGED_LINK = 'The link is cut short or damaged. Ask for it again.';

/** Deflate has no checksum, so a changed character often still decodes, to another design. */
export const getChecksum = (packed: string): string => formatDigest(hashString(0, packed));

function unpack(packed: string): NamedDesign {
  const bytes = fromBase64(packed);
  const content = bytes?.length
    ? strFromU8(inflateSync(bytes, { out: new Uint8Array(MAX_DESIGN_BYTES) }))
    : '';
  const end = content.indexOf('\n');
  if (end < 0) throw new DesignError(DAMAGED_LINK);
  return { name: cleanDesignName(content.slice(0, end)), design: parseDesign(content.slice(end + 1)) };
}

/**
 * @param text A checksum, a dot, and base64url of the deflated text: a line with the name, followed by the file. The
 * texts of 1.2.0 have no checksum.
 * @throws {DesignError} If the text is damaged, too long, or not a design.
 */
export function decodeDesign(text: string): NamedDesign {
  if (text.length > MAX_ENCODED_LENGTH)
    throw new DesignError('The link is longer than any that Faultline makes. Ask for it again.');
  // A link in a sentence often takes the closing punctuation with it.
  const [, checksum, packed = ''] = /^(?:(\w+)\.)?([\w-]+)[).,;:!?'\]]{0,3}$/.exec(text) ?? [];
  if (checksum && checksum !== getChecksum(packed)) throw new DesignError(DAMAGED_LINK);
  try {
    return unpack(packed);
  } catch (error) {
    // Only of an intact link is the parser's complaint true, such as that it needs a newer release.
    throw checksum && error instanceof DesignError ? error : new DesignError(DAMAGED_LINK);
  }
}
