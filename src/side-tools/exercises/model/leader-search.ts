/**
 * Generates and shrinks the runs of the `leaders` and `elections` searches. Each run is a list of moves for the
 * leader adversary, and depends only on the program, the seed and its index.
 */

import { createRng, pickLogUniform, pickOne, type Rng } from '#/engine/search/fuzz/rng';
import { ddmin } from '#/engine/search/shrink/ddmin';
import type { FuzzCase } from '#/engine/search/trial';
import type { Entry, Invocation, Micros } from '#/engine/sim';
import { oneWay } from './author';
import { judgeTrial, type TrialResult } from './judge-trial';
import {
  type Action,
  type AdversaryMove,
  type Cluster,
  findCrashPoints,
  LeaderAdversary,
  type Trigger,
} from './leader-adversary';
import type { Program } from './program';
import { type FaultModel, generateWorkload } from './random-workload';
import type { NamedTrial } from './test-part';

interface Plan extends FuzzCase {
  readonly moves: readonly AdversaryMove[];
}

/** Moves that belong together, without their random numbers. */
type Pattern = readonly (readonly [on: Trigger, action: Action, maxWaitMs?: number])[];

const NETWORK_PATTERNS: readonly Pattern[] = [
  [['election won', 'isolate']],
  [['election won', 'cut one link']],
  [['election won', 'delay incoming']],
  [['election won', 'pause']],
];

const REQUEST_PATTERNS: readonly Pattern[] = [
  [['request', 'isolate']],
  [['apply', 'isolate']],
  [['request', 'cut one link']],
  [['request', 'cut outgoing']],
  [['request', 'delay outgoing']],
  [['request', 'delay incoming']],
  [['request', 'pause']],
  // An entry is committed on a bare majority, and the server without it may be the next candidate.
  [
    ['request', 'cut one link'],
    ['apply', 'isolate'],
  ],
  // The same, but an old message reaches the follower first.
  [
    ['request', 'cut one link'],
    ['time', 'hold outgoing', 0],
    ['apply', 'nothing'],
    ['apply', 'release'],
    ['time', 'isolate', 30],
  ],
  // Replies reach a leader after it has been replaced.
  [
    ['request', 'hold incoming'],
    ['apply', 'isolate'],
    ['apply', 'nothing'],
    ['time', 'isolate follower', 0],
    ['time', 'release', 0],
  ],
];

const CRASH_PATTERNS: readonly Pattern[] = [
  [['election won', 'restart']],
  [['write', 'restart']],
  [['write', 'cut one link']],
  [['apply', 'restart all']],
  [
    ['request', 'cut one link'],
    ['apply', 'restart all'],
    ['time', 'isolate', 0],
  ],
  [
    ['request', 'crash follower in handler'],
    ['apply', 'isolate'],
  ],
  // A follower replies, and means to save a moment later.
  [
    ['request', 'cut one link'],
    ['reply', 'restart'],
    ['apply', 'isolate'],
  ],
];

/**
 * Figure 8 of the Raft paper with three servers, and two more terms in which its first leader returns with a
 * shorter log. Only two servers are connected at a time, so their logs decide which of them wins.
 */
const FORMER_LEADER: Pattern = [
  // P collects entries that no other server has. Q is elected, and gets one such entry.
  ['request', 'isolate', 3000],
  ['time', 'clients reach subject', 0],
  ['time', 'clients reach all', 1300],
  ['request', 'isolate', 3000],
  ['time', 'clients reach none', 0],
  // P is elected again, and copies its old entries to R. One of R's replies is held.
  ['election won', 'nothing', 4000],
  ['time', 'hold incoming', 400],
  // R elects Q again, and Q overwrites P's entries, but not R's.
  ['time', 'isolate', 250],
  ['election won', 'isolate follower', 4000],
  // P is elected a third time. It gets a request that it can't replicate, and then the old replies.
  ['time', 'isolate', 400],
  ['election won', 'nothing', 4000],
  ['time', 'hold incoming', 300],
  ['time', 'clients reach all', 100],
  ['request', 'cut outgoing', 2000],
  ['time', 'release', 0],
];

/** A server wins without the third server's knowledge, and the third then asks for votes in the same term. */
const FORGOTTEN_VOTE: readonly Pattern[] = (['isolate', 'isolate follower'] as const).flatMap(
  (isolation): Pattern[] => [
    [
      ['time', 'cut one link', 0],
      ['election won', isolation],
      ['time', 'restart all', 0],
    ],
    [
      ['time', 'crash follower in handler', 0],
      ['election won', isolation],
    ],
  ],
);

/** The same, but the winner crashes before it can save anything else, and the third server asks the winner. */
const FORGOTTEN_OWN_VOTE: Pattern = [
  ['campaign', 'crash on winning'],
  ['election won', 'isolate follower'],
];

/** One election run in this many plays `FORGOTTEN_OWN_VOTE`. */
const OWN_VOTE_PERIOD = 24;
/** One leader run in this many plays `FORMER_LEADER`. */
const FORMER_LEADER_PERIOD = 12;
const MAX_MOVES = 7;
const ELECTION_RUN_US = 2_000_000;
const MAX_SHRINK_EVENTS = 20_000;
/** While shrinking, a candidate may fail this much later than the best run so far. */
const SLACK_US = 500_000;
/** Without an early move, the later ones meet other timings. So a shorter plan is also tried with these seeds. */
const SHRINK_SEEDS = [1, 2];

const toMoves = (rng: Rng, pattern: Pattern): AdversaryMove[] =>
  pattern.map(([on, action, maxWaitMs]) => ({
    on,
    action,
    selector: rng(600),
    durationUs: 1_000 * Math.round(pickLogUniform(rng, 60, 1_900)),
    ...(maxWaitMs !== undefined && { maxWaitUs: 1_000 * maxWaitMs }),
  }));

/** Returns neighbouring calls of the pool, which tend to use the same data, at a slow or a fast pace. */
function generateCalls(rng: Rng, callPool: readonly Invocation[], count: number): Invocation[] {
  const start = rng(Math.max(1, callPool.length - count));
  return generateWorkload(rng, callPool.slice(start, start + count), count);
}

export class LeaderSearch {
  private readonly cluster: Cluster;
  private readonly hasCrashes: boolean;

  /** @param trace Of the run without faults. */
  constructor(
    private readonly program: Program,
    private readonly model: FaultModel,
    trace: readonly Entry[],
    private readonly seed: number,
  ) {
    const clients = [...new Set(model.callPool.map(({ node }) => node))];
    this.cluster = { servers: model.mayCrash, clients, ...findCrashPoints(trace) };
    this.hasCrashes = model.verbs.includes('crash');
  }

  /** Returns a run with calls, in which one leader after another meets a fault. */
  getLeaderTrial(index: number): NamedTrial {
    const rng = createRng(this.seed, index);
    const { callPool } = this.model;
    const hasCalls = callPool.length > 0;
    const seed = rng(1 << 20);
    if (hasCalls && index % FORMER_LEADER_PERIOD === FORMER_LEADER_PERIOD - 1) {
      const calls = generateCalls(rng, callPool, 8).map((call) => ({ ...call, at: 1_000_000 }));
      const moves = toMoves(rng, FORMER_LEADER);
      return this.toTrial('a former leader that is elected again', { seed, faults: [], calls, moves });
    }
    const allowed = [
      ...NETWORK_PATTERNS,
      ...(hasCalls ? REQUEST_PATTERNS : []),
      ...(this.hasCrashes ? CRASH_PATTERNS : []),
    ];
    // Each run uses only a few patterns (swarm testing), so that repetitions of one pattern are likely.
    const patterns = Array.from({ length: 1 + rng(3) }, () => pickOne(rng, allowed));
    const moves = rng(5) === 0 ? toMoves(rng, [['time', 'jitter', 0]]) : [];
    for (const count = 2 + rng(MAX_MOVES - 2); moves.length < count; )
      moves.push(...toMoves(rng, pickOne(rng, patterns)));
    const calls = generateCalls(rng, callPool, 4 + moves.length);
    return this.toTrial('faults aimed at the leader', { seed, faults: [], calls, moves });
  }

  /** Returns a short run without calls, in which slow links or restarts disturb the first elections. */
  getElectionTrial(index: number): NamedTrial {
    const rng = createRng(~this.seed, index);
    const { servers } = this.cluster;
    const base = { seed: rng(1 << 20), calls: [] };
    const isOwnVoteRun = index % OWN_VOTE_PERIOD === 1;
    if (this.hasCrashes && (isOwnVoteRun || index % 3 === 0)) {
      const moves = toMoves(rng, isOwnVoteRun ? FORGOTTEN_OWN_VOTE : pickOne(rng, FORGOTTEN_VOTE));
      return this.toTrial('restarts during an election', { ...base, faults: [], moves }, ELECTION_RUN_US);
    }
    const faults = oneWay(servers, servers)
      .filter(({ from, to }) => from !== to && rng(3) > 0)
      .map((link) => ({
        at: 0,
        command: { verb: 'rule', links: [link], rules: { delayUs: 10_000 * (1 + rng(60)) } } as const,
      }));
    const restarts = this.hasCrashes ? rng(2) * (1 + rng(4)) : 0;
    const moves = toMoves(rng, Array(restarts).fill(['write', 'restart']));
    return this.toTrial('slow links during an election', { ...base, faults, moves }, ELECTION_RUN_US);
  }

  private toTrial(name: string, plan: Plan, endUs?: Micros): NamedTrial {
    return {
      ...plan,
      name,
      judge: (trace) => this.judge(plan, trace, endUs),
      shrink: (outcome) => this.shrink(plan, outcome),
    };
  }

  /** @param endUs Ends the run early, so that only safety can be judged. */
  private judge(plan: Plan, trace: Entry[], endUs?: Micros): TrialResult {
    const createAdversary = () => new LeaderAdversary(this.cluster, plan.moves);
    if (endUs === undefined) return judgeTrial(this.program, plan, { trace, createAdversary });
    const outcome = judgeTrial(this.program, plan, { trace, createAdversary, endUs });
    return outcome.isSafetyViolation ? outcome : { ...outcome, violation: null };
  }

  /**
   * Removes moves and calls. A move still finds its moment when an earlier one is gone, which a timed fault
   * doesn't, so this gets much further than shrinking the resulting faults alone.
   */
  private *shrink(
    plan: Plan,
    outcome: TrialResult,
  ): Generator<undefined, { trial: FuzzCase; outcome: TrialResult }> {
    const { violation, isSafetyViolation } = outcome;
    let best = { plan, outcome };
    let events = 0;
    const tryPlan = (candidate: Plan): boolean => {
      if (events > MAX_SHRINK_EVENTS) return false;
      const result = this.judge(
        candidate,
        [],
        isSafetyViolation ? best.outcome.stoppedAt + SLACK_US : undefined,
      );
      events += result.events;
      if (result.violation?.property !== violation?.property) return false;
      best = { plan: candidate, outcome: result };
      return true;
    };
    yield* ddmin(plan.moves, (moves) =>
      [best.plan.seed, ...SHRINK_SEEDS].some((seed) => tryPlan({ ...best.plan, moves, seed })),
    );
    yield* ddmin(plan.calls, (calls) => tryPlan({ ...best.plan, calls }));

    const { steps, stoppedAt, endUs } = best.outcome;
    const faults = steps.map(({ at, command }) => ({ at, command }));
    return {
      trial: { seed: best.plan.seed, calls: best.plan.calls, faults },
      outcome: { ...best.outcome, endUs: isSafetyViolation ? stoppedAt + SLACK_US : endUs },
    };
  }
}
