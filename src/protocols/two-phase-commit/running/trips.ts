/** Nora keeps booking trips, and Ben keeps buying seats. The designs differ in `givesUp` and `asksPeer`. */

import { defineLabels, TIMEOUT } from '#/engine/contracts/labels';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import { adapt, constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { twoPhaseCommit } from '..';
import lessonScenario from '../scenarios/two-phase-commit';
import {
  coordinator,
  customer,
  participant,
  SEND_INTERVAL_US,
  type TripDisk,
  type TripMessages,
  type TripParams,
  VOTE_TIMEOUT_US,
} from './roles';
import { createTripsJudge, type TripFacts, type TripTag } from './trips-judge';
import { tripsScene } from './trips-scene';

/** Ben and Nora take turns. A playground opens after an even number of gaps, and so in the middle of a trip. */
const GAP_US = 500 * ms;
const DELAY_MS = 320;
const CUSTOMER_LATENCY = constantLatency(60 * ms);
const SERVER_LINKS = [
  ['site', 'hotel'],
  ['site', 'airline'],
  ['hotel', 'airline'],
] as const;

const labels = defineLabels<TripMessages, TripDisk>({
  title: twoPhaseCommit.labels.title,
  icons: twoPhaseCommit.labels.icons,
  messages: {
    trip: 'trip request',
    answer: 'answer',
    prepare: 'prepare request',
    yes: 'yes vote',
    no: 'no vote',
    commit: 'commit message',
    abort: 'abort message',
    inquiry: 'request for the decision',
    purchase: 'seat request',
    sold: 'ticket',
    busy: 'refusal',
  },
  operations: { book: 'trip', buy: 'seat request' },
  writes: { committed: 'logs a commit', booking: 'saves its booking', closed: 'closes the vote' },
  timers: { timeout: TIMEOUT, send: 'send timer', retry: 'retry timer', 'give-up': 'give-up timer' },
});

const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

function describeDelay({ delay = 0 }: SliderValues) {
  const roundTripUs = 2 * delay * ms;
  const lockUs = roundTripUs + SEND_INTERVAL_US;
  return {
    text:
      roundTripUs > VOTE_TIMEOUT_US
        ? `Votes take ${formatMs(roundTripUs / ms)}. The site waits ${formatDuration(VOTE_TIMEOUT_US)} for them.`
        : `A commit locks the airline for ${formatMs(lockUs / ms)}. Trips are 1 s apart.`,
    isCrossed: lockUs > 2 * GAP_US,
  };
}

export const trips: RunningSystem<TripFacts, TripTag> = {
  module: {
    ...twoPhaseCommit,
    labels,
    protocol: defineProtocol<TripMessages, TripParams, TripDisk>({
      name: twoPhaseCommit.protocol.name,
      assumes: twoPhaseCommit.protocol.assumes,
      roles: { coordinator, participant, customer },
      params: { givesUp: false, asksPeer: false },
    }),
  },
  scenario: adapt(lessonScenario, {
    nodes: [...lessonScenario.nodes, { id: 'nora', role: 'customer', label: 'Nora' }],
    links: [
      ...SERVER_LINKS.map(([a, b]) => link(a, b, constantLatency(DELAY_MS * ms))),
      link('nora', 'site', CUSTOMER_LATENCY),
      link('ben', 'airline', CUSTOMER_LATENCY),
    ],
    playbackUsPerSecond: 500 * ms,
    workload: [],
    script: [],
    knobs: [],
  }) as Scenario,
  scene: tripsScene,
  lanes: ['nora', 'hotel', 'site', 'airline', 'ben'],
  nameMessage: ({ kind }) => ({ inquiry: 'ask', purchase: 'buy', busy: 'no seat' })[kind] ?? kind,
  clientGroups: [
    { label: 'Nora', nodes: ['nora'] },
    { label: 'Ben', nodes: ['ben'] },
  ],
  statusNames: { right: 'booked', unknown: 'trip in doubt', error: 'not booked', wrong: 'trip broken' },
  gapUs: GAP_US,
  recentCount: 4,
  getRequests: (index) => [
    index % 2 === 1
      ? { node: 'nora', op: { f: 'book', value: 'trip' } }
      : { node: 'ben', op: { f: 'buy', value: 'seat' } },
  ],
  actions: {},
  gauges: {
    broken: { isTotal: true, read: ({ brokenCount }) => readCount(brokenCount, 'failed') },
    blocked: { isTotal: true, read: ({ blockedCount }) => readCount(blockedCount, 'waiting') },
  },
  sliders: {
    loss: createLossSlider(SERVER_LINKS),
    // No value makes a lock end exactly when the next trip or a timeout comes.
    delay: {
      label: 'Link delay',
      min: 120,
      max: 620,
      step: 100,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(SERVER_LINKS, delayMs)],
      describeLimit: describeDelay,
    },
  },
  crashable: { site: [52, 0], hotel: [-32, -42], airline: [32, -42] },
  cuttable: SERVER_LINKS,
  createJudge: (_params, report) => createTripsJudge(report),
};
