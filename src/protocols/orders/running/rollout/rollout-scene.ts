/** The name that each phone writes, the names that Sam reads, and his latest pizzas. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { getNodeDisk } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { second } from '#/engine/units';
import { createMarks, findNode } from '../../scenes/order-marks';
import { FIELDS, renameScene } from '../../scenes/rename-scene';
import {
  COUNTDOWN,
  getReadableFields,
  getWrittenField,
  mayRemoveOldName,
  PHONES,
  type RolloutDisk,
  type RolloutParams,
} from './roles';
import { type RolloutFacts, SHOWN_PIZZAS } from './rollout-judge';

const FIELD_SIZE = { width: 84, height: 22 };
const PIZZA_STEP = 24;

const getParams = ({ view }: SceneRun) => view.params as RolloutParams;

function drawPhone(run: SceneRun, phone: string): Mark[] {
  const { text, token } = createMarks(run, phone);
  const field = getWrittenField(phone, getParams(run).updatedCount);
  return [
    text([-73, 0], run.getName(phone), { size: 14, align: 'start' }),
    token([32, 0], field, { ...FIELDS[field], ...FIELD_SIZE, alt: `writes “${field}”` }),
  ];
}

function drawKitchen(run: SceneRun, { pizzas }: RolloutFacts): Mark[] {
  const { text, token, person } = createMarks(run, 'kitchen');
  const node = findNode(run, 'kitchen');
  const { reads, restores } = getNodeDisk<RolloutDisk>(node);
  const fields = getReadableFields(getParams(run), reads, restores);
  const marks = [
    person([0, -90], 'Sam', pizzas.includes(false) ? 'annoyed' : 'calm', 44),
    text([0, -54], 'Sam reads', { size: 15 }),
    ...(['address', 'deliverTo'] as const)
      .filter((field) => fields[field])
      .map((field, i) => token([0, -30 + 24 * i], field, { ...FIELDS[field], ...FIELD_SIZE })),
  ];
  const countdown = node?.timers.find(({ name }) => name === COUNTDOWN);
  if (!countdown || !mayRemoveOldName(getParams(run))) return marks;
  const seconds = Math.max(1, Math.floor((countdown.dueAt - run.view.at) / second));
  return [...marks, text([0, 20], `countdown: ${seconds} s`, { size: 14, tone: 'waiting' })];
}

function drawPizzas(run: SceneRun, { pizzas }: RolloutFacts): Mark[] {
  const { glyph, token } = createMarks(run, 'kitchen');
  const sticker = { tone: 'failed', look: 'solid', size: 15, width: 16, height: 18 } as const;
  return pizzas.flatMap((hasAddress, i) => {
    const offset = [PIZZA_STEP * (i - (SHOWN_PIZZAS - 1) / 2), 50] as const;
    const pizza = glyph(offset, 'pizza', PIZZA_STEP - 1, { alt: '' });
    return hasAddress
      ? pizza
      : [pizza, token(offset, '?', { ...sticker, alt: 'a pizza without an address' })];
  });
}

export const rolloutScene: RunningSystem<RolloutFacts>['scene'] = {
  size: [410, 196],
  place: () => ({
    ...Object.fromEntries(
      PHONES.map((phone, i) => [phone, { at: [81, 20 + 39 * i], shape: 'box', size: [158, 32] } as const]),
    ),
    kitchen: { at: [343, 118], shape: 'box', size: [130, 140] },
  }),
  draw: (facts, run) => [
    ...PHONES.flatMap((phone) => drawPhone(run, phone)),
    ...drawKitchen(run, facts),
    ...drawPizzas(run, facts),
  ],
  drawMessage: renameScene.drawMessage,
};
