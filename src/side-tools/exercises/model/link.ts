/** Encodes a learner's code and a run as a URL fragment (`#code=v1.…`). Links are untrusted input. */

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { MAX_SOURCE_LENGTH } from '#/course/max-source-length';
import { longMicros, longStep } from '#/engine/scenario/schema/command';
import { seed, z } from '#/engine/scenario/schema/zod';
import { fromBase64, toBase64 } from '#/engine/share-links/base64';
import type { ExerciseRun } from './exercise-run';

export interface SharedCode {
  readonly source: string;
  readonly run: ExerciseRun;
}

export const LINK_PREFIX = '#code=';
const VERSION = 'v1.';
const MAX_LINK_LENGTH = 32_000;
const MAX_INFLATED_BYTES = 256 << 10;

const sharedCode = z.strictObject({
  source: z.string().check(z.maxLength(MAX_SOURCE_LENGTH)),
  run: z.strictObject({
    seed,
    calls: z
      .array(z.strictObject({ index: z.int().check(z.minimum(0)), at: longMicros }))
      .check(z.maxLength(200)),
    steps: z.array(longStep).check(z.maxLength(200)),
    endUs: longMicros.check(z.minimum(1)),
  }),
});

/** Returns the fragment, including `#`, or null if it would be too long. */
export function encodeSharedCode(shared: SharedCode): string | null {
  const link = LINK_PREFIX + VERSION + toBase64(deflateSync(strToU8(JSON.stringify(shared)), { level: 9 }));
  return link.length <= MAX_LINK_LENGTH && sharedCode.safeParse(shared).success ? link : null;
}

/** Returns the content of a fragment, or a message that says what to do. Never throws. */
export function decodeSharedCode(fragment: string): SharedCode | string {
  const body = fragment.slice(LINK_PREFIX.length);
  if (/^v\d+\./.test(body) && !body.startsWith(VERSION))
    return 'This link was made by another version of Faultline. Reload the page, or ask for a new link.';
  try {
    const packed = fragment.length <= MAX_LINK_LENGTH ? fromBase64(body.slice(VERSION.length)) : null;
    // A longer text is cut off, and then fails to parse.
    const json = packed && strFromU8(inflateSync(packed, { out: new Uint8Array(MAX_INFLATED_BYTES) }));
    return sharedCode.parse(JSON.parse(json ?? ''));
  } catch {
    return 'This link is damaged. It may have been cut off. Ask for the whole link again.';
  }
}
