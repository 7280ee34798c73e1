/** A dinner plan on three phones, which Ann, Bob and Cem change in turn. Its designs differ in `merge`. */

import type { Mark, NodePlace, Point, SceneRun } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { ms } from '#/engine/units';
import { dinnerPlan } from '..';
import { listStampParts } from '../describe';
import dinnerScenario from '../scenarios/vector-clocks';
import { getFood } from '../scenes/phones';
import type { RegisterMessages } from '../types';
import { getChooser, PEOPLE, type Plan } from './plan';
import { createPlanJudge, type PlanFacts, type PlanTag } from './plan-judge';

const LINKS = [
  ['A', 'B'],
  ['B', 'C'],
  ['A', 'C'],
] as const;
/** From one choice to the next. The delay has no step at it, so that no outcome hangs on two events in one microsecond. */
const GAP_MS = 200;
/** From each phone's centre. */
const PERSON_OFFSETS: Readonly<Record<string, Point>> = { A: [-46, 64], B: [46, 64], C: [96, 12] };

const placePhone = (at: Point): NodePlace => ({ at, shape: 'box', size: [140, 80] });

const COUNTER_PITCH = 35;

/** Draws each plan as its dish and its version. Of a vector, only the chooser's counter stands out. */
function drawPlans(plans: readonly Plan[], node: string, at: SceneRun['at']): Mark[] {
  if (plans.length === 0) return [{ type: 'text', node, at: at(node, 0, 8), text: 'no plan', isLight: true }];
  const pitch = plans.length > 2 ? 18 : 24;
  return plans.flatMap((plan, index): Mark[] => {
    const { dish, phone } = getChooser(plan.turn);
    const dy = 10 + (index - (plans.length - 1) / 2) * pitch;
    const counters = listStampParts(plan.cell);
    const left = (-counters.length * COUNTER_PITCH) / 2;
    const size = plans.length > 1 ? 19 : 26;
    return [
      { type: 'glyph', node, at: at(node, left, dy), glyph: getFood(dish), size, alt: dish },
      ...counters.map(
        ({ text, writer = phone }, place): Mark => ({
          type: 'text',
          node,
          at: at(node, left + (place + 1) * COUNTER_PITCH - 2, dy),
          text,
          size: 14,
          ...(writer === phone ? { tone: 'stored' } : { isLight: true }),
        }),
      ),
    ];
  });
}

function draw({ copies, erasedTurns }: PlanFacts, { at, getName }: SceneRun): Mark[] {
  return PEOPLE.flatMap(({ name, phone: node }): Mark[] => {
    const plans = copies[node] ?? [];
    const hasConflict = plans.length > 1;
    const [dx, dy] = PERSON_OFFSETS[node] as Point;
    const isErased = erasedTurns.some((turn) => getChooser(turn).phone === node);
    const mood = hasConflict ? 'waiting' : 'calm';
    const noteAt = node === 'C' ? at(node, dx + 48, dy) : at(node, dx + Math.sign(-dx) * 4, dy + 30);
    return [
      { type: 'body', node, tone: hasConflict ? 'waiting' : 'plain' },
      { type: 'text', node, at: at(node, 0, -27), text: getName(node), size: 15 },
      ...drawPlans(plans, node, at),
      { type: 'person', at: at(node, dx, dy), name, mood: isErased ? 'upset' : mood, size: 40 },
      { type: 'text', at: noteAt, text: isErased ? 'erased' : '', size: 14, tone: 'failed' },
    ];
  });
}

const listDishes = (message: Parameters<typeof asMessage>[0]): string[] => {
  const { kind, body } = asMessage<RegisterMessages>(message);
  return kind === 'replicate' ? body.cell.versions.map(({ value }) => getChooser(Number(value)).dish) : [];
};

export const dinner: RunningSystem<PlanFacts, PlanTag> = {
  module: dinnerPlan,
  scenario: {
    ...(dinnerScenario as Scenario),
    // A person gives up on a phone that is off before the next turn.
    params: { ...dinnerScenario.params, resendUs: 293 * ms, timeoutUs: 100 * ms },
    playbackUsPerSecond: 100 * ms,
    workload: [],
    knobs: [],
    actions: [],
  },
  scene: {
    size: [400, 228],
    place: () => ({ A: placePhone([72, 46]), B: placePhone([328, 46]), C: placePhone([200, 186]) }),
    draw,
    drawMessage(message) {
      const [dish, ...others] = listDishes(message);
      if (!dish) return null;
      // A choice sends one plan, so an update with several is a repeat.
      return others.length > 0 ? { size: 7 } : { glyph: getFood(dish), size: 20 };
    },
  },
  lanes: PEOPLE.map(({ phone }) => phone),
  nameMessage: (message) => listDishes(message).join(', '),
  clientGroups: PEOPLE.map(({ name, client }) => ({ label: name, nodes: [client] })),
  statusNames: {
    right: 'agreed by all',
    unsynced: 'not agreed by all',
    wrong: 'plan erased',
    error: 'phone was off',
  },
  gapUs: GAP_MS * ms,
  recentCount: 2,
  getRequests: (turn) => [{ node: getChooser(turn).client, op: { f: 'choose', value: turn } }],
  actions: {},
  gauges: {
    siblings: {
      isTotal: true,
      read: ({ siblingCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'waiting' : 'plain',
      }),
    },
  },
  sliders: {
    delay: {
      label: 'Link delay',
      min: 100,
      max: 340,
      step: 40,
      defaultValue: 100,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(LINKS, delayMs)],
      describeLimit: ({ delay = 0 }) => ({
        text: `Turns are ${formatMs(GAP_MS)} apart${delay > GAP_MS ? ': less than the delay' : ''}.`,
        isCrossed: delay > GAP_MS,
      }),
    },
    loss: createLossSlider(LINKS),
  },
  crashable: { A: [0, 60], B: [0, 60], C: [-92, 27] },
  cuttable: LINKS,
  createJudge: createPlanJudge,
};
