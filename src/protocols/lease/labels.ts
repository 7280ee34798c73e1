/** The words for the messages, operations, disk writes and timers of a lock with a lease. */

import { defineLabels, formatOperand, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { formatList } from '#/engine/text';
import type { Booking, LeaseDisk, LeaseMessages } from './types';

export const leaseLabels = defineLabels<LeaseMessages, LeaseDisk>({
  title: 'Leases',
  messages: {
    acquire: 'lock request',
    lock: reply('lock'),
    release: 'lock release',
    read: 'read',
    table: reply('read reply'),
    write: 'booking',
    done: reply('confirmation'),
    rejected: reply('refusal'),
    heartbeat: 'heartbeat',
    elect: 'vote request',
    vote: reply('vote'),
    book: 'booking request',
    store: 'copy of a booking',
    stored: reply('acknowledgement'),
    answer: reply('answer'),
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
    change({ key, value }) {
      if (key === 'table') return String(value);
      if (key !== 'bookings') return null;
      return (value as readonly Booking[]).map(({ guest }) => guest).join(', ');
    },
  },
});
