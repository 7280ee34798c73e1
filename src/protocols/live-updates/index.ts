/**
 * A source sends updates to a screen: camera pictures of an oven, or a delivery's status. Shows the effects
 * of limited bandwidth and the cost of polling.
 */

import { defineProtocol } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage, getRoleStates } from '../selectors';
import { type ScreenState, screen, source, tracker } from './roles';
import { billSummarizer, getMaxDelayUs, ovenSummarizer } from './summary';
import { DELIVERY_MODES, type UpdateDisk, type UpdateMessages, type UpdateParams } from './types';

export const liveUpdates: ProtocolModule = {
  protocol: defineProtocol<UpdateMessages, UpdateParams, UpdateDisk>({
    name: 'live-updates',
    roles: { source, tracker, screen },
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'heal', 'rule', 'crash', 'restart'],
    params: {
      pictureIntervalUs: 0,
      pictureBytes: 120_000,
      doneAtUs: 0,
      burntAtUs: 0,
      delivery: 'poll',
      pollIntervalUs: 1_000_000,
      answerBytes: 20_000,
      changeBytes: 20_000,
    },
  }),
  observers: {
    /** Example: "60 messages, 3 with news". */
    messages: (view) =>
      getRoleStates<ScreenState>(view, 'screen')
        .map((state) => `${state.messages} messages, ${state.updateCount} with news`)
        .join('; '),
  },
  summarizers: { oven: ovenSummarizer, bill: billSummarizer },
  formatMessage(message) {
    const { kind, body } = asMessage<UpdateMessages>(message);
    if (kind === 'question' || kind === 'take out') return null;
    const { at, text } = body;
    if (kind === 'picture') return text?.split(' ').at(-1) ?? `second ${Math.floor(at / 1_000_000)}`;
    return kind !== 'report' && !body.isNew ? 'not yet' : text;
  },
  properties: {
    'news is counted once': {
      description: 'No news counts as new twice.',
      holds: (view) =>
        getRoleStates<ScreenState>(view, 'screen').every(
          (state) => state.updateCount <= (state.current?.sequenceNumber ?? 0),
        ),
    },
    'news is shown within 5 s': {
      description: 'The screen shows everything new within 5 s.',
      holds: (view) => getMaxDelayUs(view) <= 5_000_000,
    },
  },
  limitations: [
    'Senders don’t slow down when the link is full, as TCP does.',
    'Open connections, processors and batteries cost nothing here.',
  ],
  choices: { delivery: DELIVERY_MODES },
  minimums: { pollIntervalUs: 10_000 },
};
