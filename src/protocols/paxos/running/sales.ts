/** Ann and Bob compete for one seat after another. The designs differ in `backoffUs` and `hasLeader`. */

import { defineLabels, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import { adapt, constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { paxos } from '..';
import lessonScenario from '../scenarios/paxos-crash';
import type { PaxosParams } from '../types';
import {
  ACCEPTORS,
  type SaleDisk,
  type SaleMessages,
  type SaleParams,
  SERVERS,
  seatAcceptor,
  server,
  shop,
} from './roles';
import { createSalesJudge, type SaleFacts, type SaleTag } from './sales-judge';
import { salesScene } from './sales-scene';

const DELAY_MS = 100;
const BOB_STARTS_MS = 450;
const PARAMS: SaleParams = {
  ...(paxos.protocol.params as unknown as PaxosParams),
  diskWriteUs: 150 * ms,
  bobStartsUs: BOB_STARTS_MS * ms,
  hasLeader: false,
};
const LINKS = [...SERVERS.flatMap((a) => ACCEPTORS.map((b) => [a, b] as const)), SERVERS];

const labels = defineLabels<SaleMessages, SaleDisk>({
  title: paxos.labels.title,
  icons: paxos.labels.icons,
  messages: {
    open: 'start of a sale',
    close: 'end of a sale',
    heartbeat: 'heartbeat',
    prepare: 'prepare request',
    promise: reply('promise', ({ n }) => `promise #${n}`),
    accept: 'accept request',
    accepted: reply('accept reply', ({ n }) => `accepted #${n}`),
    rejection: reply('rejection', ({ n }) => `rejected #${n}`),
  },
  operations: { sell: 'sale' },
  writes: {
    seat: 'begins a new seat',
    promised: 'saves its promise',
    ballot: 'begins a ballot',
    accepted: 'saves what it has accepted',
  },
  timers: {
    retry: 'retry timer',
    answer: WORK,
    booking: 'booking timer',
    close: 'sale timer',
    heartbeat: 'heartbeat timer',
    takeover: TIMEOUT,
  },
});

export const sales: RunningSystem<SaleFacts, SaleTag> = {
  module: {
    ...paxos,
    labels,
    protocol: defineProtocol<SaleMessages, SaleParams, SaleDisk>({
      name: paxos.protocol.name,
      assumes: paxos.protocol.assumes,
      roles: { proposer: server, acceptor: seatAcceptor, shop },
      params: PARAMS,
    }),
  },
  scenario: adapt(lessonScenario, {
    nodes: [...lessonScenario.nodes, { id: 'shop', role: 'shop', label: 'Sale' }],
    links: [
      ...LINKS.map(([a, b]) => link(a, b, constantLatency(DELAY_MS * ms))),
      ...SERVERS.map((node) => link('shop', node, constantLatency(ms))),
    ],
    playbackUsPerSecond: 450 * ms,
    workload: [],
    script: [],
    knobs: [],
  }) as Scenario,
  scene: salesScene,
  lanes: ['shop', 'ann', ...ACCEPTORS, 'bob'],
  nameMessage: ({ kind, body }) =>
    kind === 'prepare' || kind === 'accept' ? `${kind} #${(body as SaleMessages['prepare']).n}` : '',
  clientGroups: [{ label: 'Seats', nodes: ['shop'] }],
  statusNames: { right: 'seat sold', error: 'seat unsold', wrong: 'seat sold twice' },
  gapUs: 2 * second,
  recentCount: 3,
  getRequests: () => [{ node: 'shop', op: { f: 'sell', value: 'seat' } }],
  actions: {},
  gauges: {
    unsold: {
      isTotal: true,
      read: ({ unsoldCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'waiting' : 'plain',
      }),
    },
    ballots: {
      isTotal: true,
      read: ({ ballotCount: value }) => ({ value, text: String(value), tone: 'plain' }),
    },
  },
  sliders: {
    bob: {
      label: 'Bob starts after',
      min: 0,
      max: BOB_STARTS_MS,
      step: 30,
      defaultValue: BOB_STARTS_MS,
      format: formatMs,
      getCommands: (value) => [{ verb: 'set', param: 'bobStartsUs', value: value * ms }],
    },
    // Even the slowest ballot ends within the proposer's timeout.
    delay: {
      label: 'Network delay',
      min: 40,
      max: 160,
      step: 20,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (value) => [setDelay(LINKS, value)],
    },
  },
  crashable: { ann: [-18, -32], bob: [18, -32], S1: [76, -10], S2: [62, -24], S3: [76, 12] },
  cuttable: LINKS,
  createJudge: (design, report) => createSalesJudge({ ...PARAMS, ...design }, report),
};
