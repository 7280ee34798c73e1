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
import { formatWait } from './explain-visit';
import { HEDGE_US, PATIENCE_US, returningPhone } from './roles';
import { createVisitsJudge, type VisitFacts, type VisitTag } from './visits-judge';
import { visitsScene } from './visits-scene';

export { HEDGE_US };

/** Nora starts near Cairo. */
const START_KM = 3400;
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
  return {
    text: `A round trip takes ${formatMs(roundTripUs / ms)}. Nora gives up after ${formatWait(PATIENCE_US)}.`,
    isCrossed: dishes * (roundTripUs + PARAMS.workUs) > PATIENCE_US,
  };
}

export const menuVisits: RunningSystem<VisitFacts, VisitTag> = {
  module,
  scenario: { ...(menuScenario as Scenario), playbackUsPerSecond: second, workload: [], knobs: [] },
  scene: visitsScene,
  // A chain has too many arrows to name each.
  nameMessage: ({ kind, body }) => ((body as MenuMessages['request']).count > 1 ? kind : ''),
  lanes: LINK,
  clientGroups: [{ label: 'Menus', nodes: ['phone'] }],
  statusNames: { right: 'menu within 1 s', unsynced: 'slow menu', error: 'incomplete menu' },
  gapUs: 2500 * ms,
  recentCount: 4,
  // A playground opens at the start of a gap, and its first change must reach the whole of the next menu.
  getRequests: () => [{ node: 'phone', op: { f: 'open the menu' }, afterUs: 100 * ms }],
  actions: {},
  gauges: {
    repeats: {
      isTotal: true,
      read: ({ repeatCount: value }) => ({ value, text: String(value), tone: 'plain' }),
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
