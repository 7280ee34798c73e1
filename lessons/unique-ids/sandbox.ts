import { allOf, defineSandbox, keyMoment, ms, not, now, run, say, second } from '#/course/author';
import {
  clockGoesBack,
  findsDatabaseDown,
  hasCheckoutCrashed,
  hasId,
  isAllConfirmed,
  isOverwritten,
  isRefused,
  isRejected,
  isSnowflake,
  losesOrder,
  losesReply,
  missesCustomers,
  scenario,
  shareAnId,
  shareOnlyTheTime,
} from './conditions';
import timeline from './timeline';

const isAllAccepted = allOf(isAllConfirmed, not(isRejected), not(isRefused));
const isUntested = [run.counts('repeatedReadings', 0), not(isRefused)];
/** Either good IDs or the constraint prevent an overwrite, so each attack turns off both. */
const unguardedRush = ['off unique', 'slider 40'];
const hasOwnRange = now.params({ scheme: 'snowflake', sharesMachineId: false });
const differByMachine = [hasId('Nora', '408-1-0'), hasId('Ben', '408-2-0')];
const rejectsBen = { type: 'sent', kind: 'rejected', contains: 'Ben' } as const;

export default defineSandbox({
  replays: 'vanish-an-order',
  attack: ['slider 40'],
  rules: 'Try to make a confirmed order vanish.',
  healthy: 'Each ID has the time, a machine ID and a counter. All 20 orders get their own row.',
  scenario,
  variant: { knobs: { orders: 20, scheme: 'snowflake', unique: true } },
  slider: 'orders',
  action: { label: 'Clock back', command: { verb: 'clock', node: 'A', stepUs: -200 * ms } },
  timeline,
  settleUs: 3 * second,
  switches: [
    {
      id: 'snowflake',
      label: 'Snowflake IDs',
      off: { knobs: { scheme: 'timestamp' } },
      attack: ['off snowflake', ...unguardedRush],
      round: {
        goal: 'IDs are milliseconds, with no unique constraint. Lose an order.',
        start: ['off snowflake', 'off unique'],
        prompt: 'A second has 1,000 IDs. Add orders with the slider, and see how few it takes.',
        misses: [
          say(
            'No two of the {customers} orders came in the same millisecond. Each further order can collide with all the others.',
            run.counts('repeatedReadings', 0),
          ),
        ],
        cures: [
          {
            ...say(
              'Nora and Ben still ordered in millisecond 408. But each ID now has a machine ID too: 408-1-0 and 408-2-0.',
              ...differByMachine,
            ),
            keyMoment: shareOnlyTheTime,
          },
        ],
      },
    },
    {
      id: 'machine',
      label: 'Different machine IDs',
      off: { params: { sharesMachineId: true } },
      attack: ['off machine', ...unguardedRush],
      round: {
        goal: 'Both checkouts have machine ID 1, and there is still no constraint.',
        prompt: 'Nora orders at A, and Ben at B, in the same millisecond. Watch their Snowflake IDs.',
        breaks: [
          {
            ...say(
              'Each checkout has its own counter, and both were at 0. So both made 408-1-0, and Ben’s order replaced Nora’s.',
              hasId('Nora', '408-1-0'),
              hasId('Ben', '408-1-0'),
              run.hasFacts({ lastOverwritten: 'Nora' }),
            ),
            keyMoment: shareAnId,
          },
        ],
        cures: [
          {
            ...say(
              'With machine ID 2, B gave Ben 408-2-0. Checkout A can never make that ID, so neither had to ask the other.',
              ...differByMachine,
            ),
            keyMoment: shareOnlyTheTime,
          },
        ],
      },
    },
    {
      id: 'unique',
      label: 'Unique constraint',
      off: { knobs: { unique: false } },
      attack: ['off snowflake', ...unguardedRush],
      round: {
        goal: 'IDs are milliseconds again, and the database accepts an ID twice.',
        prompt: 'Nora and Ben get the same ID. Watch what the database does with the second order.',
        breaks: [
          {
            ...say(
              'The database treated Ben’s order as an update of row 408. Nora’s order is gone, and both heard “saved”.',
              hasId('Ben', '408'),
              run.hasFacts({ lastOverwritten: 'Nora' }),
              isAllAccepted,
            ),
            keyMoment: shareAnId,
          },
        ],
        cures: [
          {
            ...say(
              'The IDs still collided, but the database refused a second 408, so Nora kept her row. The price: Ben got an error.',
              hasId('Nora', '408'),
              hasId('Ben', '408'),
              run.has(rejectsBen),
            ),
            keyMoment: keyMoment(
              { after: rejectsBen },
              'Row 408 is Nora’s, so the database rejects Ben’s order.',
              not(isOverwritten),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Every confirmed order keeps its row',
    keptIf: not(isOverwritten),
    failures: [say('An order overwrote another')],
  },
  price: {
    text: 'Every order is accepted and confirmed',
    keptIf: isAllAccepted,
    failures: [
      say('No order was confirmed', run.counts('confirmed', 0)),
      say('Only {confirmed} of {customers} orders were confirmed', not(isAllConfirmed)),
      say('The database rejected {rejected} of {customers} orders', isRejected),
      say('A checkout refused {refused} of {customers} orders'),
    ],
  },
  reasons: [
    ...[
      say(
        'Two orders got the same ID, and the last to arrive took the row. Your fault also left an order unconfirmed.',
        isOverwritten,
        not(isAllAccepted),
      ),
      say(
        'Two orders got the same clock reading as their ID, and the last to arrive took the row.',
        isOverwritten,
        not(isSnowflake),
      ),
      say(
        'Two orders got the same time, machine ID and counter, and the last to arrive took the row.',
        isOverwritten,
      ),
      say(
        'Two orders got the same ID. The constraint turned the silent loss into an error.',
        isRejected,
        isAllConfirmed,
      ),
    ].map((reason) => ({ ...reason, keyMoment: shareAnId })),
    ...[
      say(
        'Checkout A’s clock showed a time before its last ID, so it refused to risk a repeated ID.',
        isRefused,
        isAllConfirmed,
      ),
      say(
        'Checkout A refused to risk a repeated ID, so nothing was overwritten. Your other fault cost orders too.',
        isRefused,
      ),
    ].map((reason) => ({ ...reason, keyMoment: clockGoesBack })),
    say(
      'No confirmed order vanished. But unique IDs don’t help while the database is down.',
      findsDatabaseDown,
    ),
    say(
      'No confirmed order vanished. But unique IDs don’t help customers whose checkout is down.',
      missesCustomers,
    ),
    say(
      'No confirmed order vanished. But no kind of ID brings back a lost order or a lost reply.',
      losesOrder,
    ),
    say('No confirmed order vanished. But unique IDs don’t replace a lost reply.', losesReply),
    say(
      'No confirmed order vanished. But unique IDs don’t help a checkout that forgets its open orders in a crash.',
      hasCheckoutCrashed,
      not(isAllConfirmed),
    ),
    say(
      'No order came while A’s clock was before its last ID. Drag “Clock back” to start while A is busy.',
      isSnowflake,
      isAllAccepted,
      run.has({ type: 'clock changed' }),
      not(hasCheckoutCrashed),
    ),
    say(
      'No two orders read the same millisecond, so the time alone kept their IDs apart. Try more orders.',
      ...isUntested,
    ),
    {
      ...say(
        'Some orders read the same millisecond, but the machine ID or the counter kept their IDs apart.',
        hasOwnRange,
      ),
      keyMoment: shareOnlyTheTime,
    },
  ],
});
