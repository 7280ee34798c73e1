/**
 * Encodes a draft as a URL hash (`#h=v1.…`) with the browser's deflate streams. Decoding limits both the
 * compressed and the decompressed size.
 */

import { fromBase64, toBase64 } from '#/engine/share-links/base64';
import type { Draft } from '../editor/draft';
import { parseDraftStrict, serializeDraft } from '../editor/draft-serialization';

/** Some servers and apps truncate longer URLs. */
export const MAX_LINK_LENGTH = 8_000;
const MAX_DECOMPRESSED_BYTES = 256 << 10;
const HASH_PREFIX = '#h=';
const VERSION = 'v1';

/** Pipes bytes through a stream. Returns null if the output exceeds `maxBytes`. */
async function pipeBytes(
  bytes: Uint8Array,
  stream: GenericTransformStream,
  maxBytes: number,
): Promise<Uint8Array | null> {
  const source = new Blob([bytes as BlobPart])
    .stream()
    .pipeThrough(stream as ReadableWritablePair<Uint8Array>);
  const reader = source.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    length += chunk.value.length;
    if (length > maxBytes) {
      await reader.cancel();
      return null;
    }
    chunks.push(chunk.value);
  }
  const output = new Uint8Array(length);
  let offset = 0;
  for (const bytesChunk of chunks) {
    output.set(bytesChunk, offset);
    offset += bytesChunk.length;
  }
  return output;
}

/** Returns the URL hash, or null if it would be too long or the browser has no CompressionStream. */
export async function encodeDraftLink(draft: Draft): Promise<string | null> {
  if (typeof CompressionStream === 'undefined') return null;
  const bytes = new TextEncoder().encode(serializeDraft(draft));
  const compressed = await pipeBytes(bytes, new CompressionStream('deflate-raw'), MAX_LINK_LENGTH);
  const text = compressed && `${HASH_PREFIX}${VERSION}.${toBase64(compressed)}`;
  return text && text.length <= MAX_LINK_LENGTH ? text : null;
}

export const isDraftLink = (hash: string): boolean => hash.startsWith(HASH_PREFIX);

/** Decodes a link or its hash. Never throws. */
export async function decodeDraftLink(
  hash: string,
): Promise<{ readonly draft: Draft } | { readonly error: string }> {
  const body = hash.slice(hash.indexOf(HASH_PREFIX) + HASH_PREFIX.length).trim();
  const damagedLinkError = { error: 'This link is damaged: part of it is missing or was changed.' };
  if (body.length > MAX_LINK_LENGTH) return damagedLinkError;
  const match = /^v(\d{1,6})\.([A-Za-z0-9_-]+)$/.exec(body);
  if (!match) return damagedLinkError;
  if (match[1] !== '1') {
    return {
      error: 'This link was made by a newer version of Faultline. Reload the page to get that version.',
    };
  }
  const compressed = fromBase64(match[2] ?? '');
  if (!compressed || typeof DecompressionStream === 'undefined') return damagedLinkError;
  try {
    const bytes = await pipeBytes(compressed, new DecompressionStream('deflate-raw'), MAX_DECOMPRESSED_BYTES);
    if (bytes === null) return { error: 'This link unpacks to far more than a drawing holds.' };
    const draft = parseDraftStrict(new TextDecoder().decode(bytes));
    return draft ? { draft } : { error: 'This link holds something that is not a history.' };
  } catch {
    return damagedLinkError;
  }
}
