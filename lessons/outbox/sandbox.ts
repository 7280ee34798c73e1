import { anyOf, defineSandbox, disturbed, keyMoment, ms, not, run, say, second } from '#/course/author';
import {
  ANN,
  arrival,
  BEN,
  CUSTOMERS,
  crashesBetweenSteps,
  extraLamps,
  getLostLamp,
  hasExtra,
  hasOutbox,
  hasParcel,
  isAnyMissing,
  isSkipped,
  isUnshipped,
  liveShop,
  losesMessage,
  losesOnlyShip,
  NOTIFY_DELAY_US,
  repeatsShip,
  saving,
  shipsTwice,
  shopCrash,
  shopRestart,
  telling,
} from './shop';
import createTimeline from './timeline';

const timeline = createTimeline(BEN, 2800);

const isAnnIgnored = [...isUnshipped(ANN), run.has(arrival(ANN))];
const isAllSaved = run.counts('paid', 2);
const isAllThanked = run.has({ type: 'completed', outcome: 'ok' }, 2);
const wasInterrupted = run.hasFacts({ wasInterrupted: true });
const hasRepeated = run.has({ type: 'sent', kind: 'ship' }, { atLeast: 3 });
const isUntested = not(anyOf(wasInterrupted, hasRepeated, disturbed('ship'), disturbed('shipped')));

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
    {
      id: 'outbox',
      label: 'Outbox',
      off: { knobs: { notification: 'after saving' } },
      attack: ['off outbox', 'crash shop'],
    },
    {
      id: 'ignore',
      label: 'Ignore repeats',
      off: { knobs: { deduplicates: false } },
      attack: ['off ignore', 'drop shipped 1 warehouse>shop'],
    },
    {
      id: 'numbers',
      label: 'Keep every number',
      off: { params: { remembersOnlyHighest: true } },
      attack: ['off numbers', 'cut shop warehouse from 900ms to 1800ms'],
    },
  ],
  outcomes: [
    ...extraLamps,
    { ...getLostLamp('Ann'), when: isAnnIgnored },
    ...CUSTOMERS.map(({ name, number }) => ({
      ...getLostLamp(name),
      when: [...isUnshipped(number), not(hasOutbox)],
    })),
    { when: [isAnyMissing], text: 'Not every paid lamp has shipped yet', status: 'uncovered' },
    { when: [not(isAllSaved)], text: 'The shop sold {paid} of 2 lamps', status: 'uncovered' },
    {
      when: [not(isAllThanked), not(wasInterrupted)],
      text: 'Both lamps ship, but a “thanks” is missing',
      status: 'uncovered',
    },
    { when: [isUntested], text: 'Ann and Ben get one lamp each', status: 'untested' },
    { when: [wasInterrupted], text: 'Both lamps ship, but a “thanks” is missing', status: 'degraded' },
    { when: [hasRepeated], text: 'One lamp each, with extra messages', status: 'degraded' },
    { when: [isAllThanked], text: 'Ann and Ben get one lamp each', status: 'ok' },
  ],
  reasons: [
    ...CUSTOMERS.map(({ name, number }) => ({
      ...say(
        `The outbox had no confirmation, so it sent ${name}’s “ship” again. The warehouse shipped each copy.`,
        shipsTwice(number),
      ),
      keyMoment: repeatsShip(name, number),
    })),
    {
      ...say(
        'Ann’s #1 arrived after Ben’s #2. The warehouse keeps only its highest number, so it took #1 for a repeat.',
        ...isAnnIgnored,
      ),
      keyMoment: keyMoment(
        { before: arrival(ANN) },
        'Ann’s #1 is arriving, but the highest number is already #2.',
        hasParcel(BEN),
        not(hasParcel(ANN)),
      ),
    },
    say(
      'No paid order is lost. But the outbox can’t finish until your fault lets “ship” through.',
      isAnyMissing,
      hasOutbox,
    ),
    ...CUSTOMERS.flatMap(({ name, number }) => [
      {
        ...say(
          `The shop saved ${name}’s order, and crashed before it sent “ship”. Nothing remembers that step.`,
          ...isUnshipped(number),
          run.has(telling(number), 0),
        ),
        keyMoment: crashesBetweenSteps(name, number),
      },
      {
        ...say(
          `${name}’s “ship” never arrived, and without an outbox, the shop sends it only once.`,
          ...isUnshipped(number),
        ),
        keyMoment: losesOnlyShip(name, number),
      },
    ]),
    say(
      'An order that never reaches the shop takes no money. An outbox protects only saved orders.',
      not(isAllSaved),
    ),
    ...CUSTOMERS.map(({ name, number }) => ({
      ...say(
        `The shop crashed after saving ${name}’s order. It restarted, and found “ship” in the outbox.`,
        run.inOrder(saving(number), shopCrash),
        run.inOrder(shopCrash, telling(number)),
      ),
      keyMoment: keyMoment(
        { after: telling(number) },
        `The shop is back, and sends ${name}’s “ship” from the outbox.`,
        hasOutbox,
        run.has(shopRestart),
      ),
    })),
    say(
      'A customer got no answer in time. The fixes cover only the messages to the warehouse.',
      not(isAllThanked),
    ),
    say(
      'Every “ship” left and arrived on time. Try stopping one, or crash the shop just after a save.',
      isUntested,
    ),
    say(
      'The outbox repeated a “ship” that had arrived. The warehouse knew its number, and only confirmed it.',
      anyOf(...CUSTOMERS.map(({ number }) => run.has(arrival(number), { atLeast: 2 }))),
    ),
    say(
      'A “ship” was lost. But the outbox keeps sending, and one copy for each order arrived.',
      losesMessage,
    ),
    say(
      'Each “ship” arrived at the first try. That was luck: without an outbox, there is no second try.',
      not(hasOutbox),
    ),
    say('Your fault hit a “ship” or its confirmation, but each order reached the warehouse exactly once.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Ship twice, and lose no message.',
      when: [hasExtra, run.has({ type: 'dropped' }, 0)],
      hint: 'Switch off “Ignore repeats”. As your only fault, delay the link to the warehouse, so that the confirmation is late.',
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
