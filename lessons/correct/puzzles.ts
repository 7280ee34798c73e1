import { definePuzzles, ms, not, run, say, withoutNodes } from '#/course/author';
import scenario from './scenario';

const hasNoErrors = run.counts('errors', 0);

export default definePuzzles({
  kind: 'break',
  id: 'raise-no-alarm',
  title: 'Charge twice, and raise no alarm',
  rules:
    'The team has two alarms: for errors, and for paid orders without a parcel. If a receipt is late, the shop charges again, with no idempotency key. If that receipt is late too, it shows an error.',
  concept: 'Silent safety violation',
  hints: [
    'One timeout causes a retry, and two cause an error.',
    'After the retry, the shop accepts only the retry’s receipt.',
  ],
  scenario: { ...withoutNodes(scenario, 'train'), scene: 'purchase' },
  variant: {
    knobs: { incident: 'none', retries: false },
    params: { purchases: 1, purchaseIntervalUs: 10 * ms, pageUs: 0, chargeUs: 0 },
  },
  network: { holds: ['charge', 'receipt', 'ship'], untilUs: 2500 * ms, opening: ['wait', 'wait', 'wait'] },
  goals: [
    say('Charged twice', run.counts('chargedTwice', 1)),
    say('Parcel sent', run.counts('shipped', 1)),
    say('No error', hasNoErrors),
  ],
  explanations: [
    say(
      'The retry hid the timeout, and the parcel was sent, so both alarms stay silent. Yet the customer paid twice. A check finds only what it asks about. “No order is charged twice” is a property too, and needs its own check.',
    ),
  ],
  deadEnds: [
    say('The retry timed out too, so the customer saw an error. That raises an alarm.', not(hasNoErrors)),
    say('The first receipt arrived in time, so the shop won’t charge again.'),
  ],
  fix: { variant: { knobs: { retries: true } } },
});
