/** The small shop, the messages that it still holds, and the parcels of its latest paid orders. */

import type { Mark, SceneRun, SceneTone } from '#/engine/contracts';
import { asMessage, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { drawShopNodes, placeShopNodes } from '../small-shop-scene';
import type { OrderState } from './explain-order';
import { type ParcelFacts, SHOWN_ORDERS } from './parcels-judge';
import { hasOutbox, type ParcelMessages, type ParcelParams } from './roles';

/** Below the label of a crashed shop. */
const PENDING_Y = 130;
const PAID_Y = 160;
const TONES: Partial<Record<OrderState, SceneTone>> = {
  waiting: 'waiting',
  lost: 'failed',
  doubled: 'failed',
};

const getX = (index: number) => 112 + 48 * index;
const drawCaption = (y: number, text: string): Mark => ({
  type: 'text',
  at: [4, y],
  text,
  size: 15,
  align: 'start',
});

function drawPending({ pending }: ParcelFacts, { view }: SceneRun): Mark[] {
  const isOnDisk = hasOutbox(getRunParams<ParcelParams>(view));
  const shown = pending.length > SHOWN_ORDERS ? pending.slice(0, SHOWN_ORDERS - 1) : pending;
  const texts = shown.map((number) => `#${number}`);
  if (shown.length < pending.length) texts.push(`+${pending.length - shown.length}`);
  return [
    drawCaption(PENDING_Y, isOnDisk ? 'In outbox' : 'In memory'),
    ...texts.map(
      (text, index): Mark => ({
        type: 'token',
        at: [getX(index), PENDING_Y],
        text,
        tone: isOnDisk ? 'stored' : 'plain',
        look: 'tint',
        size: 14,
        width: 45,
        height: 22,
      }),
    ),
  ];
}

function drawPaid({ paid }: ParcelFacts): Mark[] {
  return [
    drawCaption(PAID_Y + 8, 'Lamps sent'),
    ...paid.flatMap(({ number, parcelCount: count, state }, index): Mark[] => {
      const tone = state && TONES[state];
      const x = getX(index);
      return [
        { type: 'glyph', at: [x, PAID_Y], glyph: 'parcel', size: 26, count, tone, alt: '' },
        {
          type: 'text',
          at: [x + 12, PAID_Y],
          text: count > 1 ? `×${count}` : '',
          size: 14,
          align: 'start',
          tone,
          alt: '',
        },
        ...(state === 'lost'
          ? [{ type: 'glyph', at: [x, PAID_Y], glyph: 'cross', size: 16, tone, alt: '' } as const]
          : []),
        {
          type: 'text',
          at: [x, PAID_Y + 22],
          text: `#${number}`,
          size: 14,
          tone,
          alt: `#${number}: ${state === 'lost' ? state : count}`,
        },
      ];
    }),
  ];
}

export const parcelsScene: RunningSystem<ParcelFacts>['scene'] = {
  size: [380, 192],
  // The link to the warehouse needs room for its button.
  place: () => placeShopNodes(156),
  draw: (facts, run) => [
    ...drawShopNodes(run, facts.isInterrupted),
    ...drawPending(facts, run),
    ...drawPaid(facts),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<ParcelMessages>(message);
    switch (kind) {
      case 'order':
        return { text: `#${body.orderNumber}`, glyph: 'banknote', tone: 'stored', size: 14 };
      case 'ship':
        return { text: `#${body.orderNumber}`, tone: 'stored', look: 'solid', size: 14 };
      case 'shipped':
        return { text: 'confirm', tone: 'ok', size: 14 };
      case 'confirmed':
        return { tone: 'ok' };
      case 'error':
        return { text: 'rejected', tone: 'waiting', size: 14 };
    }
  },
};
