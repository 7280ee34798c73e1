import { group, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import type { KeptOutcome } from '#/engine/running/endless-run';
import {
  listFinalOutcomes,
  playRandomly,
  type RecordedRun,
  recordSession,
} from '#/engine/running/random-play.fixture';
import type { Change, Design } from '#/engine/running/session';
import {
  type Claim,
  checkClaims,
  checkLimit,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { EntryOf, RequestRecord } from '#/engine/sim';
import {
  type Commit,
  findConflictingCommits,
  findConflictingLogs,
  findIncompleteLeader,
  findLostWrites,
  findStaleRead,
  findTwoLeaders,
  type Leader,
} from '../safety';
import type { OrderFacts } from './order-judge';
import type { OrderLog, OrderMessages } from './order-roles';
import { orders } from './orders';

const DESIGNS: readonly Design[] = ['none', 'votes-for-any-log', 'reads-without-quorum'].map((mutant) => ({
  params: { mutant },
}));
const ORDER = '(#\\d+|“no order”)';

const cut = (link: string): Change => ({ type: 'cut', link });

/** A number waits for that many gaps. */
function play(...steps: (Change | number)[]) {
  const recording = recordSession(orders, DESIGNS);
  for (const step of [4, ...steps, { type: 'repair' } as const, 8])
    if (typeof step === 'number') recording.waitGaps(step);
    else recording.session.apply(step);
  return recording;
}

const plays = [
  ...range(16).map((seed) => playRandomly(orders, DESIGNS, seed)),
  // Random play seldom has an outage that is longer than a strip, or a read just after an election.
  play(cut('S1-S3'), cut('S2-S3'), 24, { type: 'heal', link: 'S2-S3' }, 12),
  play(cut('S1-S2'), cut('S1-S3'), 8),
  play({ type: 'set', slider: 'delay', value: 360 }, 1, { type: 'act', action: 'restart' }, 6),
  play(0.1, { type: 'crash', node: 'S1' }, 3),
  play({ type: 'set', slider: 'loss', value: 50 }, 40),
];

type LogEntry = OrderLog['entries'][number];
const toNumber = (id: string) => Number(id.split('/')[1]);
const getKey = ({ index, term }: LogEntry) => `${index} ${term}`;
const getBody = <Kind extends keyof OrderMessages>({ sent }: TracedMessage) =>
  sent.body as OrderMessages[Kind];

/** Rebuilds whole logs, leaders and requests from the raw trace. */
function createOracle({ trace }: RecordedRun) {
  const messages = traceMessages(trace);
  const sentByEvent = group(messages, ({ sent }) => sent.event);
  const triggers = new Map(messages.map((message) => [message.end?.event, message]));
  const byCall = group(messages, (message) => getBody<'answer'>(message).call);
  const writes = trace.filter((entry) => entry.type === 'persisted');
  const endings = [
    ...writes.filter(({ key }) => key !== 'log'),
    ...trace.filter(({ type }) => type === 'crashed'),
  ].sort((a, b) => a.id - b.id);
  const wholeLogs = new Map<string, readonly LogEntry[]>();
  const logs = writes
    .filter(({ key }) => key === 'log')
    .map((write) => {
      const { entries, commitIndex } = write.value as OrderLog;
      const [before, last] = entries.slice(-2) as [LogEntry, LogEntry];
      const isNew = !wholeLogs.has(getKey(last));
      if (isNew) wholeLogs.set(getKey(last), [...(wholeLogs.get(getKey(before)) ?? []), last]);
      const whole = wholeLogs.get(getKey(last)) ?? [];
      return { ...write, whole, commitIndex, term: last.term, isWin: isNew && last.isNoOp };
    });
  const leaders = logs
    .filter(({ isWin }) => isWin)
    .map((win) => ({ ...win, end: endings.find(({ node, id }) => node === win.node && id > win.id) }));
  const getLog = (node: string, event: number) =>
    logs.findLast((log) => log.node === node && log.event <= event);
  const has = (log: { whole: readonly LogEntry[] } | undefined, number: number) =>
    Boolean(log?.whole.some(({ order, isNoOp }) => order === number && !isNoOp));
  const listLeaders = (event: number) =>
    leaders.filter((win) => win.event < event && (win.end?.event ?? Infinity) > event);

  const invocations = new Map(
    trace.flatMap((entry) => (entry.type === 'invoked' ? [[entry.op, entry]] : [])),
  );
  const calls = trace
    .filter((entry): entry is EntryOf<'completed'> => entry.type === 'completed')
    .map((completed) => {
      const own = byCall.get(completed.op) ?? [];
      const answer = own.find(({ end }) => end?.event === completed.event);
      const requests = own.filter(({ sent }) => sent.kind === 'request');
      const attempts = requests.flatMap(({ sent, end, fate }) => {
        const leader = listLeaders(end?.event ?? 0).find(({ node }) => node === sent.to);
        return leader && end && fate === 'delivered'
          ? { leader, event: end.event, isAccepted: sentByEvent.has(end.event) }
          : [];
      });
      const leader = attempts.find((attempt) => attempt.leader.node === answer?.sent.from)?.leader;
      const invoked = invocations.get(completed.op) as EntryOf<'invoked'>;
      return {
        id: completed.op,
        number: toNumber(completed.op),
        invoked,
        completed,
        own,
        requests,
        attempts,
        answer,
        leader,
        value: completed.observation.value as number,
      };
    });
  const saved = calls.filter(({ invoked, answer }) => invoked.node === 'alice' && answer);
  const losses = saved.flatMap((call) => {
    const winner = leaders.find((win) => win.term > (call.leader?.term ?? 0) && !has(win, call.number));
    return winner ? { call, winner, event: Math.max(winner.event, call.completed.event) } : [];
  });
  const findMissed = (call: (typeof calls)[number]) =>
    call.invoked.node === 'bob' && call.answer
      ? saved.findLast(({ completed, number }) => completed.id < call.invoked.id && number > call.value)
      : undefined;
  const refusals = messages.filter((message) => {
    const request = triggers.get(message.sent.event);
    if (message.sent.kind !== 'Vote' || !request) return false;
    const { last, term } = getBody<'RequestVote'>(request);
    const own = getLog(message.sent.from, message.sent.event)?.whole.at(-1);
    const vote = getBody<'Vote'>(message);
    const disk = writes.findLast(
      ({ node, key, id }) => node === message.sent.from && key !== 'log' && id < message.sent.id,
    );
    const isFree = (disk?.value as { votedFor: string } | undefined)?.votedFor === '';
    return (
      own &&
      isFree &&
      !vote.voteGranted &&
      vote.term === term &&
      (last.term - own.term || last.index - own.index) < 0
    );
  });
  return {
    calls,
    saved,
    losses,
    leaders,
    refusals,
    triggers,
    stale: calls.filter(findMissed),
    findMissed,
    getLog,
    has,
    logs,
  };
}
type Oracle = ReturnType<typeof createOracle>;

const runs = plays.flatMap(({ runs: recorded }) =>
  recorded.map((run, row) => ({ ...run, row, oracle: createOracle(run) })),
);

function readOutcome(oracle: Oracle, { id, moment }: KeptOutcome) {
  const event = moment.view.index;
  const call = oracle.calls.find((other) => other.id === id) as Oracle['calls'][number];
  const loss = oracle.losses.find((other) => other.call === call && other.event <= event);
  const askedIn = Math.max(
    0,
    ...call.requests.map(({ end, fate }) => (fate === 'delivered' ? (end?.event ?? 0) : 0)),
  );
  const wonTerm = Math.max(0, ...oracle.leaders.filter((win) => win.event < askedIn).map(({ term }) => term));
  return {
    call,
    loss,
    lostCount: oracle.losses.filter((other) => other.event === loss?.event).length,
    missed: oracle.findMissed(call),
    log: oracle.getLog(call.answer?.sent.from ?? '', call.answer?.sent.event ?? 0),
    refusals: oracle.refusals.filter(
      (vote) => vote.sent.event < askedIn && getBody<'Vote'>(vote).term > wonTerm,
    ),
  };
}

function listTags(oracle: Oracle, outcome: KeptOutcome): string[] {
  const { call, loss, lostCount, missed, log, refusals } = readOutcome(oracle, outcome);
  if (loss) return lostCount >= 4 ? ['wrong', 'mass loss'] : ['wrong'];
  if (missed)
    return oracle.has(log, missed.number) && (call.leader?.term ?? 0) > (missed.leader?.term ?? 0)
      ? ['wrong', 'uncommitted']
      : ['wrong'];
  if (call.answer) return ['right'];
  if (call.invoked.node === 'alice' && oracle.logs.some((other) => oracle.has(other, call.number)))
    return ['unknown'];
  return call.attempts.length === 0 && refusals.length > 0 ? ['error', 'refused'] : ['error'];
}

function listClaims(oracle: Oracle, outcome: KeptOutcome): Claim[] {
  const { call, loss, missed, log, refusals } = readOutcome(oracle, outcome);
  const { triggers, has, getLog } = oracle;
  const { entries } = outcome.explain();
  const isShown = (message: TracedMessage | undefined) => message && entries.includes(message.sent);
  const confirmation = triggers.get(call.answer?.sent.event);
  const isAnswerer = (node: string, term = call.leader?.term) =>
    call.leader?.node === node && call.leader.term === term;
  const isConfirmedBy = (node: string) =>
    isShown(confirmation) &&
    confirmation?.sent.kind === 'Appended' &&
    confirmation.sent.from === node &&
    confirmation.sent.id > call.invoked.id;
  const findAttempt = (node: string, term: string) =>
    call.attempts.find(({ leader }) => leader.node === node && leader.term === Number(term));
  const vote = triggers.get(loss?.winner.event);
  const claim = (source: string, holds: (...groups: string[]) => unknown): Claim => [
    new RegExp(source),
    (...groups) => expect(holds(...groups)).toBeTruthy(),
  ];
  const led = '(S\\d) led term (\\d+), but';
  const claimEnd = (label: string, type: string) =>
    claim(`${led} ${label} before a follower’s confirmation came`, (node, term) => {
      const end = findAttempt(node, term)?.leader.end;
      return (
        end?.type === type && end.id < call.completed.id && !call.own.some(({ sent }) => sent.from === node)
      );
    });
  return [
    claim(
      '(S\\d) said “saved” once (S\\d) had #(\\d+) too, which makes 2 of 3 servers',
      (node, follower, number) =>
        isAnswerer(node) &&
        isConfirmedBy(follower) &&
        Number(number) === call.number &&
        has(getLog(follower, confirmation?.sent.event ?? 0), call.number),
    ),
    claim(
      '(S\\d) checked with (S\\d) that it still led',
      (node, follower) => isAnswerer(node) && isConfirmedBy(follower),
    ),
    claim(
      '(S\\d) asked no other server first',
      (node) => isAnswerer(node) && confirmation?.sent.kind === 'request',
    ),
    claim(`told Bob ${ORDER}`, (order) => (Number(order.slice(1)) || 0) === call.value),
    claim(
      '(S\\d) had saved #(\\d+) in term (\\d+)',
      (node, number, term) =>
        missed?.number === Number(number) &&
        missed.leader?.node === node &&
        missed.leader.term === Number(term),
    ),
    claim(
      '(S\\d) still acted as leader of term (\\d+)',
      (node, term) => isAnswerer(node, Number(term)) && Number(term) < (missed?.leader?.term ?? 0),
    ),
    claim(
      '(S\\d) had it, but hadn’t committed its no-op of term (\\d+) yet',
      (node, term) =>
        isAnswerer(node, Number(term)) &&
        has(log, missed?.number ?? 0) &&
        (log?.commitIndex ?? 0) < (call.leader?.whole.length ?? 0),
    ),
    claim(
      '(S\\d) led term (\\d+) without it',
      (node, term) => isAnswerer(node, Number(term)) && !has(log, missed?.number ?? 0),
    ),
    claim(
      '(S\\d) had the saved #(\\d+), but voted for (S\\d)',
      (voter, number, winner) =>
        isShown(vote) &&
        vote?.sent.from === voter &&
        vote.sent.to === winner &&
        Number(number) === call.number &&
        has(getLog(voter, vote.sent.event), call.number),
    ),
    claim(
      'So (S\\d) won term (\\d+) without #(\\d+) in its log',
      (node, term, number) =>
        loss?.winner.node === node &&
        loss.winner.term === Number(term) &&
        Number(number) === call.number &&
        !has(loss.winner, call.number),
    ),
    claim(
      'No server led when (Alice|Bob) asked',
      (name) => name.toLowerCase() === call.invoked.node && call.attempts.length === 0,
    ),
    claim(
      '(S\\d) had started term (\\d+), but (S\\d) refused to vote for its older log',
      (candidate, term, voter) =>
        refusals.some(
          (no) =>
            isShown(no) &&
            no.sent.to === candidate &&
            no.sent.from === voter &&
            getBody<'Vote'>(no).term === Number(term),
        ),
    ),
    claim(`${led} already had 3 or more uncommitted entries. It ignored the order`, (node, term) => {
      const attempt = findAttempt(node, term);
      const own = getLog(node, attempt?.event ?? 0);
      return own && !attempt?.isAccepted && own.whole.length - own.commitIndex >= 3;
    }),
    claimEnd('crashed', 'crashed'),
    claimEnd('stepped down', 'persisted'),
    claim(
      `${led} no follower’s confirmation came in time`,
      (node, term) => findAttempt(node, term)?.isAccepted && !call.answer,
    ),
    claim('The order may survive or not', () => oracle.logs.some((other) => has(other, call.number))),
  ];
}

describe('the judge of orders', () => {
  it('finds exactly the lost orders and stale reads that Raft’s safety checks find, and none in Raft', () => {
    const harms = new Set<string>();
    for (const { oracle, row, ...run } of runs) {
      const wrong = new Set(
        listFinalOutcomes(run).flatMap(({ id, status }) => (status === 'wrong' ? id : [])),
      );
      const leaders = oracle.leaders.map(({ node, term, whole }) => ({
        node,
        value: { term, base: 0, terms: whole.map((entry) => entry.term) },
      })) as unknown as Leader[];
      expect(findTwoLeaders(leaders)).toBeNull();
      const lost = oracle.saved.filter(({ number, leader }) => {
        const entry = oracle.logs
          .find((log) => log.node === leader?.node && oracle.has(log, number))
          ?.whole.at(-1);
        // Two leaders may each have appended the order. A log with the other one's entry hasn't lost it.
        const others = leaders.filter((_, index) =>
          oracle.leaders[index]?.whole.every(
            ({ order, isNoOp, term }) => isNoOp || order !== number || term === entry?.term,
          ),
        );
        return findIncompleteLeader(others, [
          { value: { entry, inTerm: leader?.term } } as unknown as Commit,
        ]);
      });
      // An order that is leaving the strip may have no outcome of its own. The next test checks the total.
      const recent = oracle.losses.filter(({ call, winner }) => winner.at - call.invoked.at < 15_000_000);
      expect(oracle.losses.map(({ call }) => call.id)).toEqual(lost.map(({ id }) => id));
      expect(recent.map(({ call }) => call.id).filter((id) => !wrong.has(id))).toEqual([]);
      const toRecord = ({ number, invoked, completed }: Oracle['calls'][number]) =>
        ({
          f: invoked.f,
          value: number,
          outcome: completed.outcome,
          observation: completed.observation,
          startedAt: invoked.at,
          endedAt: completed.at,
        }) as RequestRecord;
      const writes = oracle.calls.filter(({ invoked }) => invoked.f === 'write').map(toRecord);
      // An order that has timed out precedes nothing for the spec, but it is still older than a saved one.
      const stale = oracle.calls.filter((call) => {
        const settled = writes.map((write) =>
          write.value === call.value
            ? ({ ...write, outcome: 'ok', endedAt: write.startedAt } as const)
            : write,
        );
        return call.invoked.f === 'read' && findStaleRead([...settled, toRecord(call)]);
      });
      expect([...wrong].filter((id) => !lost.some((call) => call.id === id)).sort()).toEqual(
        stale.map(({ id }) => id).sort(),
      );
      if (lost.length > 0) harms.add(`${row} lost`);
      if (stale.length > 0) harms.add(`${row} stale`);
    }
    expect([...harms].sort()).toEqual(['1 lost', '1 stale', '2 stale']);
  });

  it('finds every write that the spec finds erased, and loses orders only where commits conflict', () => {
    const toEntry = (entry: LogEntry) => ({
      ...entry,
      call: entry.isNoOp ? null : entry.order,
      f: 'write',
      value: entry.order,
    });
    for (const { oracle, row } of runs) {
      const { logs, saved, losses, getLog } = oracle;
      const effects = logs.map(({ node, whole }) => ({ name: 'log', node, value: whole.map(toEntry) }));
      const nodes = ['S1', 'S2', 'S3'].map((id) => ({
        role: 'server',
        durable: { log: getLog(id, Infinity)?.whole.map(toEntry) },
      }));
      const requests = saved.map(({ number }) => ({ id: number, f: 'write', outcome: 'ok' }));
      const snapshot = { effects, requests, view: { nodes, messages: [] } } as unknown as RunSnapshot;
      expect(findConflictingLogs(snapshot)).toBeNull();
      // The judge also counts an order that a leader lacked, even if some disk still has it at the end.
      expect(losses.map(({ call }) => call.number)).toEqual(
        expect.arrayContaining(findLostWrites(snapshot).map(({ id }) => id)),
      );
      const commits = logs.flatMap(({ whole, commitIndex }) =>
        whole.slice(0, commitIndex).map((entry) => ({ value: { entry: toEntry(entry) } })),
      );
      const hasConflict = findConflictingCommits(commits as unknown as Commit[]).length > 0;
      if (losses.length > 0 || row !== 1) expect(hasConflict).toBe(losses.length > 0);
    }
  });

  it('calls a read stale if it shows less than an earlier read did', () => {
    for (const { oracle, row } of runs) {
      const reads = oracle.calls.filter(({ invoked, answer }) => invoked.f === 'read' && answer);
      const older = reads.filter((read, index) =>
        reads.slice(0, index).some(({ value }) => value > read.value),
      );
      expect(older.filter((read) => !oracle.stale.includes(read)).map(({ id }) => `${row} ${id}`)).toEqual(
        [],
      );
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const seen = new Set<string>();
    const known = new Set(['mass loss', 'uncommitted', 'refused']);
    for (const { oracle, outcomes } of runs)
      for (const outcome of outcomes.keys()) {
        const tags = listTags(oracle, outcome);
        expect([outcome.status, outcome.listTags()]).toEqual([tags[0], tags]);
        const { index } = outcome.moment.view;
        const { lostCount, staleCount, timeoutCount } = outcome.moment.facts as OrderFacts;
        expect([lostCount, staleCount, timeoutCount]).toEqual([
          oracle.losses.filter(({ event }) => event <= index).length,
          oracle.stale.filter(({ completed }) => completed.event <= index).length,
          oracle.calls.filter(({ completed }) => completed.event <= index && completed.outcome !== 'ok')
            .length,
        ]);
        const claims = listClaims(oracle, outcome);
        checkClaims(outcome.explain().text, claims, seen);
        for (const tag of tags) seen.add(tag);
        for (const [pattern] of claims) known.add(pattern.source);
      }
    expect([...known].filter((source) => !seen.has(source))).toEqual([]);
  });
});

it('never takes back or changes a committed entry, if voters compare logs', () => {
  for (const { oracle } of runs.filter(({ row }) => row !== 1)) {
    const commitIndexes = new Map<unknown, number>();
    const terms = new Map<number, number>();
    for (const { node, whole, commitIndex } of oracle.logs) {
      expect(commitIndex).toBeGreaterThanOrEqual(commitIndexes.get(node) ?? 0);
      commitIndexes.set(node, commitIndex);
      const committed = whole.slice(0, commitIndex);
      expect(committed.filter(({ index, term }) => (terms.get(index) ?? term) !== term)).toEqual([]);
      for (const { index, term } of committed) terms.set(index, term);
    }
  }
});

it('says that the delay crosses its limit exactly where requests go unanswered', () =>
  checkLimit(orders, DESIGNS, 'delay'));
