/** Each phone's copy of the address, between the address book and the two streets. A stale copy is yellow. */

import type { Mark, NodePlace, SceneRun } from '#/engine/contracts';
import { getNodeState } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { second } from '#/engine/units';
import type { AppState } from '../../app';
import { moveScene } from '../../scenes/move-scene';
import { createMarks, findNode } from '../../scenes/order-marks';
import type { ServerState } from '../../server';
import type { MoveFacts } from './moves-judge';
import { getSamsStreet, getTimeToMove, PHONES, STREETS } from './roles';

const SIGN = { size: 15, width: 58, height: 22, look: 'solid' } as const;
const BAR_WIDTH = 34;

const getStreetTone = (street: string) => (street === 'new' ? 'ok' : 'stored');

function drawBook(run: SceneRun): Mark[] {
  const { text, glyph, token } = createMarks(run, 'book');
  const street = getSamsStreet(run.now);
  const name = run.getName(street);
  return [
    text([0, -40], 'Address', { size: 15 }),
    text([0, -23], 'book', { size: 15 }),
    glyph([0, 4], 'book', 36),
    token([0, 37], name, { ...SIGN, tone: getStreetTone(street), alt: `lists ${name}` }),
  ];
}

/** A bar, because the phones stand too close for the lesson's rings. */
function drawTimeLeft(run: SceneRun, node: string): Mark[] {
  const timer = findNode(run, node)?.timers.find(({ name }) => name === 'address expiry');
  if (!timer) return [];
  const width = Math.max(2, (BAR_WIDTH * (timer.dueAt - run.now)) / (timer.dueAt - timer.setAt));
  return [
    createMarks(run, node).token([-BAR_WIDTH / 2, 22], '', {
      align: 'start',
      width,
      height: 4,
      look: 'solid',
    }),
  ];
}

function drawPhone(run: SceneRun, node: string): Mark[] {
  const { text, token } = createMarks(run, node);
  const address = getNodeState<AppState>(findNode(run, node))?.addressCache.address;
  const name = text([0, -15], run.getName(node), { size: 15 });
  if (!address) return [name, token([0, 6], '?', { ...SIGN, look: 'ghost', alt: 'has cached nothing' })];
  const isStale = address !== getSamsStreet(run.now);
  const street = run.getName(address);
  return [
    ...drawTimeLeft(run, node),
    name,
    token([0, 6], street, {
      ...SIGN,
      tone: isStale ? 'waiting' : getStreetTone(address),
      alt: `has cached ${street}${isStale ? ', which is stale' : ''}`,
    }),
  ];
}

function drawStreet(run: SceneRun, node: string): Mark[] {
  const { text, glyph, person, token } = createMarks(run, node);
  const sign = token([0, -35], run.getName(node), { ...SIGN, tone: getStreetTone(node) });
  const caption = (words: string) => text([0, 36], words, { size: 15 });
  const state = getNodeState<ServerState>(findNode(run, node));
  if (!state?.isOpen) return [sign, glyph([0, 1], 'scissors', 36), caption('Hairdresser')];
  if (state.movedAtUs !== null) return [sign, person([0, 2], 'Leo', 'calm', 38), caption('draining')];
  const seconds = Math.ceil(getTimeToMove(run.now) / second);
  return [sign, person([0, 2], 'Sam', 'calm', 38), caption(`moves in ${seconds} s`)];
}

export const movesScene: RunningSystem<MoveFacts>['scene'] = {
  size: [410, 216],
  place: () => ({
    book: { at: [37, 108], shape: 'box', size: [70, 108] },
    ...Object.fromEntries(
      PHONES.map((id, row): [string, NodePlace] => [
        id,
        { at: [186, 36 + 72 * row], shape: 'circle', size: [64, 64] },
      ]),
    ),
    old: { at: [352, 53], shape: 'box', size: [112, 102] },
    new: { at: [352, 163], shape: 'box', size: [112, 102] },
  }),
  draw: (_facts, run) => [
    ...drawBook(run),
    ...PHONES.flatMap((phone) => drawPhone(run, phone)),
    ...STREETS.flatMap((street) => drawStreet(run, street)),
  ],
  drawMessage: moveScene.drawMessage,
};
