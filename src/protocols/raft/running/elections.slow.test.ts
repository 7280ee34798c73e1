import { max, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { getNodeState } from '#/engine/contracts/selectors';
import {
  checkOutcomes,
  crash,
  cut,
  listSeeds,
  playScript,
  REPAIR,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import {
  createChangeSource,
  listFinalOutcomes,
  playRandomly,
  type RecordedRun,
} from '#/engine/running/random-play.fixture';
import type { RunningSystem } from '#/engine/running/running-system';
import { getLinkId, Session } from '#/engine/running/session';
import {
  type Claim,
  checkLimit,
  checkOperations,
  parseMs,
  splitNames,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { second } from '#/engine/units';
import { findTwoLeaders, type Leader } from '../safety';
import type { ServerState } from '../state';
import type { ElectionFacts } from './election-judge';
import { createElections } from './elections';

const DESIGNS = [{ params: {} }, { params: { mutant: 'forgets-vote' } }, { params: { winsAlone: true } }];
const elections = createElections(3);
const fiveServers = createElections(5);
const CLIENT_DELAY_US = 10_000;
const SIZES = [
  { servers: ['S1', 'S2', 'S3'], majority: 2, system: elections, seeds: listSeeds(150) },
  {
    servers: ['S1', 'S2', 'S3', 'S4', 'S5'],
    majority: 3,
    system: fiveServers,
    seeds: [...listSeeds(12), 29, 129],
  },
];
/** Of five servers, only S1 reaches both pairs. */
const BETWEEN_PAIRS = ['S2-S4', 'S2-S5', 'S3-S4', 'S3-S5'];
/** S2 wins term 2, restarts, and then gets S3's request for that term. Random play seldom reaches that. */
const WINNER_VOTES_AGAIN = [
  3,
  cut('S1-S3'),
  cut('S2-S3'),
  crash('S1'),
  restart('S1'),
  1.25,
  crash('S2'),
  restart('S2'),
  REPAIR,
  4,
];

type Fields = { term: number; currentTerm: number; voteGranted?: boolean; success?: boolean };
const read = (entry: Entry | undefined) =>
  ((entry && ('body' in entry ? entry.body : 'value' in entry && entry.value)) || {}) as Fields;
const isWin = (entry: Entry) => entry.type === 'persisted' && entry.key === 'leaderships' && entry.append;
const isTermWrite = (entry: Entry) => entry.type === 'persisted' && entry.key === 'term and vote';
const getFacts = (run: EndlessRun | undefined) => run?.getMoment().facts as ElectionFacts;

/** Answers questions about the moment before an entry, by searching the raw trace. */
function createOracle(trace: readonly Entry[], servers: readonly string[]) {
  const messages = traceMessages(trace);
  const changes = trace.filter(
    (entry) => isWin(entry) || isTermWrite(entry) || entry.type === 'crashed' || entry.type === 'restarted',
  );
  const findLast = (node: string, before: number, test = (_: Entry) => true) =>
    changes.findLast((entry) => entry.node === node && entry.id < before && test(entry));
  const getLedTerm = (node: string, before: number) => {
    const last = findLast(node, before);
    return last && isWin(last) ? read(last).term : null;
  };
  const listSent = (from: string, kind: string, term: number) =>
    messages.filter(({ sent }) => sent.from === from && sent.kind === kind && read(sent).term === term);
  return {
    servers,
    trace,
    messages,
    changes,
    findLast,
    getLedTerm,
    listSent,
    listLeaders: (before: number) => servers.filter((node) => getLedTerm(node, before) !== null),
    isDown: (node: string, before: number) => findLast(node, before)?.type === 'crashed',
    findWin: (node: string, term: number) =>
      findLast(node, Infinity, (one) => isWin(one) && read(one).term === term),
    findReply: ({ sent, end }: TracedMessage) =>
      messages.find(
        (other) => end?.type === 'delivered' && other.sent.event === end.event && other.sent.to === sent.from,
      ),
    findTimeout: (node: string, term: number) =>
      trace.find(
        (entry, index) =>
          entry.type === 'timer fired' &&
          entry.name === 'election' &&
          entry.node === node &&
          read(trace.slice(index, index + 6).find(isTermWrite)).currentTerm === term,
      ),
    findYes: (from: string, to: string, term: number) =>
      listSent(from, 'Vote', term).find(({ sent }) => sent.to === to && read(sent).voteGranted)?.sent,
  };
}

type Oracle = ReturnType<typeof createOracle>;

const expectInOrder = (...entries: (Entry | undefined)[]) => {
  const ids = entries.map((entry) => entry?.id ?? Number.NaN);
  expect(ids.every((id, index) => id > (ids[index - 1] ?? -1))).toBe(true);
};

function listTermClaims(oracle: Oracle, { id, endUs }: KeptOutcome): Claim[] {
  const { findWin, findYes, findLast, findTimeout, listSent, changes } = oracle;
  const term = Number(id.split('/')[1]);
  const wins = changes.filter((entry) => isWin(entry) && read(entry).term === term).slice(0, 2);
  const findRestart = (node: string, before: Entry | undefined) =>
    findLast(node, before?.id ?? 0, ({ type }) => type === 'restarted');
  return [
    [
      /(S\d and S\d) both won term (\d+)/,
      (names, text) =>
        expect([splitNames(names), +text]).toEqual([wins.map(({ node }) => node).sort(), term]),
    ],
    [
      /Each timed out before it had heard of that term, and needed only its own vote/,
      () => {
        for (const { node, event } of wins) expect(findTimeout(node ?? '', term)?.event).toBe(event);
      },
    ],
    [
      /(S\d) voted for (S\d), restarted, and forgot that vote. So it voted for (S\d) too/,
      (voter, first, later) => {
        const secondYes = findYes(voter, later, term);
        expectInOrder(
          findYes(voter, first, term),
          findRestart(voter, secondYes),
          secondYes,
          findWin(later, term),
        );
        expect(findWin(first, term)).toBeDefined();
      },
    ],
    [
      /(S\d) voted for (itself|S\d) in term (\d+), and restarted. It found that vote on disk, so it refused (S\d)/,
      (voter, name, text, loser) => {
        const no = listSent(voter, 'Vote', term).find(
          ({ sent }) => sent.to === loser && sent.at === endUs,
        )?.sent;
        const vote = name === 'itself' ? findTimeout(voter, term) : findYes(voter, name, term);
        expectInOrder(vote, findRestart(voter, no), no);
        expect([+text, read(no).voteGranted]).toEqual([term, false]);
        expect(findLast(voter, no?.id ?? 0, isTermWrite)).toMatchObject({
          value: { currentTerm: term, votedFor: name === 'itself' ? voter : name },
        });
      },
    ],
    [
      /(S\d) restarted after its win, and forgot its vote for itself. So it voted for (S\d) too/,
      (voter, later) => {
        const yes = findYes(voter, later, term);
        expectInOrder(findWin(voter, term), findRestart(voter, yes), yes, findWin(later, term));
      },
    ],
  ];
}

function readRequest({ trace, messages }: Oracle, { id }: KeptOutcome) {
  const ofCall = messages.filter(({ sent }) => (sent.body as { call?: string }).call === id);
  return {
    ofCall,
    arrived: ofCall[0]?.end as Entry,
    answer: ofCall.find(({ sent }) => sent.kind === 'answer')?.sent,
    done: trace.find((entry) => entry.type === 'completed' && entry.op === id) as Entry,
  };
}

/** Lists the servers whose replies to a request's heartbeats, or to later ones, a leader had before an entry. */
function listConfirmers(oracle: Oracle, outcome: KeptOutcome, leader: string, before: number): string[] {
  const arrived = readRequest(oracle, outcome).ofCall.find(({ sent }) => sent.to === leader)?.end as Entry;
  const replies = oracle
    .listSent(leader, 'AppendEntries', oracle.getLedTerm(leader, arrived.id) ?? 0)
    .filter(({ sent }) => sent.id > arrived.id && sent.id < before)
    .flatMap((heartbeat) => oracle.findReply(heartbeat) ?? [])
    .filter(({ sent, end, fate }) => read(sent).success && fate === 'delivered' && Number(end?.id) < before);
  return [...new Set(replies.map(({ sent }) => sent.from))].sort();
}

function listAnswerClaims(oracle: Oracle, outcome: KeptOutcome): Claim[] {
  const { servers, trace, getLedTerm } = oracle;
  const { answer } = readRequest(oracle, outcome);
  const answerId = answer?.id ?? 0;
  const ledTerm = getLedTerm(answer?.from ?? '', answerId) ?? 0;
  return [
    [
      /(S\d) led term (\d+), and answered once (S\d(?: and S\d)?) had confirmed that/,
      (node, term, helpers) => {
        expect([node, +term]).toEqual([answer?.from, ledTerm]);
        expect(splitNames(helpers)).toEqual(listConfirmers(oracle, outcome, node, answerId));
        expect(2 * splitNames(helpers).length + 1).toBe(servers.length);
        expect(trace.find(({ event }) => event === answer?.event)).toMatchObject({ kind: 'Appended' });
      },
    ],
    [
      /But (S[S\d, and]+?) led term (\d+) too. Only a higher term makes a leader step down/,
      (names, term) => {
        const rivals = servers.filter(
          (node) => node !== answer?.from && getLedTerm(node, answerId) === +term,
        );
        expect([splitNames(names), +term]).toEqual([rivals, ledTerm]);
      },
    ],
    [
      /(S\d) believed that it led term (\d+): leaders of different terms are allowed/,
      (node, term) => expect([getLedTerm(node, answerId), +term === ledTerm]).toEqual([+term, false]),
    ],
  ];
}

function listFailureClaims(oracle: Oracle, outcome: KeptOutcome): Claim[] {
  const { trace, messages, changes, getLedTerm, listLeaders, listSent, findReply, findTimeout, isDown } =
    oracle;
  const { servers } = oracle;
  const { ofCall, arrived, done } = readRequest(oracle, outcome);
  const getFate = (message: TracedMessage | undefined) =>
    message && ((message.end?.id ?? Infinity) < done.id ? message.fate : 'under way');
  const isLeadershipEnd = (entry: Entry) =>
    entry.id < done.id && getLedTerm(entry.node ?? '', entry.id) !== null;
  /** The end of the leadership that the request met, or else of the last before it. */
  const findEnd = (node: string) =>
    listLeaders(arrived.id).length > 0
      ? changes.find((entry) => entry.node === node && entry.id > arrived.id && isLeadershipEnd(entry))
      : changes.findLast((entry) => entry.id < arrived.id && isLeadershipEnd(entry));
  /** The heartbeats or vote requests that the text is about. Its first claims set them. */
  let asks: TracedMessage[] = [];
  const getAsk = (to: string) => asks.find(({ sent }) => sent.to === to) as TracedMessage;
  const getFates = (to: string) => [getFate(getAsk(to)), getFate(findReply(getAsk(to)))];
  const getReply = (to: string) => {
    expect(getFates(to)).toEqual(['delivered', 'delivered']);
    return findReply(getAsk(to))?.sent as Entry;
  };
  const checkStepDown = (starter: string, term: string, leader: string) => {
    const end = findEnd(leader);
    expect([end?.node, read(end).currentTerm]).toEqual([leader, +term]);
    const timeout = findTimeout(starter, +term);
    expectInOrder(timeout, end);
    const reset = trace.findLast(
      (entry) => entry.type === 'timer set' && entry.node === starter && entry.id < (timeout?.id ?? 0),
    );
    return listSent(leader, 'AppendEntries', getLedTerm(leader, end?.id ?? 0) ?? 0)
      .filter(
        ({ sent, end }) =>
          sent.to === starter && end && end.id > (reset?.id ?? 0) && end.id < (timeout?.id ?? 0),
      )
      .filter(({ fate }) => fate !== 'delivered')
      .map(({ fate }) => fate);
  };
  const checkSplit = (names: string) => {
    const { term } = read(asks[0]?.sent);
    expect(
      changes.filter(
        (entry) => isWin(entry) && read(entry).term === term && splitNames(names).includes(entry.node ?? ''),
      ),
    ).toEqual([]);
    const voters = servers.filter((node) =>
      splitNames(names).some((name) => name === node || oracle.findYes(node, name, term)),
    );
    expect(2 * voters.length).toBeGreaterThan(servers.length);
    const times = splitNames(names).map((node) => findTimeout(node, term)?.at);
    expect(times).not.toContain(undefined);
    return new Set(times).size;
  };
  /** `#` stands for one server or several, of each of which the claim must hold. */
  const ofEach = (pattern: string, check: (node: string, ...groups: string[]) => void): Claim => [
    new RegExp(pattern.replace('#', '(S\\d(?:(?:, S\\d)* and S\\d)?)')),
    (names, ...groups) => {
      for (const node of splitNames(names)) check(node, ...groups);
    },
  ];
  return [
    [/No server led when Alice asked/, () => expect(listLeaders(arrived.id)).toEqual([])],
    [
      /(S[S\d, and]+?) (?:each )?led term (\d+), but needed (a second server|2 more servers) to confirm that/,
      (names, term, needed) => {
        expect(splitNames(names)).toEqual(servers.filter((node) => getLedTerm(node, arrived.id) === +term));
        expect(needed.startsWith('2') ? 5 : 3).toBe(servers.length);
      },
    ],
    [
      /(S\d) sent heartbeats(?:, and (S\d) confirmed)?, but/,
      (node, helper) => {
        const event = ofCall.find(({ sent }) => sent.to === node)?.end?.event;
        asks = messages.filter(({ sent }) => sent.event === event && sent.kind === 'AppendEntries');
        expect(asks).toHaveLength(servers.length - 1);
        if (helper) expect(listConfirmers(oracle, outcome, node, done.id)).toContain(helper);
      },
    ],
    [
      /(S\d) asked for votes in term (\d+)(?:, and (S\d) voted for it)?, but/,
      (node, term, voter) => {
        asks = listSent(node, 'RequestVote', +term);
        expectInOrder(asks[1]?.sent, arrived);
        expect(oracle.findWin(node, +term)?.id ?? Infinity).toBeGreaterThan(done.id);
        if (voter) expect(read(getReply(voter)).voteGranted).toBe(true);
      },
    ],
    ofEach('# ignored it as (?:a leader|leaders)', (to) => {
      expect(getFates(to)).toEqual(['delivered', undefined]);
      expect(listLeaders(getAsk(to).end?.id ?? 0)).toContain(to);
    }),
    ofEach('the links? to # (?:was|were) cut', (to) => expect(getFates(to)).toContain('cut')),
    ofEach('# (?:was|were) down', (node) => {
      const all = asks.flatMap((ask) => [ask, findReply(ask)]);
      expect(all.filter((one) => one?.sent.to === node).map(getFate)).toContain('receiver down');
    }),
    ofEach('the heartbeats? to # (?:was|were) lost', (to) =>
      expect([getAsk(to).sent.kind, getFates(to)[0]]).toEqual(['AppendEntries', 'lost']),
    ),
    ofEach('the requests? to # (?:was|were) lost', (to) =>
      expect([getAsk(to).sent.kind, getFates(to)[0]]).toEqual(['RequestVote', 'lost']),
    ),
    ofEach('(?:the replies of )?#(?:’s reply was| were) lost', (to) =>
      expect(getFates(to)).toEqual(['delivered', 'lost']),
    ),
    ofEach('no reply from # had come yet', (to) => expect(getFates(to)).toContain('under way')),
    ofEach('(?:the replies of )?#(?:’s reply was| were) too late', (to) => {
      expect(read(getReply(to)).voteGranted).toBe(true);
      // It came once the candidate had given up that term.
      const { sent, end } = findReply(getAsk(to)) as TracedMessage;
      const { term } = read(sent);
      const hasMovedOn = changes.some(
        ({ node, id }) => node === sent.to && id > getAsk(to).sent.id && id < Number(end?.id),
      );
      const hasFollowed = messages.some(
        (one) =>
          one.sent.kind === 'AppendEntries' &&
          one.sent.to === sent.to &&
          read(one.sent).term === term &&
          one.fate === 'delivered' &&
          Number(one.end?.id) < Number(end?.id),
      );
      expect(hasMovedOn || hasFollowed).toBe(true);
    }),
    ofEach('# (?:was|were) already in term (\\d+)', (to, term) =>
      expect([read(getReply(to)).term, +term > read(getAsk(to).sent).term]).toEqual([+term, true]),
    ),
    ofEach('# had voted for (itself|themselves|S\\d)', (to, other) => {
      const { term } = read(getAsk(to).sent);
      expectInOrder(
        other.startsWith('S') ? oracle.findYes(to, other, term) : findTimeout(to, term),
        getReply(to),
      );
      expect(read(getReply(to))).toEqual({ term, voteGranted: false });
    }),
    [/The leader (S\d) crashed/, (node) => expect(findEnd(node)).toMatchObject({ node, type: 'crashed' })],
    [
      /(S\d)(?:, already in term \d+,)? timed out after (\d+) lost heartbeats? and started term (\d+), so (S\d) stepped down/,
      (starter, count, term, leader) =>
        expect(checkStepDown(starter, term, leader)).toEqual(Array(+count).fill('lost')),
    ],
    [
      /(S\d)(?:, already in term \d+,)? timed out while its link to (S\d) was cut and started term (\d+), so \2 stepped down/,
      (starter, leader, term) => expect([...new Set(checkStepDown(starter, term, leader))]).toEqual(['cut']),
    ],
    [
      /(S\d)(?:, already in term \d+,)? timed out and started term (\d+), so (S\d) stepped down/,
      checkStepDown,
    ],
    [
      /(S[S\d, and]+?) timed out at the same moment: a split vote, so they must try again in a later term/,
      (names) => expect(checkSplit(names)).toBe(1),
    ],
    [
      /(S[S\d, and]+?) each started that term: a split vote, so they must try again in a later term/,
      checkSplit,
    ],
    [
      /(S\d) won term (\d+) only ([\d.]+ m?s) after her request, and she doesn’t retry/,
      (node, term, duration) => {
        expect(ofCall.filter(({ sent }) => sent.kind === 'request')).toHaveLength(servers.length);
        const win = oracle.findWin(node, +term);
        expectInOrder(arrived, win, done);
        expect(Math.abs(((win?.at ?? 0) - outcome.startUs) / 1000 - parseMs(duration))).toBeLessThanOrEqual(
          0.5,
        );
      },
    ],
    [
      /All (three|5) servers were down/,
      (count) => expect(servers.filter((node) => isDown(node, arrived.id))).toHaveLength(Number(count) || 3),
    ],
    [
      /(S[S\d, and]+?) (?:was|were) still waiting for an election timeout/,
      (names) => expect(splitNames(names)).toEqual(servers.filter((node) => !isDown(node, arrived.id))),
    ],
  ];
}

/** Each tag stands for a sentence, which a claim checks against the trace. */
const TAG_PATTERNS = [
  ['forgotten vote', /and forgot/],
  ['no leader', /No server led/],
] as const;

function readStatus(oracle: Oracle, outcome: KeptOutcome) {
  const { servers, changes } = oracle;
  if (outcome.node === null) {
    const wins = changes.filter(
      (entry) =>
        isWin(entry) && `term/${read(entry).term}` === outcome.id && entry.event <= outcome.moment.view.index,
    );
    return { status: wins.length > 1 ? 'wrong' : 'right', listClaims: listTermClaims };
  }
  const { answer, arrived } = readRequest(oracle, outcome);
  const isInTime = answer !== undefined && answer.at + CLIENT_DELAY_US <= outcome.endUs;
  const terms = servers.map((node) => oracle.getLedTerm(node, isInTime ? answer.id : arrived.id));
  const metTerm = isInTime ? terms[servers.indexOf(answer.from)] : max(terms.filter((term) => term !== null));
  const hasRival = terms.filter((term) => term === metTerm).length > 1;
  const status = isInTime ? 'right' : 'error';
  return { status: hasRival ? 'wrong' : status, listClaims: isInTime ? listAnswerClaims : listFailureClaims };
}

describe.each(SIZES)('$servers.length servers under random faults, sliders and repairs', (size) => {
  const { servers, majority, system, seeds } = size;
  const plays = seeds.map((seed) => playRandomly(system, DESIGNS, seed));
  if (system === fiveServers) plays.push(playForgottenVote(fiveServers, BETWEEN_PAIRS));
  else plays.push(playScript(elections, DESIGNS, WINNER_VOTES_AGAIN));

  it('reports harm for exactly the terms in which the spec finds two leaders', () => {
    const counts = DESIGNS.map(() => 0);
    for (const { runs, session } of plays)
      for (const [row, run] of runs.entries()) {
        const wins = run.trace
          .filter(isWin)
          .map((entry) => ({ ...entry, value: read(entry) })) as unknown as Leader[];
        const terms = [...new Set(wins.map(({ value }) => value.term))].filter((term) =>
          findTwoLeaders(wins.filter(({ value }) => value.term === term)),
        );
        const reported = listFinalOutcomes(run).flatMap(({ node, id, status }) =>
          node === null && status === 'wrong' ? id : [],
        );
        expect(reported.sort()).toEqual(terms.map((term) => `term/${term}`).sort());
        expect(system.gauges.doubleTerms?.read(getFacts(session.runs[row]), 0).value).toBe(terms.length);
        counts[row] = (counts[row] ?? 0) + terms.length;
      }
    expect(counts.map((count) => count > 0)).toEqual([false, true, true]);
  });

  it('draws as leaders the servers that believe that they lead', () => {
    for (const { moment } of plays.flatMap(({ runs }) => runs.flatMap(listFinalOutcomes))) {
      const leaders = moment.view.nodes.flatMap((node) => {
        const state = getNodeState<ServerState>(node);
        return state?.role === 'leader' ? { node: node.id, term: state.currentTerm } : [];
      });
      expect((moment.facts as ElectionFacts).leaders).toEqual(leaders);
    }
  });

  it('adds up the time without a leader that can reach a majority', () => {
    for (const { runs, session } of plays)
      for (const [row, { trace }] of runs.entries()) {
        const { listLeaders, getLedTerm, isDown, findLast, changes } = createOracle(trace, servers);
        const linkChanges = trace.flatMap((entry) =>
          entry.type === 'command' && (entry.command.verb === 'cut' || entry.command.verb === 'heal')
            ? { ...entry, ...entry.command }
            : [],
        );
        const canFollow = (node: string, leader: string, before: number) =>
          node !== leader &&
          !isDown(node, before) &&
          (read(findLast(node, before, isTermWrite)).currentTerm ?? 0) <=
            Number(getLedTerm(leader, before)) &&
          linkChanges.findLast(
            ({ id, links }) => id < before && links.some(({ from, to }) => from === leader && to === node),
          )?.verb !== 'cut';
        const isLed = (before: number) =>
          listLeaders(before).some(
            (leader) => 1 + servers.filter((node) => canFollow(node, leader, before)).length >= majority,
          );
        const later = [...changes, ...linkChanges]
          .filter(({ id }) => id >= (changes.find(isWin)?.id ?? Infinity))
          .sort((a, b) => a.id - b.id);
        const totalUs = later.reduce(
          (sum, { id, at }, index) =>
            sum + (isLed(id + 1) ? 0 : (later[index + 1]?.at ?? session.nowUs) - at),
          0,
        );
        const { value } = system.gauges.leaderless?.read(getFacts(session.runs[row]), session.nowUs) ?? {};
        expect(value).toBe(Math.round(totalUs / 100_000) / 10);
      }
  });

  it('gives every outcome the status and the sentences that the raw trace supports', () => {
    const runs = [...plays.flatMap((play) => play.runs), ...playRareCases(system)];
    checkOutcomes(runs, ['forgotten vote', 'no leader'], (run) => {
      // Meeting two leaders of one term is wrong, with or without an answer.
      checkOperations({
        ...run,
        outcomes: new Map([...run.outcomes].filter(([{ status }]) => status !== 'wrong')),
      });
      const oracle = createOracle(run.trace, servers);
      return (outcome) => {
        const { text } = outcome.explain();
        expect(text).toBe(run.outcomes.get(outcome));
        expect(text.split(/\. /).length).toBeLessThanOrEqual(3);
        const [, before, started] = /already in term (\d+),.*? started term (\d+)/.exec(text) ?? [];
        if (before) expect(Number(before) + 1).toBe(Number(started));
        const { status, listClaims } = readStatus(oracle, outcome);
        // Among five servers, random play seldom makes a winner vote for its rival.
        const isExpected = ([pattern]: Claim) =>
          system === elections || !pattern.source.includes('after its win') || pattern.test(text);
        const tags = TAG_PATTERNS.flatMap(([tag, pattern]) => (pattern.test(text) ? tag : []));
        return { tags: [status, ...tags], claims: listClaims(oracle, outcome).filter(isExpected) };
      };
    });
  });
});

/** Plays what random changes rarely reach: equal timeouts, and no running server. */
function playRareCases(system: RunningSystem): RecordedRun[] {
  const crashes = Object.keys(system.crashable).flatMap((node) => [4, crash(node)]);
  return playScript(system, DESIGNS, [3, set('spread', 0), ...crashes, 3]).runs;
}

function playForgottenVote(system: RunningSystem, cutLinks: readonly string[]) {
  return playScript(system, DESIGNS, [3, ...cutLinks.map(cut), { type: 'act', action: 'restart' }, 4]);
}

it.each(SIZES)('says where the delay crosses the timeouts of $servers.length servers', (size) => {
  const system = {
    ...size.system,
    // A delay acts from the start here, and the first election is slower.
    getRequests: (index: number) => (index < 7 ? [] : [{ node: 'alice', op: { f: 'read' } }]),
  };
  checkLimit(system, [{ params: {} }], 'delay');
});

it('still shows two leaders of one term after all links were cut and healed', () => {
  const cuts = elections.cuttable.map(getLinkId).map(cut);
  const { session, runs } = playScript(elections, DESIGNS, [3, ...cuts, 4, REPAIR, 30]);
  expect(runs.map((run) => listFinalOutcomes(run).at(-1)?.status)).toEqual(['right', 'right', 'wrong']);
  expect(getFacts(session.runs[2])).toMatchObject({
    doubleTermCount: 1,
    leaders: [{ term: 2 }, { term: 2 }],
  });
});

it('shows the vote that Raft keeps, beside the term that another design loses', () => {
  const { session } = playForgottenVote(elections, ['S2-S3']);
  const statuses = session.runs.map(({ outcomes }) => outcomes.find(({ id }) => id === 'term/2')?.status);
  expect(statuses).toEqual(['right', 'wrong', 'wrong']);
});

it('elects two leaders by a forgotten vote at the first try, after any faults and their repair', () => {
  for (const seed of range(60)) {
    const session = new Session(elections, [{ params: { mutant: 'forgets-vote' } }]);
    const [run] = session.runs as [EndlessRun];
    const { drawChange, drawWaitUs } = createChangeSource(elections, seed);
    for (const _ of range(seed % 12)) {
      session.apply(drawChange());
      session.advance(session.nowUs + drawWaitUs());
    }
    session.apply({ type: 'repair' });
    const listFollowers = () => {
      const [leader, ...others] = getFacts(run).leaders;
      const { nodes } = run.getMoment().view;
      return nodes.filter((node) => {
        const state = getNodeState<ServerState>(node);
        return others.length === 0 && state?.role === 'follower' && state.currentTerm === leader?.term;
      });
    };
    // Two leaders of one term stay until another election, and a learner has then met the goal.
    while (listFollowers().length < 2 && getFacts(run).doubleTermCount === 0)
      session.advance(session.nowUs + second / 10);
    if (listFollowers().length < 2) continue;
    const fromUs = session.nowUs;
    session.apply({
      type: 'cut',
      link: listFollowers()
        .map(({ id }) => id)
        .join('-'),
    });
    session.apply({ type: 'act', action: 'restart' });
    session.advance(fromUs + 4 * second);
    const tags = run.outcomes.flatMap((outcome) => (outcome.startUs >= fromUs ? outcome.listTags() : []));
    expect(tags, `seed ${seed}`).toContain('forgotten vote');
  }
});

it('shows no harm for two leaders of different terms', () => {
  const { session, runs } = playScript(elections, DESIGNS, [3, cut('S1-S2'), cut('S1-S3'), 6]);
  expect(getFacts(session.runs[0])).toMatchObject({
    doubleTermCount: 0,
    leaders: [{ term: 1 }, { term: 2 }],
  });
  expect(listFinalOutcomes(runs[0] as RecordedRun).at(-1)?.status).toBe('right');
});

it('serves with three of five servers, and not with two', () => {
  const { session, runs, waitGaps } = playScript(fiveServers, DESIGNS, [3]);
  const statuses = ['S1', 'S2', 'S3'].map((node) => {
    session.apply({ type: 'crash', node });
    waitGaps(10);
    return listFinalOutcomes(runs[0] as RecordedRun).at(-1)?.status;
  });
  expect(statuses).toEqual(['right', 'right', 'error']);
});

it('keeps the state of every server small in long play', () => {
  const session = new Session(elections, DESIGNS);
  const { drawChange, drawWaitUs } = createChangeSource(elections, 1);
  while (session.nowUs < 900 * second) {
    session.apply(drawChange());
    session.advance(session.nowUs + drawWaitUs());
    for (const run of session.runs)
      for (const node of run.getMoment().view.nodes) expect(JSON.stringify(node).length).toBeLessThan(2000);
  }
});
