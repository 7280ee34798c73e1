/** Says how a comment or a page view ended, from its own messages and the queue that it met. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { isViral } from '../traffic';
import { TIMEOUT_US } from './roles';

export interface TrackedRequest {
  readonly invoked: EntryOf<'invoked'>;
  readonly video: number;
  readonly isPage: boolean;
  /** The shards that the app asked. */
  readonly shards: string[];
  readonly messages: LoggedMessage[];
  answerCount: number;
  /** For a comment: when it reached its shard, and the videos of the comments that were queued there. */
  queue?: { readonly at: Micros; readonly videos: readonly number[] };
  /** Its first dropped message, or the crash of the shard that had it in its queue. */
  failure?: EntryOf<'dropped' | 'crashed'>;
}

export type RequestEnd = 'saved' | 'rejected' | 'rows' | 'timeout';

export const getLetter = (shard: string): string => 'ABC'.charAt(Number(shard.at(-1)));
export const formatVideo = (video: number): string => (isViral(video) ? '★' : String(video));

const formatShard = (shard = '') => `Shard ${getLetter(shard)}`;

function describeFailure({ failure, messages }: TrackedRequest): string {
  if (!failure) throw new Error('A request timed out without a failure.');
  if (failure.type === 'crashed') return `${formatShard(String(failure.node))} crashed with it in its queue.`;
  if (failure.reason === 'receiver down') return `${formatShard(failure.to)} was down.`;
  const fate = describeLoss(messages.find(({ end }) => end === failure));
  return failure.to === 'app'
    ? `The answer from ${formatShard(failure.from)} ${fate}.`
    : `The request to ${formatShard(failure.to)} ${fate}.`;
}

function describeRequest(request: TrackedRequest, end: RequestEnd): string {
  const { isPage, shards, queue } = request;
  const video = `video ${formatVideo(request.video)}`;
  const videos = queue?.videos ?? [];
  const page = `The page of ${video} needs ${formatCount(shards.length, 'shard')}.`;
  switch (end) {
    case 'saved':
      return `${formatShard(shards[0])} saved this comment on ${video}, and ${videos.length > 0 ? `its queue held ${videos.length} before it` : 'its queue was empty'}.`;
    case 'rejected':
      return `${formatShard(shards[0])} rejected this comment on ${video}. Its queue was full: ${videos.length} comments, ${videos.filter(isViral).length} of them on ★.`;
    case 'rows':
      return `${page} It got every answer.`;
    case 'timeout':
      return isPage
        ? `${page} ${describeFailure(request)} The page failed.`
        : `This comment on ${video} got no answer in ${formatDuration(TIMEOUT_US)}. ${describeFailure(request)}`;
  }
}

export function explainRequest(request: TrackedRequest, end: RequestEnd, at: Micros): Explanation {
  const { messages, queue, failure, shards } = request;
  const marks: Explanation['marks'][number][] = [];
  if (queue) {
    const isFull = end === 'rejected';
    const label = isFull ? 'queue full' : `${queue.videos.length} ahead`;
    marks.push({ node: String(shards[0]), at: queue.at, label, tone: isFull ? 'failed' : 'plain' });
  }
  if (failure?.type === 'crashed')
    marks.push({ node: String(failure.node), at: failure.at, label: 'crash', tone: 'fault' });
  if (end === 'timeout') marks.push({ node: 'app', at, label: 'timeout', tone: 'failed' });
  return { text: describeRequest(request, end), entries: listEntries(messages), marks };
}
