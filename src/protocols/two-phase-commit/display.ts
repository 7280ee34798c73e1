/** The icons and message wording of a booking, for lanes. The live figure is in `scene.ts`. */

import type { Display } from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import type { BookingMessages } from './types';

export const bookingDisplay: Display = {
  icons: { coordinator: 'globe', airline: 'plane', participant: 'hotel', customer: 'user' },
  formatMessage(message) {
    const { kind, body } = asMessage<BookingMessages>(message);
    if (kind === 'vote') return `vote ${body}`;
    if (kind === 'result') return body.isBooked ? 'booked' : 'sold out';
    if (kind === 'inquiry') return 'decision?';
    if (kind === 'purchase') return 'buy seat';
    return kind;
  },
  isRefusal(message) {
    const { kind, body } = asMessage<BookingMessages>(message);
    return kind === 'vote' ? body === 'no' : kind === 'result' && !body.isBooked;
  },
};
