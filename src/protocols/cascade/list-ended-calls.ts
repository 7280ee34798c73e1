import type { SceneRun } from '#/engine/contracts/scene';
import type { Micros, RequestRecord } from '#/engine/sim';

/** Lists the calls that ended in the last `durationUs`, other than by a crash of the users. */
export const listEndedCalls = ({ history, now }: SceneRun, durationUs: Micros): readonly RequestRecord[] =>
  history.requests.filter(
    ({ endedAt, observation }) =>
      endedAt !== null && endedAt > now - durationUs && endedAt <= now && observation?.as !== 'crash',
  );
