import { cross, group } from 'd3-array';
import { expect, it } from 'vitest';
import {
  checkOutcomes,
  claim,
  crash,
  playRuns,
  playScript,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Design } from '#/engine/running/session';
import { type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { commentsSpec } from '../spec';
import type { Comment } from '../types';
import { comments } from './comments';

const DESIGNS: readonly Design[] = [
  { params: {} },
  { params: { shardKey: 'user' } },
  { params: { parts: 2 } },
];
const FATES: Readonly<Record<string, string>> = { lost: 'got lost', cut: 'hit the cut link' };
const SHARDS: Readonly<Record<string, string>> = { A: 'shard0', B: 'shard1', C: 'shard2' };

const runs = playRuns(comments, DESIGNS, 12, [[set('load', 140), set('hot', 70), 45, crash('shard1'), 12]]);

const read = ({ sent }: TracedMessage) => sent.body as Comment;

it('finds exactly the saved and rejected comments that the spec finds in the whole history', () => {
  for (const run of runs) {
    const snapshot = replayRun(comments, commentsSpec, run);
    const statuses = new Map(listFinalOutcomes(run).map(({ id, status }) => [id, status]));
    for (const { id, outcome } of snapshot.requests) {
      const status = statuses.get(`app/${id}`);
      expect([status === 'right', status === 'error']).toEqual([outcome === 'ok', outcome === 'failed']);
    }
    const rejected = [...run.outcomes.values()].filter((text) => text.includes('rejected')).length;
    expect(commentsSpec.measure(snapshot)).toMatchObject({ rejected, lost: 0 });
    if (run.row === 1) expect(rejected).toBe(0);
  }
});

/** Returns a function that rebuilds a request from the raw trace. */
function createOracle(trace: readonly Entry[]) {
  const all = traceMessages(trace);
  const byId = group(all, (message) => read(message).id);
  const crashes = trace.filter(({ type }) => type === 'crashed');
  const arrivals = all.filter(({ sent, fate }) => sent.kind === 'comment' && fate === 'delivered');
  const findCrash = ({ sent, end }: TracedMessage) =>
    crashes.find(({ node, id }) => node === sent.to && id > Number(end?.id));
  const getLeavingId = (arrival: TracedMessage) =>
    byId.get(read(arrival).id)?.[1]?.sent.id ?? findCrash(arrival)?.id ?? Infinity;

  return (id: number, waitUs: number) => {
    const messages = byId.get(id) ?? [];
    const [first, answer] = messages as [TracedMessage, TracedMessage?];
    const asked = messages.filter(({ sent }) => sent.from === 'app');
    const isAnswered =
      messages.filter(({ end }) => end?.type === 'delivered' && end.to === 'app').length === asked.length;
    const isPage = first.sent.kind === 'read';
    const isQuiet = read(first).key !== 13;
    const video = isQuiet ? String(read(first).key) : '★';
    const arrivalId = Number(first.end?.id);
    const queue = arrivals.filter(
      (other) =>
        other.sent.to === first.sent.to &&
        Number(other.end?.id) < arrivalId &&
        getLeavingId(other) > arrivalId,
    );
    const viralCount = queue.filter((other) => read(other).key === 13).length;
    const hasAnswer = (kind: string, shard: string, name: string) =>
      isAnswered && answer?.sent.kind === kind && answer.sent.from === SHARDS[shard] && name === video;
    const facts: Record<string, (...groups: string[]) => unknown> = {
      'Shard (.) saved this comment on video (★|\\d+), and its queue (?:was empty|held ([1-9]) before it)': (
        shard,
        name,
        count,
      ) => hasAnswer('saved', shard, name) && queue.length === Number(count ?? 0),
      'Shard (.) rejected this comment on video (★|\\d+)': (shard, name) =>
        hasAnswer('rejected', shard, name),
      'Its queue was full: (\\d) comments, (\\d) of them on ★': (count, viral) =>
        queue.length === Number(count) && viralCount === Number(viral),
      'The page of video (★|\\d+) needs (\\d) shards?': (name, count) =>
        isPage && name === video && asked.length === Number(count),
      'It got every answer': () => isAnswered,
      'The page failed': () => !isAnswered,
      'This comment on video (★|\\d+) got no answer in (\\d+) ms': (name, text) =>
        !isPage && !isAnswered && name === video && waitUs === 1000 * Number(text),
      'Shard (.) crashed with it in its queue': (shard) =>
        first.fate === 'delivered' && !answer && findCrash(first)?.node === SHARDS[shard],
      'Shard (.) was down': (shard) =>
        asked.some(({ sent, fate }) => sent.to === SHARDS[shard] && fate === 'receiver down'),
      'The (answer from|request to) Shard (.) (got lost|hit the cut link)': (way, shard, text) =>
        messages.some(
          ({ sent, fate }) =>
            (way === 'request to' ? sent.to : sent.from) === SHARDS[shard] && FATES[fate] === text,
        ),
    };
    const isRejected = isAnswered && answer?.sent.kind === 'rejected';
    const isFailedPage = isPage && !isAnswered;
    const isNeighbour = isQuiet && isRejected && viralCount > 0;
    const tags = {
      right: isAnswered && !isRejected,
      error: isRejected || isFailedPage,
      unknown: !isPage && !isAnswered,
      'new-neighbour': isNeighbour && first.sent.to !== SHARDS.B,
    };
    const claims = Object.entries(facts).map(([source, holds]) => claim(source, holds));
    return { tags, claims, isRejected, isFailedPage };
  };
}

it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
  checkOutcomes(runs, ['right', 'error', 'unknown', 'new-neighbour'], ({ trace }) => {
    const readRequest = createOracle(trace);
    const counts = { rejectedCount: 0, unansweredCount: 0, failedPageCount: 0 };
    return ({ id, startUs, endUs, moment }) => {
      const { tags, claims, isRejected, isFailedPage } = readRequest(
        Number(id.split('/')[1]),
        endUs - startUs,
      );
      counts.rejectedCount += Number(isRejected);
      counts.unansweredCount += Number(tags.unknown);
      counts.failedPageCount += Number(isFailedPage);
      expect(moment.facts).toEqual(counts);
      return { tags: Object.entries(tags).flatMap(([tag, isSet]) => (isSet ? tag : [])), claims };
    };
  });
});

it('says that the traffic crosses its limit exactly where sharding by video rejects comments', () => {
  for (const [load, hot] of [...cross([100], [20, 30]), ...cross([140], [0, 10])]) {
    const { session, runs: recorded } = playScript(comments, DESIGNS.slice(0, 1), [
      set('load', load),
      set('hot', hot),
      162,
    ]);
    const hasErrors = recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'error');
    expect(hasErrors, `${load}, ${hot}`).toBe(
      comments.sliders.hot?.describeLimit?.(session.settings.values).isCrossed,
    );
  }
});
