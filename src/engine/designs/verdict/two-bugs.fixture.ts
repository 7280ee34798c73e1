/** Designs with two independent bugs, each of which can be switched on. */

import { createDesign } from '../designs.fixture';
import type { Card, Design, Flow, User } from '../schema';

const OK: Card = { reply: 'ok' };
const ACK: Card = { ack: true };
const REFUSE: Card = { reply: 'refused', stop: true };
const ANN: User = { name: 'Ann', asks: 'main', retries: 'same key', insists: true };

const call = (name: string, lacksKey = false): Card => ({
  call: name,
  at: 'bank',
  key: lacksKey ? 'none' : 'user',
});
const ifOk = (...then: Card[]): Card => ({ if: 'last', is: 'ok', then });
const flow = (name: string, on: string, ...steps: Card[]): Flow => ({ name, service: 'app', on, steps });

interface TwoBugs {
  readonly create: (hasFirst: boolean, hasSecond: boolean) => Design;
  /** What the list says about each bug, as "title: reason". */
  readonly signs: readonly [RegExp, RegExp];
}

export const TWO_BUGS: Readonly<Record<string, TwoBugs>> = {
  'a checkout that repeats two calls': {
    signs: [/“email” happened more/, /“charge” happened more/],
    create: (repeatsEmail, repeatsCharge) =>
      createDesign([call('email', repeatsEmail), call('charge', repeatsCharge), OK], {
        users: [ANN],
        promises: [{ effect: 'email', atMost: 1 }],
      }),
  },
  'a sign-up whose retry pays again, and is refused': {
    signs: [/“charge” happened more/, /Ann was refused/],
    create: (repeatsCharge, refusesRetry) =>
      createDesign(
        [
          call('charge', repeatsCharge),
          { write: 'x', only: 'absent' },
          { if: 'last', is: 'refused', then: [refusesRetry ? REFUSE : OK], else: [OK] },
        ],
        { users: [ANN], promises: [{ effect: 'charge', atMost: 1 }] },
      ),
  },
  'an outbox that loses an order in two places': {
    signs: [/crashes before publishing/, /crashes before calling “ship”/],
    create(deletesFirst, acksFirst) {
      const relay: Card[] = [{ publish: 'jobs' }, { delete: 'x' }];
      return createDesign([], {
        flows: [
          flow('main', 'request', { write: 'x' }, OK),
          flow(
            'relay',
            'timer',
            { read: 'x' },
            { if: 'x', is: 'present', then: deletesFirst ? relay.toReversed() : relay },
          ),
          flow('ship', 'jobs', ...(acksFirst ? [ACK, call('ship')] : [call('ship'), ACK])),
        ],
        promises: [{ if: [{ told: 'ok' }], then: [{ effect: 'ship' }] }],
      });
    },
  },
  'a hold that a sweeper releases': {
    signs: [/Nothing has to fail/, /“ticket” happened more/],
    create: (sweepsBlindly, repeatsTicket) =>
      createDesign([], {
        items: { seat: { in: 'db', start: 'held' } },
        users: [ANN],
        flows: [
          flow(
            'main',
            'request',
            {
              transaction: [
                { read: 'seat', lock: true },
                { if: 'seat', is: 'free', then: [REFUSE] },
                { write: 'seat', value: 'sold' },
              ],
            },
            call('ticket', repeatsTicket),
            OK,
          ),
          flow(
            'sweep',
            'timer',
            { read: 'seat' },
            {
              if: 'seat',
              is: 'held',
              then: [{ write: 'seat', value: 'free', ...(!sweepsBlindly && { only: 'unchanged' }) }],
            },
          ),
        ],
        promises: [{ never: [{ effect: 'ticket' }, { item: 'seat', is: 'free' }] }],
      }),
  },
  'a consumer that never acknowledges, after a count that a retry repeats': {
    signs: [/stays in jobs/, /y is 2/],
    create(forgetsAck, countsAgain) {
      const count: Card = { change: 'y', by: 1 };
      return createDesign([], {
        users: [ANN],
        flows: [
          flow(
            'main',
            'request',
            { transaction: [{ write: 'x', only: 'absent' }, countsAgain ? count : ifOk(count)] },
            { publish: 'jobs' },
            OK,
          ),
          flow('notify', 'jobs', call('email'), ...(forgetsAck ? [] : [ACK])),
        ],
        promises: [{ then: [{ item: 'y', is: 1 }] }],
      });
    },
  },
  'a refund that a crash skips, and that its job gives up on': {
    signs: [/: If app crashes before saving/, /With 2 failures/],
    create(notesLate, givesUp) {
      const start: Card[] = [{ write: 'x', value: 'open' }, call('cancel')];
      const refund: Card[] = [call('refund'), { write: 'x', value: 'done' }];
      return createDesign([], {
        flows: [
          flow('main', 'request', ...(notesLate ? start.toReversed() : start), ...refund, OK),
          flow(
            'finish',
            'timer',
            { read: 'x' },
            { if: 'x', is: 'open', then: [call('cancel'), ...(givesUp ? refund.toReversed() : refund)] },
          ),
        ],
        promises: [{ if: [{ effect: 'cancel' }], then: [{ effect: 'refund' }] }],
      });
    },
  },
};
