/** The words for the messages, operations, disk writes and timers of a lock with a lease. */

import { defineLabels, formatOperand, refusal, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { formatList } from '#/engine/text';
import type { LeaseDisk, LeaseMessages } from './types';

export const leaseLabels = defineLabels<LeaseMessages, LeaseDisk>({
  title: 'Leases',
  icons: { 'lock service': 'lock', storage: 'database', guest: 'user' },
  messages: {
    acquire: { noun: 'lock request', text: 'lock?' },
    lock: reply('lock', ({ token }) => `lock, token ${token}`),
    release: { noun: 'lock release', text: 'unlock' },
    read: { noun: 'read', text: 'table free?' },
    table: reply('read reply', ({ isFree }) => (isFree ? 'free' : 'taken')),
    write: { noun: 'booking', text: ({ guest, token }) => `${guest}, token ${token}` },
    done: reply('confirmation', 'booked'),
    rejected: refusal('refusal', 'rejected'),
    heartbeat: 'heartbeat',
    elect: { noun: 'vote request', text: 'may I lead?' },
    vote: reply('vote', 'yes'),
    book: { noun: 'booking request', text: 'a table, please' },
    store: { noun: 'copy of a booking', text: ({ guest }) => `store ${guest}` },
    stored: reply('acknowledgement', 'stored'),
    answer: {
      noun: 'answer',
      text: ({ isBooked }) => (isBooked ? 'it’s yours' : 'it’s taken'),
      isReply: true,
      isRefusal: ({ isBooked }) => !isBooked,
    },
  },
  operations: { book: (guest) => `booking for ${String(guest)}` },
  writes: {
    'lock number': (token) => `stores fencing token ${token}`,
    'highest lock number': (token) => `stores highest fencing token ${token}`,
    bookings: (bookings) =>
      `books the table for ${formatList(bookings.map(({ guest }) => formatOperand(guest)))}`,
    table: (guest) => `stores the table for ${formatOperand(guest)}`,
    leads: (isLeader) => (isLeader ? 'becomes leader' : 'steps down'),
    home: 'stores which server it asks',
  },
  timers: {
    lease: { noun: 'lease', firedVerb: 'runs out' },
    work: WORK,
    heartbeat: 'heartbeat timer',
    takeover: { noun: 'wait for a heartbeat', firedVerb: 'runs out' },
    timeout: TIMEOUT,
  },
  lanes: {
    formatLeadership({ key, value }) {
      if (key !== 'leads') return undefined;
      return value ? 'leads' : null;
    },
  },
});
