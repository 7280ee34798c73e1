/** Alice keeps ordering from three servers, and Bob keeps reading the latest order. The designs differ in `mutant`. */

import { defineLabels, TIMEOUT } from '#/engine/contracts/labels';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem } from '#/engine/running/running-system';
import { adapt, constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, defineProtocol, type Entry, type EntryOf } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { raft } from '..';
import lessonScenario from '../scenarios/raft-log';
import { createOrderJudge, type OrderFacts, type OrderTag } from './order-judge';
import {
  type OrderDisk,
  type OrderMessages,
  type OrderParams,
  orderClient,
  orderServer,
  TIMEOUT_US,
} from './order-roles';
import { nameCopy, ordersScene } from './orders-scene';

const SERVERS = ['S1', 'S2', 'S3'];
const CLIENTS = ['alice', 'bob'];
const SERVER_LINKS = [
  ['S1', 'S2'],
  ['S1', 'S3'],
  ['S2', 'S3'],
] as const;
const DELAY_MS = 160;
const CLIENT_DELAY_US = 10 * ms;
/** The first election is over by then. */
const FIRST_REQUEST = 2;

function nameMessage(message: EntryOf<'sent'>): string {
  const { kind, body } = asMessage<OrderMessages>(message);
  if (kind === 'request') return body.order === null ? 'read' : `#${body.order}`;
  if (kind === 'Vote') return body.voteGranted ? 'yes' : 'no';
  if (kind === 'Appended') return body.round > 0 ? 'confirm' : `no, term ${body.term}`;
  if (kind === 'AppendEntries') return nameCopy(body.log) ?? 'heartbeat';
  return kind === 'RequestVote' ? 'vote?' : '';
}

function restartAfterSaving(entry: Entry): Command[] {
  if (entry.type !== 'sent' || entry.to !== 'alice') return [];
  return [
    { verb: 'crash', node: entry.from, disk: 'kept' },
    { verb: 'restart', node: entry.from },
  ];
}

const readHarm = (value: number): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? 'failed' : 'plain',
});

export const orders: RunningSystem<OrderFacts, OrderTag> = {
  module: {
    ...raft,
    isRoutine(message) {
      const { kind, body } = asMessage<OrderMessages>(message);
      return kind === 'Appended' || (kind === 'AppendEntries' && !nameCopy(body.log));
    },
    labels: defineLabels<OrderMessages, OrderDisk>({
      title: raft.labels.title,
      messages: {
        request: 'request',
        answer: 'answer',
        RequestVote: 'vote request',
        Vote: 'vote',
        AppendEntries: 'copy',
        Appended: 'reply',
      },
      operations: { write: 'order', read: 'read' },
      writes: { 'term and vote': 'saves its term', log: 'saves its log' },
      timers: { election: 'election timer', heartbeat: 'heartbeat timer', timeout: TIMEOUT },
    }),
    protocol: defineProtocol<OrderMessages, OrderParams, OrderDisk>({
      name: raft.protocol.name,
      assumes: raft.protocol.assumes,
      roles: { client: orderClient, server: orderServer },
      params: { mutant: 'none', electionMaxUs: 2 * TIMEOUT_US },
    }),
  },
  scenario: adapt(lessonScenario, {
    // S2 and S3 first draw timeouts of 1,241 and 1,650 ms, so S2 follows S1 without a split vote.
    seed: 870,
    nodes: lessonScenario.nodes.filter(({ id }) => [...SERVERS, ...CLIENTS].includes(id)),
    links: [
      ...SERVER_LINKS.map(([a, b]) => link(a, b, constantLatency(DELAY_MS * ms))),
      ...CLIENTS.flatMap((client) => SERVERS.map((id) => link(client, id, constantLatency(CLIENT_DELAY_US)))),
    ],
    params: {},
    durable: {},
    playbackUsPerSecond: 600 * ms,
    workload: [],
    script: [],
    knobs: [],
  }) as Scenario,
  scene: ordersScene,
  lanes: ['alice', ...SERVERS, 'bob'],
  nameMessage,
  clientGroups: [
    { label: 'Alice', nodes: ['alice'] },
    { label: 'Bob', nodes: ['bob'] },
  ],
  statusNames: {
    right: 'answered',
    error: 'no answer, no effect',
    unknown: 'no answer, maybe saved',
    wrong: 'order skipped, or stale read',
  },
  gapUs: second,
  recentCount: 5,
  getRequests: (index) =>
    index < FIRST_REQUEST
      ? []
      : [
          { node: 'alice', op: { f: 'write' } },
          { node: 'bob', op: { f: 'read' }, afterUs: 500 * ms },
        ],
  actions: {
    restart: { label: 'Restart the leader after “saved”', requests: [], react: restartAfterSaving },
  },
  gauges: {
    skipped: { isTotal: true, read: ({ skippedCount }) => readHarm(skippedCount) },
    stale: { isTotal: true, read: ({ staleCount }) => readHarm(staleCount) },
  },
  sliders: {
    loss: createLossSlider(SERVER_LINKS),
    delay: {
      label: 'Link delay',
      min: 60,
      max: 560,
      step: 100,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(SERVER_LINKS, delayMs)],
      describeLimit: ({ delay = 0 }) => ({
        text: `Round trip: ${(2 * delay) / 1000} s. Timeouts: clients 1 s, election 1 to 2 s.`,
        isCrossed: 2 * delay * ms >= TIMEOUT_US,
      }),
    },
  },
  crashable: { S1: [-50, -18], S2: [-52, 0], S3: [52, 0] },
  cuttable: SERVER_LINKS,
  createJudge: (_params, report) => createOrderJudge(report),
};
