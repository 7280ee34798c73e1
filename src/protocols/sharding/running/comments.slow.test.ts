import { cross, group, range } from 'd3-array';
import { expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { listFinalOutcomes, playRandomly, recordSession } from '#/engine/running/random-play.fixture';
import type { Change, Design } from '#/engine/running/session';
import {
  type Claim,
  checkClaims,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, HistoryEvent } from '#/engine/sim';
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

function play(load: number, hot: number, gaps: number, designs = DESIGNS, ...changes: Change[]) {
  const recording = recordSession(comments, designs);
  recording.session.apply({ type: 'set', slider: 'load', value: load });
  recording.session.apply({ type: 'set', slider: 'hot', value: hot });
  recording.waitGaps(gaps);
  for (const change of changes) recording.session.apply(change);
  recording.waitGaps(12);
  return recording;
}

const runs = [
  ...range(12).map((seed) => playRandomly(comments, DESIGNS, seed)),
  play(140, 70, 45, DESIGNS, { type: 'crash', node: 'shard1' }),
].flatMap(({ session, runs: recorded }) =>
  recorded.map((run, row) => ({ ...run, row, nowUs: session.nowUs })),
);

const read = ({ sent }: TracedMessage) => sent.body as Comment;

it('finds exactly the saved and rejected comments that the spec finds in the whole history', () => {
  for (const run of runs) {
    const history: HistoryEvent[] = [];
    const simulation = createEndlessSimulation(comments, DESIGNS[run.row]?.params ?? {}, {
      trace: null,
      history,
    });
    for (const entry of run.trace) {
      if (entry.type !== 'command') continue;
      while (simulation.index < entry.event - 1) simulation.next();
      expect(simulation.apply(entry.command, entry.at)).toBeNull();
    }
    while ((simulation.nextAt() ?? Infinity) <= run.nowUs) simulation.next();
    const state = { view: simulation.view(), history, metrics: null };
    const snapshot = createSnapshot(comments.scenario, comments.module, commentsSpec, state, false);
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
      neighbour: isNeighbour && first.sent.to === SHARDS.B,
      'new-neighbour': isNeighbour && first.sent.to !== SHARDS.B,
      'quiet-page-failed': isQuiet && isFailedPage,
    };
    const claims = Object.entries(facts).map(
      ([source, holds]): Claim => [new RegExp(source), (...groups) => expect(holds(...groups)).toBeTruthy()],
    );
    return { tags, claims, isRejected, isFailedPage };
  };
}

it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
  const seen = new Set<string>();
  const known = new Set<string>();
  for (const { trace, outcomes } of runs) {
    const readRequest = createOracle(trace);
    const counts = { rejectedCount: 0, unansweredCount: 0, failedPageCount: 0 };
    for (const [outcome, text] of outcomes) {
      const { id, startUs, endUs, status, moment } = outcome;
      const { tags, claims, isRejected, isFailedPage } = readRequest(
        Number(id.split('/')[1]),
        endUs - startUs,
      );
      checkClaims(text, claims, seen);
      const expected = Object.entries(tags).flatMap(([tag, isSet]) => (isSet ? tag : []));
      counts.rejectedCount += Number(isRejected);
      counts.unansweredCount += Number(tags.unknown);
      counts.failedPageCount += Number(isFailedPage);
      expect([status, outcome.listTags(), moment.facts]).toEqual([expected[0], expected, counts]);
      for (const tag of expected) seen.add(tag);
      for (const name of [...claims.map(([{ source }]) => source), ...Object.keys(tags)]) known.add(name);
    }
  }
  expect([...known].filter((name) => !seen.has(name))).toEqual([]);
});

it('says that the traffic crosses its limit exactly where sharding by video rejects comments', () => {
  for (const [load, hot] of [...cross([100], [20, 30]), ...cross([140], [0, 10])]) {
    const { session, runs: recorded } = play(load, hot, 150, DESIGNS.slice(0, 1));
    const hasErrors = recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'error');
    expect(hasErrors, `${load}, ${hot}`).toBe(
      comments.sliders.hot?.describeLimit?.(session.settings.values).isCrossed,
    );
  }
});
