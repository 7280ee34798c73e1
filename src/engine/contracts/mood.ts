import type { RequestRecord } from '#/engine/sim';
import type { Mood } from './scene';

/**
 * Returns the mood of a person, which follows only from what they were told, whatever harm the run has done.
 * Someone who has heard nothing is waiting, also after a timeout. A clear refusal leaves a person calm, or a system
 * that rightly says no would look broken. So does a read, because its reader can't tell whether it is fresh.
 * @param request The person's latest request or operation, if they have made one.
 */
export function getMood(request: Pick<RequestRecord, 'f' | 'outcome' | 'observation'> | undefined): Mood {
  switch (request?.outcome) {
    case undefined:
    case 'failed':
      return 'calm';
    case 'open':
      return 'waiting';
    case 'unknown':
      return request.observation?.as === 'error' ? 'annoyed' : 'waiting';
    case 'ok':
      return request.f === 'read' ? 'calm' : 'pleased';
  }
}

/**
 * Returns the moods of a few people who stand for a crowd, in proportion to how many of it are in each mood.
 * @param counts In the order of the result. If all are 0, the people are calm.
 */
export function getCrowdMoods(size: number, counts: Readonly<Partial<Record<Mood, number>>>): Mood[] {
  const entries = Object.entries(counts) as [Mood, number][];
  const total = entries.reduce((sum, [, count]) => sum + count, 0);
  return Array.from({ length: size }, (_, i) => {
    let rank = ((i + 0.5) / size) * total;
    for (const [mood, count] of entries) {
      if (rank < count) return mood;
      rank -= count;
    }
    return 'calm';
  });
}
