/** The crowd of users, and their latest calls. */

import type { Mark, SceneRun, SceneTone } from '#/engine/contracts/scene';
import type { Micros, RequestRecord } from '#/engine/sim';

const FACE_COUNT = 9;
const FACE_SIZE = 14;

/** Lists the calls that ended in the last `durationUs`, other than by a crash of the users. */
export const listEndedCalls = ({ history, now }: SceneRun, durationUs: Micros): readonly RequestRecord[] =>
  history.requests.filter(
    ({ endedAt, observation }) =>
      endedAt !== null && endedAt > now - durationUs && endedAt <= now && observation?.as !== 'crash',
  );

/**
 * Draws a square of faces, of which as many are teal as the share of `calls` that was answered.
 * @returns The faces, and the tone for a text about those calls.
 */
export function drawFaces(
  run: SceneRun,
  node: string,
  calls: readonly RequestRecord[],
): { readonly faces: readonly Mark[]; readonly tone: SceneTone } {
  const unserved = calls.filter(({ outcome }) => outcome !== 'ok');
  const share = calls.length > 0 ? (calls.length - unserved.length) / calls.length : 0;
  const unservedTone = calls.length > 0 ? run.mark(unserved, 'waiting' as const) : 'plain';
  const faces = Array.from(
    { length: FACE_COUNT },
    (_, i): Mark => ({
      type: 'glyph',
      node,
      at: run.at(node, ((i % 3) - 1) * FACE_SIZE, (Math.floor(i / 3) - 1) * FACE_SIZE),
      glyph: 'user',
      size: FACE_SIZE,
      tone: i < Math.round(share * FACE_COUNT) ? 'ok' : unservedTone,
    }),
  );
  return { faces, tone: share === 1 ? 'ok' : unservedTone };
}
