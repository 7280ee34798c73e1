/** Nora opens the menu again and again. Its designs differ in `strategy` and `hedgeUs`. */

import type { ProtocolModule } from '#/engine/contracts';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { roundTrips } from '..';
import { type MenuMessages, type MenuParams, server } from '../roles';
import menuScenario from '../scenarios/latency-is-zero';
import { US_PER_KM } from '../spec';
import { formatWait, isSlow, toMs } from './explain-visit';
import { HEDGE_US, PATIENCE_US, returningPhone } from './roles';
import { createVisitsJudge, START_KM, type VisitFacts, type VisitTag } from './visits-judge';
import { visitsScene } from './visits-scene';

export { HEDGE_US };

const LINK = ['phone', 'server'] as const;
const PARAMS = roundTrips.protocol.params as unknown as MenuParams;
const NO_READING: Reading = { value: null, text: '–', tone: 'plain' };

const module: ProtocolModule = {
  ...roundTrips,
  protocol: defineProtocol<MenuMessages, MenuParams>({
    name: roundTrips.protocol.name,
    roles: { phone: returningPhone, server },
    assumes: roundTrips.protocol.assumes,
    params: PARAMS,
  }),
};

function describeLimit({ distance = 0, dishes = 0 }: SliderValues) {
  const roundTripUs = 2 * distance * US_PER_KM;
  const roundTrip = `A round trip takes ${formatMs(roundTripUs / ms)}.`;
  if (dishes * (roundTripUs + PARAMS.workUs) > PATIENCE_US)
    return { text: `${roundTrip} Nora gives up after ${formatWait(PATIENCE_US)}.`, isCrossed: true };
  return {
    text: `${roundTrip} A hedge leaves after ${formatWait(HEDGE_US)}.`,
    isCrossed: roundTripUs + dishes * PARAMS.workUs >= HEDGE_US,
  };
}

function readWait({ latest }: VisitFacts): Reading {
  if (!latest) return NO_READING;
  if (!latest.isLoaded) return { value: null, text: `> ${formatWait(PATIENCE_US)}`, tone: 'failed' };
  const tone = isSlow(latest) ? 'waiting' : 'plain';
  return { value: toMs(latest.waitUs), text: formatWait(latest.waitUs), tone };
}

export const menuVisits: RunningSystem<VisitFacts, VisitTag> = {
  module,
  scenario: { ...(menuScenario as Scenario), playbackUsPerSecond: second, workload: [], knobs: [] },
  scene: visitsScene,
  // A chain has too many arrows to name each.
  nameMessage: ({ kind, body }) => ((body as MenuMessages['request']).count > 1 ? kind : ''),
  lanes: LINK,
  clientGroups: [{ label: 'Menus', nodes: ['phone'] }],
  statusNames: { right: 'within 1 s', unsynced: 'slow', error: 'gave up' },
  gapUs: 2500 * ms,
  recentCount: 4,
  getRequests: () => [{ node: 'phone', op: { f: 'open the menu' } }],
  actions: {},
  gauges: {
    wait: { requestCount: 1, read: readWait },
    late: {
      isTotal: true,
      read: ({ lateCount: value }) => ({ value, text: String(value), tone: value > 0 ? 'waiting' : 'plain' }),
    },
    requests: {
      requestCount: 1,
      read: ({ latest }) =>
        latest
          ? { value: latest.requestCount, text: String(latest.requestCount), tone: 'plain' }
          : NO_READING,
    },
  },
  sliders: {
    distance: {
      label: 'Distance',
      min: 0,
      max: 17_000,
      step: 1700,
      defaultValue: START_KM,
      format: (km) => formatCount(km, 'km', 'km'),
      getCommands: (km) => [setDelay([LINK], (km * US_PER_KM) / ms)],
      describeLimit,
    },
    dishes: {
      label: 'Dishes',
      min: 6,
      max: 30,
      step: 6,
      defaultValue: PARAMS.dishes,
      isSetting: true,
      format: String,
      getCommands: (value) => [{ verb: 'set', param: 'dishes', value }],
    },
    loss: createLossSlider([LINK]),
  },
  crashable: { server: [34, 36] },
  cuttable: [LINK],
  createJudge: createVisitsJudge,
};
