import { anyOf, defineSandbox, ms, not, run, say, second } from '#/course/author';
import {
  ANN,
  BEN,
  CUSTOMERS,
  extraLamps,
  getLostLamp,
  hasExtra,
  hasOutbox,
  isAnyMissing,
  isSkipped,
  isUnshipped,
  liveShop,
  losesMessage,
  NOTIFY_DELAY_US,
  saving,
  shopCrash,
  telling,
} from './shop';
import createTimeline from './timeline';

const timeline = createTimeline(BEN, 2800);

const arrival = (number: number) => ({ type: 'delivered', kind: 'ship', contains: number }) as const;
const isAnnIgnored = [...isUnshipped(ANN), run.has(arrival(ANN))];
const isAllSaved = run.counts('paid', 2);
const isAllThanked = run.has({ type: 'completed', outcome: 'ok' }, 2);

export default defineSandbox({
  replays: 'keep-bens-money',
  attack: ['crash shop from 1900ms to 2200ms'],
  rules: 'Try to keep Ben’s money now.',
  healthy: 'Each “ship” is saved with its order, and stays in the outbox until it is confirmed.',
  scenario: { ...liveShop, stop: { atUs: 4500 * ms } },
  variant: {
    seed: 5,
    knobs: { down: 0, notification: 'outbox', deduplicates: true },
    // At 0.5 s, a repeat for Ann would leave together with Ben's first message.
    params: { notifyDelayUs: NOTIFY_DELAY_US, resendIntervalUs: 600 * ms },
  },
  slider: 'lost',
  moments: [{ id: 'saved', label: 'After the save', atUs: 1900 * ms }],
  faultDurationUs: 300 * ms,
  canResizeFaults: true,
  settleUs: 2 * second,
  // Here the bar decides, and not one message.
  timeline: { ...timeline, arrows: timeline.arrows.filter(({ isDeciding }) => !isDeciding) },
  switches: [
    { id: 'outbox', label: 'Outbox', off: { knobs: { notification: 'after saving' } } },
    { id: 'ignore', label: 'Ignore repeats', off: { knobs: { deduplicates: false } } },
    { id: 'numbers', label: 'Keep every number', off: { params: { remembersOnlyHighest: true } } },
  ],
  outcomes: [
    ...extraLamps,
    { ...getLostLamp('Ann'), when: isAnnIgnored },
    ...CUSTOMERS.map(({ name, number }) => ({
      ...getLostLamp(name),
      when: [...isUnshipped(number), not(hasOutbox)],
    })),
    { when: [isAnyMissing], text: 'Lamps that still wait in the outbox: {missing}', status: 'degraded' },
    { when: [not(isAllSaved)], text: 'The shop sold {paid} of 2 lamps', status: 'degraded' },
    { when: [not(isAllThanked)], text: 'Both lamps ship, but a reply is missing', status: 'degraded' },
    { when: [isAllThanked], text: 'Ann and Ben get one lamp each', status: 'ok' },
  ],
  reasons: [
    say(
      'The outbox had no confirmation, so it sent “ship” again. The warehouse shipped each copy.',
      hasExtra,
    ),
    say(
      'Ann’s #1 arrived after Ben’s #2. The warehouse keeps only its highest number, so it took #1 for a repeat.',
      ...isAnnIgnored,
    ),
    say(
      'A “ship” stays on the shop’s disk until it is confirmed. So it is late, but not forgotten.',
      isAnyMissing,
      hasOutbox,
    ),
    ...CUSTOMERS.flatMap(({ name, number }) => [
      say(
        `The shop saved ${name}’s order, and crashed before it sent “ship”. Nothing remembers that step.`,
        ...isUnshipped(number),
        run.has(telling(number), 0),
      ),
      say(
        `${name}’s “ship” never arrived, and without an outbox, the shop sends it only once.`,
        ...isUnshipped(number),
      ),
    ]),
    say(
      'An order that never reaches the shop takes no money. An outbox protects only saved orders.',
      not(isAllSaved),
    ),
    ...CUSTOMERS.map(({ name, number }) =>
      say(
        `The shop crashed after saving ${name}’s order. It restarted, found “ship” in the outbox, and sent it.`,
        run.inOrder(saving(number), shopCrash),
        run.inOrder(shopCrash, telling(number)),
      ),
    ),
    say(
      'A customer got no answer in time. The outbox repeats only its messages to the warehouse.',
      not(isAllThanked),
      hasOutbox,
    ),
    say('A customer got no answer in time, but each “ship” reached the warehouse.', not(isAllThanked)),
    say(
      'The outbox repeated a “ship” that had arrived. The warehouse knew its number, and only confirmed it.',
      anyOf(...CUSTOMERS.map(({ number }) => run.has(arrival(number), { atLeast: 2 }))),
    ),
    say(
      'A “ship” was lost. But the outbox keeps sending, and one copy for each order arrived.',
      losesMessage,
    ),
    say('Each “ship” reached the warehouse once.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Ship twice, and lose no message.',
      when: [hasExtra, run.has({ type: 'dropped' }, 0)],
      hint: 'Switch off “Ignore repeats”, and undo the crash. Delay the link to the warehouse, so that the confirmation is late.',
      solution: ['off ignore', 'delay shop warehouse 400ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With the outbox on, lose Ann’s lamp for ever.',
      when: isSkipped(ANN),
      hint: 'Switch off “Keep every number”. Keep the warehouse down for Ann’s messages, and restart it in time for Ben’s.',
      solution: ['off numbers', 'crash warehouse from 1000ms to 2000ms'],
    },
  ],
});
