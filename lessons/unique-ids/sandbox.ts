import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import {
  clockGoesBack,
  findsDatabaseDown,
  hasCheckoutCrashed,
  isAllConfirmed,
  isOverwritten,
  isRefused,
  isRejected,
  isReplaced,
  isSnowflake,
  losesOrder,
  losesReply,
  missesCustomers,
  overwrites,
  scenario,
  shareAnId,
  shareOnlyTheTime,
} from './conditions';
import timeline from './timeline';

const isUntested = [run.counts('repeatedReadings', 0), not(isRefused)];
/** Either good IDs or the constraint prevent an overwrite, so each attack turns off both. */
const unguardedRush = ['off unique', 'slider 40'];
const hasOwnRange = now.params({ scheme: 'snowflake', sharesMachineId: false });

export default defineSandbox({
  replays: 'vanish-an-order',
  attack: ['slider 40'],
  rules: 'Try to make an order vanish now.',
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
    },
    {
      id: 'machine',
      label: 'Own machine IDs',
      off: { params: { sharesMachineId: true } },
      attack: ['off machine', ...unguardedRush],
    },
    {
      id: 'unique',
      label: 'Unique constraint',
      off: { knobs: { unique: false } },
      attack: ['off snowflake', ...unguardedRush],
    },
  ],
  outcomes: [
    ...overwrites,
    { when: [not(isAllConfirmed)], text: '{confirmed} of {customers} orders confirmed', status: 'uncovered' },
    { when: isUntested, text: '{confirmed} orders, {confirmed} rows', status: 'untested' },
    { when: [isRejected], text: '{rejected} of {customers} orders rejected', status: 'degraded' },
    { when: [isRefused], text: '{refused} of {customers} orders refused', status: 'degraded' },
    { when: [isAllConfirmed], text: '{confirmed} orders, {confirmed} rows', status: 'ok' },
  ],
  reasons: [
    ...[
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
        'A’s clock showed a time before its last ID, so A refused to risk a repeated ID.',
        isRefused,
        isAllConfirmed,
      ),
      say(
        'Checkout A refused to risk a repeated ID, so nothing was overwritten. IDs can’t fix your other fault.',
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
      'No confirmed order vanished. But unique IDs don’t replace an order that is lost on its way.',
      losesOrder,
    ),
    say('No confirmed order vanished. But unique IDs don’t replace a lost reply.', losesReply),
    say(
      'No confirmed order vanished. But unique IDs don’t help a checkout that forgets its open orders in a crash.',
      hasCheckoutCrashed,
      not(isAllConfirmed),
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
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make checkout A refuse an order, without crashing it.',
      when: [isRefused, run.has({ type: 'crashed', node: 'A' }, 0)],
      hint: 'Set A’s clock back. Then drag that fault to a moment just after A has made an ID.',
      solution: ['slider 40', 'action from 420ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Keep Snowflake IDs on, and let Nora’s order overwrite Ben’s.',
      when: [isSnowflake, isReplaced('Ben')],
      hint: 'With 40 orders, both order at 408 ms. Switch the other two fixes off, and make Nora’s order arrive last.',
      solution: ['off machine', 'off unique', 'slider 40', 'delay A database 200ms'],
    },
  ],
});
