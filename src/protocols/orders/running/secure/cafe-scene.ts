/** Nora, the router and Sam, above what the latest finished order was to each of them. */

import type { Mark, SceneRun, SceneTone } from '#/engine/contracts';
import { getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { formatCount } from '#/engine/text';
import { attackScene } from '../../scenes/attack-scene';
import { createMarks } from '../../scenes/order-marks';
import type { CafeFacts } from './cafe-judge';
import type { OrderResult } from './explain-order';
import type { CafeParams } from './roles';

/** From a node's centre. The label of a crashed node stands above `check`. */
const ROWS = { name: -40, check: 57, thing: 88, words: 122 };

type Words = readonly [text: string, tone: SceneTone];

const ANSWERS: Readonly<Record<OrderResult['answer'], Words>> = {
  confirmed: ['Confirmed', 'ok'],
  refused: ['Not Sam’s key', 'waiting'],
  'timed-out': ['Gave up', 'waiting'],
};
const REJECTIONS = { key: 'No connection', mac: 'Wrong MAC', amount: 'Invalid order' };

function getRouterWords({ isCardRead, isKeyFaked, flippedBit, heldUs, isForwarded }: OrderResult): Words {
  if (isCardRead) return ['Card stolen', 'failed'];
  if (isKeyFaked) return ['Faked the key', 'fault'];
  if (flippedBit > 0) return [`Flipped bit ${flippedBit}`, 'fault'];
  if (heldUs > 0) return ['Held it', 'fault'];
  return [isForwarded ? 'Passed it on' : 'Got no order', 'plain'];
}

function getKitchenWords({ rejection, pizzas, isLate }: OrderResult): Words {
  if (rejection) return [REJECTIONS[rejection], 'waiting'];
  if (pizzas === 0) return ['Got no order', 'plain'];
  const text = formatCount(pizzas, 'pizza') + (isLate ? ', late' : '');
  if (pizzas > 1) return [text, 'failed'];
  return [text, isLate ? 'waiting' : 'ok'];
}

function drawParty(run: SceneRun, node: string, check: string | false, words: Words | null): Mark[] {
  const { text, token } = createMarks(run, node);
  return [
    text([0, ROWS.name], run.getName(node), { size: 15 }),
    ...(check ? [text([0, ROWS.check], check, { size: 14, isLight: true })] : []),
    ...(words ? [token([0, ROWS.words], words[0], { size: 14, tone: words[1] })] : []),
  ];
}

function drawPizzas(run: SceneRun, node: string, count: number): Mark[] {
  const { glyph } = createMarks(run, node);
  if (count === 0) return [glyph([0, ROWS.thing], 'plate', 50, { alt: '' })];
  return Array.from({ length: count }, (_, i) =>
    glyph([(i - (count - 1) / 2) * Math.min(21, 90 / count), ROWS.thing], 'pizza', 36, { alt: '' }),
  );
}

const placeParty = (x: number) => ({ at: [x, 50], shape: 'none', size: [54, 54] }) as const;

export const cafeScene: RunningSystem<CafeFacts>['scene'] = {
  size: [400, 188],
  place: () => ({ phone: placeParty(62), router: placeParty(200), kitchen: placeParty(338) }),
  draw({ latest }, run) {
    const { encrypts, usesMac, checksCertificate } = getRunParams<CafeParams>(run.view);
    const { glyph, person } = createMarks(run, 'router');
    const mood = latest && latest.answer !== 'confirmed' ? 'annoyed' : 'pleased';
    const order = encrypts ? 'lock' : 'document';
    return [
      createMarks(run, 'phone').person([0, 0], 'Nora', mood, 52),
      ...drawParty(run, 'phone', checksCertificate && 'checks certificate', latest && ANSWERS[latest.answer]),
      ...drawPizzas(run, 'phone', 1),
      glyph([0, 8], 'router', 56),
      person([0, -8], 'Thief', 'calm', 41),
      glyph([0, -4], 'mask', 32),
      ...drawParty(run, 'router', 'Last order:', latest && getRouterWords(latest)),
      glyph([0, ROWS.thing], latest?.isCardRead ? 'card' : order, 36),
      createMarks(run, 'kitchen').person([0, 0], 'Sam', 'calm', 52),
      ...drawParty(run, 'kitchen', usesMac && 'checks MAC', latest && getKitchenWords(latest)),
      ...drawPizzas(run, 'kitchen', latest?.pizzas ?? 0),
    ];
  },
  drawMessage: attackScene.drawMessage,
};
