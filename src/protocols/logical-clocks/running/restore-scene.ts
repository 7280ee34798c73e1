/** The scene of the running backups: three clocks, above the last order's steps inside a backup or outside it. */

import type { GlyphName, Mark } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { placeCircle } from '../../time/scenes/marks';
import { formatStamp } from '../../time/timestamp';
import { drawServer, SERVER_SIZE } from '../scene';
import type { ClockMessages } from '../types';
import type { BackupFacts } from './backup-judge';
import { findOrphan, getBackupUs, listLeftOut, type StampedOrder } from './stamped-order';

const STEP_GLYPHS: readonly GlyphName[] = ['receipt', 'banknote', 'pizza'];
/** The backup's box is on the left, and the steps that it lacks are on its right. */
const [LEFT, EDGE, TOP] = [2, 206, 110];
const ROW_HEIGHT = 23;
const HEIGHT = 4 * ROW_HEIGHT;
const TEXT = { type: 'text', size: 15, align: 'start' } as const;

const getRowY = (row: number) => TOP + ROW_HEIGHT * (row + 0.5);

function drawOrder(order: StampedOrder, isHybrid: boolean): Mark[] {
  const leftOut = listLeftOut(order);
  const [, orphan] = findOrphan(order) ?? [];
  const title = `Backup as of ${formatStamp({ l: getBackupUs(order), c: 0 })}`;
  return [
    {
      type: 'token',
      at: [(LEFT + EDGE) / 2, TOP + HEIGHT / 2],
      width: EDGE - LEFT,
      height: HEIGHT,
      tone: 'stored',
      look: 'tint',
    },
    { ...TEXT, at: [LEFT + 10, getRowY(0)], text: title, tone: 'stored' },
    { ...TEXT, at: [EDGE + 10, getRowY(0)], text: leftOut.length > 0 ? 'Not in it' : '', tone: 'waiting' },
    ...order.steps.flatMap((step): Mark[] => {
      const isLeftOut = leftOut.includes(step);
      const [x, y] = [isLeftOut ? EDGE : LEFT, getRowY(step.step + 1) - 1];
      const counter = isHybrid && step.time.c === 0 ? ' + 0' : '';
      const text = `${step.text} ${formatStamp(step.time)}${counter}`;
      const alt = `${text}, ${isLeftOut ? 'outside' : 'in'} the backup`;
      return [
        { type: 'glyph', at: [x + 20, y], glyph: STEP_GLYPHS[step.step] ?? 'pizza', size: 21 },
        { ...TEXT, at: [x + 38, y], text, alt, tone: step === orphan ? 'failed' : undefined },
      ];
    }),
  ];
}

export const restoreScene: RunningSystem<BackupFacts>['scene'] = {
  size: [410, 204],
  place: () => ({
    shop: placeCircle([55, 83], SERVER_SIZE),
    payment: placeCircle([205, 42], SERVER_SIZE),
    kitchen: placeCircle([350, 83], SERVER_SIZE),
  }),
  draw: ({ order }, run) => [
    ...run.view.nodes.flatMap((server) => drawServer(run, server, -34)),
    ...(order ? drawOrder(order, run.params.timestamps === 'hybrid') : []),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<ClockMessages>(message);
    return kind === 'job'
      ? { glyph: STEP_GLYPHS[body.step - 1], size: 26 }
      : { glyph: 'tick', size: 20, tone: 'stored' };
  },
};
