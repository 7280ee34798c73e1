/**
 * Encodes runs as URL fragments (`#s=v2.…`) and decodes them. Input is untrusted, so its length, inflated
 * size, nesting depth and fields are all bounded.
 */

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { isNestedTooDeep } from '#/engine/text-input/is-nested-too-deep';
import { fromBase64, toBase64 } from './base64';
import { LINK_VERSION } from './constants';
import { type RunPayload, runPayload, type UncheckedRun, uncheckedRun } from './payload';

/** Longer URLs tend to get truncated in transit. */
const MAX_LINK_LENGTH = 8_000;
const MAX_INFLATED_BYTES = 64 << 10;

export type LinkErrorCode =
  | 'not a link'
  | 'damaged'
  | 'too new'
  | 'not a run'
  | 'unknown scenario'
  | 'scenario changed'
  | 'does not replay';

export interface LinkError {
  readonly ok: false;
  readonly code: LinkErrorCode;
  /** A message for the user. */
  readonly reason: string;
}

type DecodeResult =
  | { readonly ok: true; readonly payload: RunPayload }
  | (LinkError & {
      /** Set if the link names a scenario, but has a format that this release can't replay. */
      readonly payload?: UncheckedRun | undefined;
    });

export const createLinkError = (code: LinkErrorCode, reason: string): LinkError => ({
  ok: false,
  code,
  reason,
});

/** Returns the URL fragment, including `#`, or null if the run is too long for a link. */
export function encodeLink(payload: RunPayload): string | null {
  const packed = deflateSync(strToU8(JSON.stringify(payload)), { level: 9 });
  const text = `#s=v${LINK_VERSION}.${toBase64(packed)}`;
  return text.length <= MAX_LINK_LENGTH ? text : null;
}

/** Decodes a fragment, or a URL that ends in one. Never throws. */
export function decodeLink(text: string): DecodeResult {
  const start = text.indexOf('#s=');
  if (start < 0)
    return createLinkError('not a link', 'This is not a link to a run: it has no part that begins with #s=.');
  const body = text.slice(start + 3).trim();
  if (body.length > MAX_LINK_LENGTH) {
    return createLinkError(
      'damaged',
      `This link is longer than any Faultline makes (${MAX_LINK_LENGTH} characters).`,
    );
  }
  // A link in a sentence often takes the closing punctuation with it.
  const match = /^v(\d{1,6})\.([A-Za-z0-9_-]+)(?:[).,;:!?'\]]|%[0-9A-F]{2})*$/.exec(body);
  if (!match) return createLinkError('damaged', 'This link is damaged: part of it is missing or invalid.');
  const version = Number(match[1]);
  if (version > LINK_VERSION) {
    return createLinkError(
      'too new',
      'This link was made by a newer version of Faultline. Reload the page to get that version.',
    );
  }
  try {
    return unpack(match[2] as string, version);
  } catch {
    return createLinkError(
      'damaged',
      'This link is damaged: what it holds cannot be unpacked. It may have been cut off.',
    );
  }
}

function unpack(text: string, version: number): DecodeResult {
  const packed = fromBase64(text);
  if (!packed) return createLinkError('damaged', 'This link is damaged: it ends too early.');
  // One extra byte, so that a full buffer means the limit was exceeded.
  const bytes = inflateSync(packed, { out: new Uint8Array(MAX_INFLATED_BYTES + 1) });
  if (bytes.length > MAX_INFLATED_BYTES)
    return createLinkError('damaged', 'This link unpacks to far more than a run holds.');
  const json = strFromU8(bytes);
  if (isNestedTooDeep(json))
    return createLinkError('not a run', 'This link holds something that is nested too deep.');
  const data: unknown = JSON.parse(json, (key, value: unknown) => {
    if (key === '__proto__') throw new SyntaxError('A run has no such member.');
    return typeof value === 'string' ? escapeInvisible(value) : value;
  });
  const parsed = runPayload.safeParse(data);
  const isCurrent = version === LINK_VERSION;
  if (parsed.success && isCurrent) return { ok: true, payload: parsed.data };
  const reason =
    parsed.error && isCurrent
      ? `This link holds something that is not a run: ${formatIssues(parsed.error, 2).join('; ')}.`
      : 'This link has a format that Faultline can’t read.';
  return { ...createLinkError('not a run', reason), payload: uncheckedRun.safeParse(data).data };
}
