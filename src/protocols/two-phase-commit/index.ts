/**
 * Two-phase commit as a database runs it: with a prepare request, locks, and participants that ask for a missed
 * decision. A second customer competes for a locked item.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { coordinator } from './coordinator';
import { customer } from './customer';
import { bookingLabels } from './labels';
import { participant } from './participant';
import { bookingScene } from './scene';
import { bookingSpec, isAborted } from './spec';
import type { BookingDisk, BookingMessages, BookingParams } from './types';

export const twoPhaseCommit: ProtocolModule = {
  protocol: defineProtocol<BookingMessages, BookingParams, BookingDisk>({
    name: 'two-phase-commit',
    roles: { coordinator, participant, customer },
    // A crash may interrupt a handler, but the disk survives.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: {
      voteTimeoutUs: 1_000_000,
      sendIntervalUs: 200_000,
      inquiryIntervalUs: 1_000_000,
      maxInquiries: 0,
      givesUp: false,
      giveUpUs: 2_000_000,
      guess: 'abort',
      isFirstSoldOut: false,
    },
  }),
  labels: bookingLabels,
  scenes: { booking: bookingScene },
  specs: { booking: bookingSpec },
  invariants: {
    'no commit beside an abort': {
      description: 'No participant commits while another aborts.',
      property: 'atomic',
      holds(view) {
        const statuses = getRoleNodes(view, 'participant').map(
          (node) => getNodeDisk<BookingDisk>(node).status,
        );
        return !(statuses.includes('committed') && statuses.some(isAborted));
      },
    },
  },
  limitations: [
    'There is one transaction, and each participant has one item to sell.',
    'Participants ask only the coordinator for the decision, never each other.',
    'The coordinator keeps its log for ever, so it needs no acknowledgements.',
  ],
  choices: { guess: ['abort', 'commit'] },
  minimums: { inquiryIntervalUs: 1_000 },
};
