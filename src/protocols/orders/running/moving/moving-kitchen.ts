/** Three phones keep ordering, while Sam keeps moving. The designs differ in `hasCache` and `closesWhenQuiet`. */

import type { ProtocolModule } from '#/engine/contracts';
import { formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, Request, RunningSystem, Slider, SliderValues } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { orders } from '../..';
import lessonScenario from '../../scenarios/topology-does-not-change';
import { type OrdersDisk, type OrdersMessages, SERVER_ROLE } from '../../types';
import { formatSeconds } from './explain-order';
import { createMovesJudge, type MoveFacts, type MoveTag } from './moves-judge';
import { movesScene } from './moves-scene';
import {
  busyPhone,
  followingBook,
  MOVING_PARAMS,
  type MovingParams,
  PHONES,
  reopeningKitchen,
  STREETS,
} from './roles';

/** With a beat that divides the TTL, no order would use a copy's last moments, and a drain of one TTL would look safe. */
const GAP_MS = 700;
const DELAY_MS = 200;
const LINKS = PHONES.flatMap((phone) => ['book', ...STREETS].map((other) => [phone, other] as const));

const module: ProtocolModule = {
  ...orders,
  protocol: defineProtocol<OrdersMessages, MovingParams, OrdersDisk>({
    name: orders.protocol.name,
    roles: { app: busyPhone, 'address book': followingBook, [SERVER_ROLE]: reopeningKitchen },
    assumes: orders.protocol.assumes,
    params: MOVING_PARAMS,
  }),
};

const scenario = defineScenario({
  protocol: 'orders',
  name: 'moving-kitchen',
  title: 'A kitchen that keeps moving',
  summary: 'Three phones keep ordering pizzas, while Sam moves back and forth between two streets.',
  seed: 1,
  nodes: lessonScenario.nodes,
  links: LINKS.map(([phone, other]) => link(phone, other, constantLatency(DELAY_MS * ms))),
  // Even the slowest answer comes in time.
  params: { timeoutUs: 3 * second },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: second,
  knobs: [],
  actions: [],
  spec: 'moved',
});

/** The phones begin one after another, so that their copies expire at different times. */
function getRequests(index: number, { pause = GAP_MS }: SliderValues): Request[] {
  if (index % (pause / GAP_MS) !== 0) return [];
  return PHONES.flatMap((node, i) =>
    index < 2 * i ? [] : { node, op: { f: 'order', value: 1 }, afterUs: (100 + 200 * i) * ms },
  );
}

const readCount = (value: number): Reading => ({ value, text: String(value), tone: 'plain' });

const inSeconds = (param: keyof MovingParams): Pick<Slider, 'step' | 'format' | 'getCommands'> => ({
  step: 1,
  format: (seconds) => `${seconds} s`,
  getCommands: (seconds) => [{ verb: 'set', param, value: seconds * second }],
});

export const movingKitchen: RunningSystem<MoveFacts, MoveTag> = {
  module,
  scenario: scenario as Scenario,
  scene: movesScene,
  lanes: ['book', ...PHONES, ...STREETS],
  clientGroups: [{ label: 'Orders', nodes: PHONES }],
  statusNames: {
    right: 'found a kitchen',
    wrong: 'went to the hairdresser',
    error: 'had no address',
    unknown: 'got no answer',
  },
  gapUs: GAP_MS * ms,
  recentCount: 6,
  getRequests,
  actions: {},
  gauges: {
    lookups: { isTotal: true, read: ({ lookupCount }) => readCount(lookupCount) },
    drained: {
      isTotal: true,
      read: ({ drainedUs, drainingSinceUs }, nowUs) =>
        readCount(Math.round((drainedUs + nowUs - (drainingSinceUs ?? nowUs)) / second)),
    },
  },
  sliders: {
    drain: { label: 'Fixed drain', min: 0, max: 10, defaultValue: 5, ...inSeconds('gracePeriodUs') },
    ttl: { label: 'TTL', min: 1, max: 8, defaultValue: 4, ...inSeconds('addressTtlUs') },
    pause: {
      label: 'Each phone orders every',
      min: GAP_MS,
      max: 3 * GAP_MS,
      step: GAP_MS,
      defaultValue: GAP_MS,
      format: (pauseMs) => formatSeconds(pauseMs * ms),
      getCommands: () => [],
    },
    delay: {
      label: 'Message delay',
      min: DELAY_MS,
      max: 600,
      step: 100,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(LINKS, delayMs)],
    },
  },
  crashable: { book: [0, 76] },
  cuttable: LINKS.filter(([phone]) => phone === 'ben'),
  createJudge: createMovesJudge,
};
