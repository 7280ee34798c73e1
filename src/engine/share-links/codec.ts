/** Encodes runs as URL fragments (`#s=v2.…`) and decodes them. Input is untrusted, so all its fields are bounded. */

import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { LINK_VERSION } from './constants';
import { DAMAGED, MAX_LINK_LENGTH, packJson, unpackJson } from './packed-json';
import { type RunPayload, runPayload, type UncheckedRun, uncheckedRun } from './payload';

const FORMAT = { version: LINK_VERSION };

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
  const text = `#s=${packJson(JSON.stringify(payload), FORMAT)}`;
  return text.length <= MAX_LINK_LENGTH ? text : null;
}

/** Decodes a fragment, or a URL that ends in one. Never throws. */
export function decodeLink(text: string): DecodeResult {
  const start = text.indexOf('#s=');
  if (start < 0)
    return createLinkError('not a link', 'This is not a link to a run: it has no part that begins with #s=.');
  const unpacked = unpackJson(text.slice(start + 3).trim(), FORMAT);
  if ('code' in unpacked) return { ok: false, ...unpacked };
  try {
    return parseRun(unpacked.json, unpacked.version);
  } catch {
    return { ok: false, ...DAMAGED };
  }
}

function parseRun(json: string, version: number): DecodeResult {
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
