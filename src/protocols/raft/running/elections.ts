/**
 * Three or five servers that keep electing leaders, while Alice reads once per second. Its designs differ in `winsAlone` and
 * `mutant`. Nothing is written, so the logs stay empty, and never decide a vote.
 */

import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem } from '#/engine/running/running-system';
import { adapt, constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, defineProtocol, type Entry, type Micros, nodeId } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { DEFAULT_PARAMS, raft } from '..';
import lessonScenario from '../scenarios/raft';
import { server } from '../server';
import { ELECTION_TIMER } from '../term-and-timers';
import type { RaftDisk, RaftMessages, RaftParams } from '../types';
import { createElectionJudge, type ElectionFacts, type ElectionTag } from './election-judge';
import type { ServerCount } from './election-log';
import { createElectionsScene, LAYOUTS, nameMessage } from './elections-scene';
import { probe } from './probe';

/** Both the shortest election timeout, and how long Alice waits. */
const TIMEOUT_MS = 1000;
const CLIENT_DELAY_US = 10 * ms;
const DEFAULT_DELAY_MS = 150;
/** S1's first vote requests then arrive before any other timeout. */
const FIRST_TIMEOUT_US = 800 * ms;
/** The first election is over by then. */
const FIRST_REQUEST = 2;
/** Longer than the longest election timeout and any round trip that lets Alice get an answer. */
const HEAD_START_MS = 4000;
/** Of three, S2 and S3 first draw timeouts of 1,241 and 1,650 ms, so the first crash brings no split vote. */
const SEEDS: Readonly<Record<ServerCount, number>> = { 3: 870, 5: 337 };

/** With any seed, S1 is the only leader of term 1 in every design. */
const electingServer: typeof server = {
  ...server,
  init(ctx) {
    const state = server.init(ctx);
    if (ctx.self === 'S1' && state.currentTerm === 0) ctx.after(ELECTION_TIMER, FIRST_TIMEOUT_US);
    return state;
  },
};

const reboot = (node: string): Command[] => [
  { verb: 'crash', node: nodeId(node), disk: 'kept' },
  { verb: 'restart', node: nodeId(node) },
];

/** Restarts a leader with one long election timeout, so that a follower asks for votes first, whatever it has drawn. */
const rebootLeader = (node: string): Command[] => [
  { verb: 'set', param: 'electionMinUs', value: HEAD_START_MS * ms },
  ...reboot(node),
  { verb: 'set', param: 'electionMinUs', value: TIMEOUT_MS * ms },
];

const isVoteGiven = (entry: Entry): boolean =>
  entry.type === 'sent' && entry.kind === 'Vote' && (entry.body as RaftMessages['Vote']).voteGranted;

function readLeaderless({ leaderlessUs, leaderlessFromUs }: ElectionFacts, nowUs: Micros): Reading {
  const value = Math.round((leaderlessUs + nowUs - (leaderlessFromUs ?? nowUs)) / (100 * ms)) / 10;
  const text = String(value < 100 ? value : Math.round(value));
  return { value, text, tone: leaderlessFromUs === null ? 'plain' : 'waiting' };
}

function describeTimeouts(delayMs: number, spreadMs: number): string {
  const longest = spreadMs > 0 ? ` to ${(TIMEOUT_MS + spreadMs) / 1000}` : '';
  return `Round trip: ${(2 * delayMs) / 1000} s. Timeouts: Alice 1 s, election 1${longest} s (${HEAD_START_MS / 1000} s once, after “Restart the leader”).`;
}

/** Returns the system with this many servers, all linked to each other. */
export function createElections(serverCount: ServerCount): RunningSystem<ElectionFacts, ElectionTag> {
  const layout = LAYOUTS[serverCount];
  const servers = Object.keys(layout.seats);
  const serverLinks = servers.flatMap((a, index) => servers.slice(index + 1).map((b) => [a, b] as const));
  return {
    module: {
      ...raft,
      protocol: defineProtocol<RaftMessages, RaftParams, RaftDisk>({
        name: raft.protocol.name,
        assumes: raft.protocol.assumes,
        params: DEFAULT_PARAMS,
        roles: { client: probe, server: electingServer },
      }),
    },
    scenario: adapt(lessonScenario, {
      seed: SEEDS[serverCount],
      nodes: [
        ...servers.map((id) => ({ id, role: 'server' })),
        { id: 'alice', role: 'client', label: 'Alice' },
      ],
      links: [
        ...serverLinks.map(([a, b]) => link(a, b, constantLatency(DEFAULT_DELAY_MS * ms))),
        ...servers.map((id) => link('alice', id, constantLatency(CLIENT_DELAY_US))),
      ],
      params: {
        electionMinUs: TIMEOUT_MS * ms,
        electionMaxUs: 2 * TIMEOUT_MS * ms,
        // Each read sends heartbeats too. At exactly 500 ms, every second heartbeat would be sent twice.
        heartbeatUs: 510 * ms,
        timeoutUs: TIMEOUT_MS * ms,
        writesNoOp: false,
        isEndless: true,
      },
      playbackUsPerSecond: 600 * ms,
      workload: [],
      script: [],
      knobs: [],
    }) as Scenario,
    scene: createElectionsScene(layout),
    lanes: ['alice', ...servers],
    nameMessage,
    clientGroups: [{ label: 'Alice', nodes: ['alice'] }],
    statusNames: { right: 'answered', error: 'no answer', wrong: 'two leaders in one term' },
    gapUs: second,
    recentCount: 10,
    getRequests: (index) => (index < FIRST_REQUEST ? [] : [{ node: 'alice', op: { f: 'read' } }]),
    gauges: {
      doubleTerms: {
        isTotal: true,
        read: ({ doubleTermCount: value }) => ({
          value,
          text: String(value),
          tone: value > 0 ? 'failed' : 'plain',
        }),
      },
      leaderless: { isTotal: true, read: readLeaderless },
    },
    actions: {
      restart: {
        label: 'Restart the leader, then the next voter',
        requests: [],
        getCommands: ({ leaders }) => leaders.flatMap(({ node }) => rebootLeader(node)),
        react: (entry) => (isVoteGiven(entry) ? reboot(entry.node ?? '') : []),
      },
    },
    sliders: {
      loss: createLossSlider(serverLinks),
      spread: {
        label: 'Timeout spread',
        min: 0,
        max: 2000,
        step: 100,
        defaultValue: TIMEOUT_MS,
        format: (spreadMs) => `${spreadMs / 1000} s`,
        getCommands: (spreadMs) => [
          { verb: 'set', param: 'electionMaxUs', value: (TIMEOUT_MS + spreadMs) * ms },
        ],
      },
      delay: {
        label: 'Link delay',
        min: 50,
        max: 1000,
        step: 50,
        defaultValue: DEFAULT_DELAY_MS,
        format: formatMs,
        getCommands: (delayMs) => [setDelay(serverLinks, delayMs)],
        describeLimit: ({ delay = 0, spread = 0 }) => ({
          text: describeTimeouts(delay, spread),
          isCrossed: 2 * delay >= TIMEOUT_MS,
        }),
      },
    },
    crashable: Object.fromEntries(Object.entries(layout.seats).map(([id, seat]) => [id, seat.crashButton])),
    cuttable: serverLinks,
    createJudge: (_, report) => createElectionJudge(servers, report),
  };
}
