/** A lock service, two servers that book the last table, and a storage that may check who is in charge. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { ProtocolModule } from '../module';
import { lockService } from './lock';
import { server } from './server';
import { type Booking, bookingsIn, CHECKS, storage } from './storage';
import { tables } from './tell';

const booked = (view: View) => of(view, 'storage').flatMap(({ durable }) => bookingsIn(durable));

export const lease: ProtocolModule = {
  protocol: {
    name: 'lease',
    roles: { 'lock service': lockService, server, storage },
    // What is lost is not sent again.
    assumes: ['hold', 'release', 'delay', 'duplicate', 'pause', 'resume', 'slow'],
    params: { leaseUs: 3_000_000, workUs: 200_000, looks: false, checks: 'nothing' },
  },
  observers: {
    /** "Bob by B, Nora by A". */
    bookings: (view) =>
      booked(view)
        .map(({ guest, by }) => `${guest} by ${by}`)
        .join(', ') || 'free',
  },
  tellers: { tables },
  token({ kind, body }) {
    const { number, guest, isFree } = (body ?? {}) as Partial<Booking> & { isFree?: boolean };
    if (kind === 'lock') return `lock ${number}`;
    if (kind === 'release') return 'unlock';
    if (kind === 'read') return 'free?';
    if (kind === 'table') return isFree === true ? 'free' : 'booked';
    return kind === 'write' ? `book for ${guest}` : null;
  },
  laneWords: {
    change({ key, value }) {
      if (key !== 'bookings') return null;
      return (value as unknown as readonly Booking[]).map(({ guest }) => guest).join(', ');
    },
  },
  properties: {
    'the table is booked at most once': {
      words: 'The last table is booked at most once.',
      holds: (view) => booked(view).length < 2,
      lasting: true,
    },
    'somebody gets the table': {
      words: 'In the end, somebody has the table.',
      holds: (view) => booked(view).length > 0,
    },
  },
  leavesOut: [
    'What gets lost isn’t sent again.',
    'A server doesn’t extend its lease, however long it works.',
    'The lock service is a single server.',
  ],
  choices: { checks: CHECKS },
  least: { leaseUs: 1_000 },
};
