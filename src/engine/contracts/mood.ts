import type { RequestRecord } from '#/engine/sim';
import type { Mood, SceneRun } from './scene';
import type { Subject } from './spec';

/**
 * Returns the mood of a person. During a run, it follows only from what they were told: someone who has heard
 * nothing is waiting, also after a timeout. At the end, the result upsets those whom it names as harmed.
 * A clear refusal leaves a person calm, or a system that rightly says no would look broken.
 * @param request The person's latest request or operation, if they have made one.
 * @param stakes Other requests and effects that can harm this person, such as the charges on their card.
 */
export function getMood(
  { hasEnded, mark }: Pick<SceneRun, 'hasEnded' | 'mark'>,
  request: (Subject & Pick<RequestRecord, 'outcome'>) | undefined,
  stakes: readonly Subject[] = [],
): Mood {
  if (hasEnded && mark(request ? [request, ...stakes] : stakes, null)) return 'upset';
  switch (request?.outcome) {
    case undefined:
    case 'failed':
      return 'calm';
    case 'open':
    case 'unknown':
      return 'waiting';
    case 'ok':
      return 'pleased';
  }
}
