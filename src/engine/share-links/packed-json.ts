/**
 * The one encoding of JSON in links: a version, optionally a checksum, and base64url of the deflated text, joined by
 * dots. Input is untrusted, so its length, inflated size and nesting are bounded.
 */

import { base64urlnopad } from '@scure/base';
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { formatDigest, hashString } from '#/engine/sim/trace/digest';
import { isNestedTooDeep } from '#/engine/text-input/is-nested-too-deep';

/** Longer addresses tend to get truncated in transit. */
export const MAX_LINK_LENGTH = 8_000;
const MAX_INFLATED_BYTES = 256 << 10;
/** A link in a sentence often takes the closing punctuation with it. */
const PACKED =
  /^(?<prefix>v?)(?<version>\d{1,6})\.(?:(?<checksum>\w+)\.)?(?<data>[\w-]+)(?:[).,;:!?'\]]|%[0-9A-F]{2})*$/;

export interface LinkFormat {
  /** The newest that this release reads, and the one that it writes. */
  readonly version: number;
  /** Deflate has none, so a changed character often still decodes. Without one, the version starts with `v`. */
  readonly hasChecksum?: boolean;
}

export interface UnpackFailure {
  readonly code: 'damaged' | 'too new';
  /** For the user. */
  readonly reason: string;
}

export const DAMAGED: UnpackFailure = {
  code: 'damaged',
  reason: 'The link is cut short or damaged. Ask for it again.',
};
const TOO_NEW: UnpackFailure = {
  code: 'too new',
  reason: 'This link was made by a newer version of Faultline. Reload the page to get that version.',
};

const getChecksum = (data: string): string => formatDigest(hashString(0, data));

/** The result may be longer than `MAX_LINK_LENGTH`, and then can't be unpacked. */
export function packJson(json: string, { version, hasChecksum }: LinkFormat): string {
  const data = base64urlnopad.encode(deflateSync(strToU8(json), { level: 9 }));
  return hasChecksum ? `${version}.${getChecksum(data)}.${data}` : `v${version}.${data}`;
}

/** Returns null if the data is damaged, or unpacks to more than `maxBytes`. */
export function inflateText(data: string, maxBytes = MAX_INFLATED_BYTES): string | null {
  try {
    // One extra byte, so that a full buffer means that the limit was exceeded.
    const bytes = inflateSync(base64urlnopad.decode(data), { out: new Uint8Array(maxBytes + 1) });
    return bytes.length > maxBytes ? null : strFromU8(bytes);
  } catch {
    return null;
  }
}

/** Never throws. The caller parses `json`, which may be any text. */
export function unpackJson(
  text: string,
  format: LinkFormat,
): { readonly version: number; readonly json: string } | UnpackFailure {
  const fields = text.length <= MAX_LINK_LENGTH ? PACKED.exec(text)?.groups : undefined;
  if (!fields) return DAMAGED;
  const { prefix, checksum, data = '' } = fields;
  const version = Number(fields.version);
  if (version > format.version) return TOO_NEW;
  const isIntact = format.hasChecksum ? !prefix && checksum === getChecksum(data) : prefix && !checksum;
  const json = isIntact ? inflateText(data) : null;
  return json === null || isNestedTooDeep(json) ? DAMAGED : { version, json };
}
