/**
 * A source sends updates to a screen: camera pictures of an oven, or a delivery's status. Shows the effects
 * of limited bandwidth and the cost of polling.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { asMessage } from '#/engine/contracts/selectors';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { billScene } from './bill-scene';
import { updateLabels } from './labels';
import { ovenScene } from './oven-scene';
import { screen, source, tracker } from './roles';
import { billSpec, ovenSpec } from './spec';
import {
  DELIVERY_MODES,
  EMPTY_CAPTION,
  type UpdateDisk,
  type UpdateMessages,
  type UpdateParams,
} from './types';

export const liveUpdates: ProtocolModule = {
  protocol: defineProtocol<UpdateMessages, UpdateParams, UpdateDisk>({
    name: 'live-updates',
    roles: { source, tracker, screen },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: {
      pictureIntervalUs: 0,
      pictureBytes: 120_000,
      doneAtUs: 0,
      burntAtUs: 0,
      delivery: 'poll',
      pollIntervalUs: 1_000_000,
      ignoresOlderUpdates: true,
      hasConditionalPolls: false,
      answerBytes: 20_000,
      changeBytes: 20_000,
    },
  }),
  specs: { oven: ovenSpec, bill: billSpec },
  labels: updateLabels,
  scenes: { oven: ovenScene, bill: billScene },
  // Polls are not routine, because each one adds to the bill.
  isRoutine(message) {
    const { kind, body } = asMessage<UpdateMessages>(message);
    return kind === 'picture' && body.text === EMPTY_CAPTION;
  },
  isRoutineTimer: (name) => name === 'picture',
  limitations: [
    'Senders don’t slow down when the link is full, as TCP does.',
    'Open connections, processors and batteries cost nothing here.',
    'A lost report, change or “take it out” isn’t sent again.',
  ],
  choices: { delivery: DELIVERY_MODES },
  minimums: { pollIntervalUs: 10_000 },
};
