/** Encodes a draft as a URL hash (`#h=v1.…`). */

import { MAX_LINK_LENGTH, packJson, unpackJson } from '#/engine/share-links/packed-json';
import type { Draft } from '../editor/draft';
import { parseDraftStrict, serializeDraft } from '../editor/draft-serialization';

const HASH_PREFIX = '#h=';
const FORMAT = { version: 1 };

/** Returns the URL hash, or null if it would be too long. */
export function encodeDraftLink(draft: Draft): string | null {
  const text = HASH_PREFIX + packJson(serializeDraft(draft), FORMAT);
  return text.length <= MAX_LINK_LENGTH ? text : null;
}

export const isDraftLink = (hash: string): boolean => hash.startsWith(HASH_PREFIX);

/** Decodes a link or its hash. Never throws. */
export function decodeDraftLink(hash: string): { readonly draft: Draft } | { readonly error: string } {
  const unpacked = unpackJson(hash.slice(hash.indexOf(HASH_PREFIX) + HASH_PREFIX.length).trim(), FORMAT);
  if ('code' in unpacked) return { error: unpacked.reason };
  const draft = parseDraftStrict(unpacked.json);
  return draft ? { draft } : { error: 'This link holds something that is not a history. Ask for it again.' };
}
