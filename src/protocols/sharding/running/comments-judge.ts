/** Follows each comment and each page view to its answers or its timeout. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { isViral, VIRAL_VIDEO } from '../traffic';
import type { Comment } from '../types';
import { explainRequest, type RequestEnd, type TrackedRequest } from './explain-request';
import { placeOnRing } from './ring';
import { getRequestId } from './roles';

/** `new-neighbour`: a quiet video's comment, rejected by a queue with comments on ★ that only a split has put there. */
export type CommentTag = Status | 'new-neighbour';

export interface CommentFacts {
  /** Comments whose rejection reached the app. */
  readonly rejectedCount: number;
  /** Comments without an answer, which may have been saved. */
  readonly unansweredCount: number;
  readonly failedPageCount: number;
}

function getStatus({ isPage }: TrackedRequest, end: RequestEnd): Status {
  if (end === 'timeout') return isPage ? 'error' : 'unknown';
  return end === 'rejected' ? 'error' : 'right';
}

export function createCommentsJudge(
  report: (outcome: Outcome<CommentTag>) => void,
): RunningJudge<CommentFacts> {
  const viralShard = `shard${placeOnRing(VIRAL_VIDEO)}`;
  const requests = new Map<number, TrackedRequest>();
  const ledger = new Ledger(({ body }) => requests.get((body as Comment).id));
  const queues = new Map<string, readonly TrackedRequest[]>();
  let rejectedCount = 0;
  let unansweredCount = 0;
  let failedPageCount = 0;

  function listTags(request: TrackedRequest, end: RequestEnd): CommentTag[] {
    const { video, queue, shards } = request;
    const tags: CommentTag[] = [getStatus(request, end)];
    if (isViral(video)) return tags;
    if (end === 'rejected' && queue?.videos.some(isViral) && shards[0] !== viralShard)
      tags.push('new-neighbour');
    return tags;
  }

  function judge(request: TrackedRequest, end: RequestEnd, endUs: Micros): void {
    const { op: id, node, at: startUs } = request.invoked;
    requests.delete(getRequestId(id));
    if (end === 'rejected') rejectedCount++;
    if (end === 'timeout' && !request.isPage) unansweredCount++;
    if (end === 'timeout' && request.isPage) failedPageCount++;
    const tags = listTags(request, end);
    const explain = () => explainRequest(request, end, endUs);
    report({ id, node, startUs, endUs, status: getStatus(request, end), listTags: () => tags, explain });
  }

  function onSent(request: TrackedRequest, message: LoggedMessage): void {
    const { sent } = message;
    request.messages.push(message);
    if (sent.from === 'app') request.shards.push(sent.to);
    else queues.set(sent.from, queues.get(sent.from)?.filter((other) => other !== request) ?? []);
  }

  function onEnded(request: TrackedRequest, end: EntryOf<'delivered' | 'dropped'>): void {
    if (end.type === 'dropped') request.failure ??= end;
    else if (end.kind === 'comment') {
      const queue = queues.get(end.to) ?? [];
      request.queue = { at: end.at, videos: queue.map(({ video }) => video) };
      queues.set(end.to, [...queue, request]);
    } else if (end.to === 'app' && ++request.answerCount === request.shards.length)
      judge(request, end.kind as RequestEnd, end.at);
  }

  return {
    onEntry(entry: Entry) {
      const message = ledger.read(entry);
      if (entry.type === 'invoked') {
        const [video, isPage] = [Number(entry.value), entry.f !== 'write'];
        requests.set(getRequestId(entry.op), {
          invoked: entry,
          video,
          isPage,
          shards: [],
          messages: [],
          answerCount: 0,
        });
      } else if (message?.subject && message.end) onEnded(message.subject, message.end);
      else if (message?.subject) onSent(message.subject, message);
      else if (entry.type === 'timer fired' && entry.node === 'app') {
        const request = requests.get(Number(entry.name.split(' ')[1]));
        if (request) judge(request, 'timeout', entry.at);
      } else if (entry.type === 'crashed') {
        for (const request of queues.get(String(entry.node)) ?? []) request.failure ??= entry;
        queues.delete(String(entry.node));
      }
    },
    getFacts: () => ({ rejectedCount, unansweredCount, failedPageCount }),
  };
}
