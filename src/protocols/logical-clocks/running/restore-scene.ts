/** The scene of the running backups: three clocks in a ring, and the last order's steps inside a backup or outside it. */

import type { GlyphName, Mark } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { formatStamp } from '../../time/timestamp';
import { drawServer } from '../scene';
import type { ClockMessages } from '../types';
import type { BackupFacts } from './backup-judge';
import { logScene } from './log-scene';
import { findOrphan, getBackupUs, listLeftOut, type StampedOrder } from './stamped-order';

const STEP_GLYPHS: readonly GlyphName[] = ['receipt', 'banknote', 'pizza'];
const [LEFT, RIGHT] = [266, 399];
const CENTRE_X = (LEFT + RIGHT) / 2;
const TOP = 26;
const ROW_HEIGHT = 36;
const TITLE_HEIGHT = 26;

function drawOrder(order: StampedOrder): Mark[] {
  const leftOut = listLeftOut(order);
  const saved = order.steps.filter((step) => !leftOut.includes(step));
  const [, orphan] = findOrphan(order) ?? [];
  const height = TITLE_HEIGHT + ROW_HEIGHT * saved.length;
  const title = `Backup to ${formatStamp({ l: getBackupUs(order), c: 0 })}`;
  const heading = { type: 'text', size: 14 } as const;
  return [
    { ...heading, at: [CENTRE_X, 12], text: 'Last order', size: 15 },
    {
      type: 'token',
      at: [CENTRE_X, TOP + height / 2],
      width: RIGHT - LEFT,
      height,
      tone: 'stored',
      look: 'tint',
    },
    { ...heading, at: [CENTRE_X, TOP + 15], text: title, tone: 'stored' },
    {
      ...heading,
      at: [CENTRE_X, TOP + height + 17],
      text: leftOut.length > 0 ? 'Not in it' : '',
      tone: 'waiting',
    },
    ...[...saved, ...leftOut].flatMap((step, index): Mark[] => {
      const y = TOP + TITLE_HEIGHT * (index < saved.length ? 1 : 2) + ROW_HEIGHT * (index + 0.5);
      const text = { type: 'text', size: 14, tone: step === orphan ? 'failed' : undefined } as const;
      return [
        { type: 'glyph', at: [LEFT + 20, y], glyph: STEP_GLYPHS[step.step] ?? 'pizza', size: 26 },
        { ...text, at: [LEFT + 42, y - 8], align: 'start', text: step.text },
        { ...text, at: [LEFT + 42, y + 8], align: 'start', text: formatStamp(step.time), isLight: true },
      ];
    }),
  ];
}

export const restoreScene: RunningSystem<BackupFacts>['scene'] = {
  ...logScene,
  draw: ({ order }, run) => [
    ...run.view.nodes.flatMap((server) => drawServer(run, server, server.id === 'shop' ? -34 : 34)),
    ...(order ? drawOrder(order) : []),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<ClockMessages>(message);
    return kind === 'job'
      ? { glyph: STEP_GLYPHS[body.step - 1], size: 26 }
      : { glyph: 'tick', size: 20, tone: 'stored' };
  },
};
