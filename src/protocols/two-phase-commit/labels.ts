/** The words for the messages, operations, disk writes and timers of booking a trip with two-phase commit. */

import { defineLabels, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { BookingDisk, BookingMessages } from './types';

export const bookingLabels = defineLabels<BookingMessages, BookingDisk>({
  title: 'Two-phase commit',
  messages: {
    prepare: 'prepare request',
    vote: reply('vote'),
    commit: 'commit message',
    abort: 'abort message',
    inquiry: 'request for the decision',
    purchase: 'seat request',
    result: reply('answer'),
  },
  operations: { book: 'trip', buy: 'seat request' },
  writes: {
    log: (record) => `writes “${record}” to its log`,
    status: (status) => `writes “${status}” to its disk`,
    buyer: 'sells the seat',
  },
  timers: { timeout: TIMEOUT, send: 'send timer', retry: 'retry timer', 'give-up': 'give-up timer' },
  lanes: {
    call({ f }, observation) {
      if (observation) return String(observation.value ?? 'no answer');
      return f === 'book' ? 'a trip' : 'a seat';
    },
    change({ key, value }) {
      if (key === 'buyer') return 'sold';
      if (value === 'started') return null;
      return String(value);
    },
  },
});
