import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import {
  findsDatabaseDown,
  hasCheckoutCrashed,
  isAllConfirmed,
  isOverwritten,
  isRefused,
  isRejected,
  isReplaced,
  losesOrder,
  losesReply,
  missesCustomers,
  overwrites,
  scenario,
} from './conditions';
import timeline from './timeline';

const isSnowflake = now.params({ scheme: 'snowflake' });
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
    { id: 'snowflake', label: 'Snowflake IDs', off: { knobs: { scheme: 'timestamp' } } },
    { id: 'machine', label: 'Own machine IDs', off: { params: { sharesMachineId: true } } },
    { id: 'unique', label: 'Unique constraint', off: { knobs: { unique: false } } },
  ],
  outcomes: [
    ...overwrites,
    { when: [isRejected], text: '{rejected} rejected, none overwritten', status: 'degraded' },
    { when: [isRefused], text: '{refused} refused, none overwritten', status: 'degraded' },
    { when: [isAllConfirmed], text: '{confirmed} orders, {confirmed} rows', status: 'ok' },
    { when: [not(isAllConfirmed)], text: '{confirmed} of {customers} orders confirmed', status: 'degraded' },
  ],
  reasons: [
    say(
      'Two orders got the same clock reading as their ID, and the last to arrive took the row.',
      isOverwritten,
      not(isSnowflake),
    ),
    say('Two orders got the same time, machine ID and counter.', isOverwritten),
    say('Two orders got the same ID. The constraint turned the silent loss into an error.', isRejected),
    say('A’s clock showed a time before its last ID, so a new ID could have been a repeat.', isRefused),
    say(
      'The database stored nothing while it was down. But every confirmed order has its row.',
      findsDatabaseDown,
    ),
    say(
      'A checkout that is down takes no orders, and hears no replies. But every confirmed order has its row.',
      missesCustomers,
    ),
    say('A lost order isn’t sent again. But every confirmed order has its row.', losesOrder),
    say('Every order has its row, but not every reply arrived.', losesReply),
    say(
      'Every order has its row, but a checkout crashed while it waited for a reply.',
      hasCheckoutCrashed,
      not(isAllConfirmed),
    ),
    say('Each checkout has its own range of IDs, and used none of them twice.', hasOwnRange),
    say('Both checkouts can make the same ID. By luck, they didn’t this time.'),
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
