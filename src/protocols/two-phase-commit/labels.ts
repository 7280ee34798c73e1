/** The words for the messages, operations, disk writes and timers of booking a trip with two-phase commit. */

import { defineLabels, TIMEOUT } from '#/engine/contracts/labels';
import type { BookingDisk, BookingMessages } from './types';

export const bookingLabels = defineLabels<BookingMessages, BookingDisk>({
  title: 'Two-phase commit',
  icons: { coordinator: 'globe', airline: 'plane', participant: 'hotel', customer: 'user' },
  messages: {
    prepare: { noun: 'prepare request', text: 'prepare' },
    vote: { noun: 'vote', text: (vote) => `vote ${vote}`, isReply: true, isRefusal: (vote) => vote === 'no' },
    commit: { noun: 'commit message', text: 'commit' },
    abort: { noun: 'abort message', text: 'abort' },
    inquiry: { noun: 'request for the decision', text: 'any news?' },
    purchase: { noun: 'seat request', text: 'buy seat' },
    result: {
      noun: 'answer',
      text: ({ isBooked }) => (isBooked ? 'booked' : 'sold out'),
      isReply: true,
      isRefusal: ({ isBooked }) => !isBooked,
    },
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
  },
});
