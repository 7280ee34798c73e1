/** The newest report at the courier, the tracker and Nora's phone, and what the tracker has lately sent. */

import type { Mark, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { second } from '#/engine/units';
import type { UpdateMessages } from '../../types';
import { PAGE_BYTES } from './explain-report';
import { BILLED_US, type Charge, type TrackingFacts } from './tracking-judge';

const CAPTION_Y = 128;
const CHARGES_Y = 153;

/** Returns the charges that are on the bill at a time. */
export const listBilled = ({ charges }: TrackingFacts, nowUs: number): Charge[] =>
  charges.filter(({ atUs }) => atUs > nowUs - BILLED_US);

function drawNode({ at }: SceneRun, node: string, name: string, number: number): Mark[] {
  return [
    { type: 'text', node, at: at(node, 0, -13), text: name, size: 15 },
    {
      type: 'text',
      node,
      at: at(node, 0, 12),
      text: number > 0 ? `#${number}` : '–',
      size: 18,
      tone: 'stored',
    },
  ];
}

/** A page is a large box, and a 304 a small one. */
function drawCharge({ bytes, isNews }: Charge, index: number): Mark {
  const side = bytes === PAGE_BYTES ? 15 : 5;
  const pageTone = isNews ? 'ok' : 'waiting';
  const tone = bytes === PAGE_BYTES ? pageTone : 'plain';
  return {
    type: 'token',
    at: [14 + 18.5 * index, CHARGES_Y],
    width: side,
    height: side,
    look: 'solid',
    tone,
    alt: '',
  };
}

export const trackingScene: RunningSystem<TrackingFacts>['scene'] = {
  size: [380, 166],
  place: () => ({
    courier: { at: [34, 54], shape: 'box', size: [62, 60] },
    tracker: { at: [156, 54], shape: 'box', size: [68, 60] },
    phone: { at: [348, 54], shape: 'box', size: [56, 76] },
  }),
  draw(facts, run) {
    const caption = { type: 'text', size: 15, align: 'start' } as const;
    return [
      ...drawNode(run, 'courier', 'Courier', facts.numbers.courier),
      ...drawNode(run, 'tracker', 'Tracker', facts.numbers.tracker),
      ...drawNode(run, 'phone', 'Nora', facts.numbers.phone),
      { ...caption, at: [6, CAPTION_Y], text: `Sent in ${BILLED_US / second} s:` },
      { ...caption, at: [108, CAPTION_Y], text: 'new page', tone: 'ok' },
      { ...caption, at: [192, CAPTION_Y], text: 'same page again', tone: 'waiting' },
      { ...caption, at: [326, CAPTION_Y], text: '304', isLight: true },
      ...listBilled(facts, run.now).map(drawCharge),
    ];
  },
  drawMessage(message): Token {
    const { kind, body } = asMessage<UpdateMessages>(message);
    if (kind === 'question') return { tone: 'plain' };
    if (body === null) return { text: '304', size: 14, tone: 'plain' };
    const text = `#${body.sequenceNumber}`;
    if (!('isNew' in body)) return { text, size: 15, tone: 'stored' };
    return { glyph: 'document', text, size: 15, tone: body.isNew ? 'ok' : 'waiting' };
  },
};
