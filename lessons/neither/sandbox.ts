import { anyOf, defineSandbox, disturbed, keyMoment, ms, not, now, run, say, used } from '#/course/author';
import {
  givingUp,
  hasGivenUp,
  hasReceipt,
  paysAfterGivingUp,
  paysNothing,
  paysOnce,
  paysTwice,
  receiptIsLate,
  receiptIsLost,
  requestIsLate,
  retry,
  waitsForReceipt,
} from './conditions';
import { compactScenario } from './scenario';
import timeline from './timeline';

const receiptArrives = { type: 'delivered', kind: 'receipt' } as const;
const hasRetried = run.has(retry);
const loses = (kind: string, message: number) => run.has({ type: 'dropped', kind, message });
const losesNothing = run.has({ type: 'dropped' }, 0);
const neverAsks = run.has({ type: 'sent' }, 0);
const forgets = run.has({ type: 'completed', observation: 'crash' });
const isUntested = [hasReceipt, not(anyOf(used('slider'), disturbed('charge'), disturbed('receipt')))];

/** On a phone, “not paid” has no room beside the first arrows. */
const roundTimeline = { ...timeline, bars: timeline.bars.filter(({ label }) => label !== 'not paid') };

const chargesAgain = keyMoment(
  { before: { type: 'delivered', kind: 'charge', nth: 2 } },
  'Nora has already paid, and another request is arriving.',
  paysOnce,
  now.waiting('charge'),
);

/** Nothing in the browser can remove the unknown outcome, so the switches are the lesson's two choices. */
export default defineSandbox({
  replays: 'pay-in-silence',
  attack: ['drop receipt 1 payment>browser'],
  rules: 'Try to make Nora pay twice.',
  healthy: 'All is well: the service charges $10, and Nora gets her receipt.',
  scenario: { ...compactScenario, playbackUsPerSecond: 70 * ms },
  variant: { knobs: { 'replies-lost': 0, timeout: 500 } },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 560 * ms },
  switches: [
    {
      id: 'patience',
      label: 'Longer timeout',
      off: { knobs: { timeout: 200 } },
      attack: ['off patience', 'late receipt 1 payment>browser 250ms'],
      round: {
        goal: 'The browser waits only 200 ms. Make it give up.',
        start: ['off patience', 'late receipt 1 payment>browser 20ms'],
        deadline: { type: 'timer fired', node: 'browser', name: 'timeout of browser/1' },
        prompt: 'The receipt is a little late. Drag the purple ring at the head of its arrow to the right.',
        harm: [hasGivenUp],
        // The axis ends before the longer timeout does.
        timeline: { ...roundTimeline, untilUs: 480 * ms },
        misses: [
          say(
            'The receipt came after {gap}, while the browser was still waiting. Make the receipt later.',
            waitsForReceipt,
          ),
        ],
        breaks: [
          {
            ...say(
              'The browser gave up after 200 ms, and ignored the late receipt. Nora has paid, but doesn’t know it.',
              paysOnce,
              run.inOrder(givingUp, receiptArrives),
            ),
            keyMoment: receiptIsLate,
          },
        ],
        cures: [
          {
            ...say(
              'The browser now waits up to 500 ms, so the receipt came in time. The price: Nora had to wait {gap}.',
              waitsForReceipt,
              paysOnce,
            ),
            keyMoment: keyMoment(
              { before: receiptArrives },
              'The receipt is late, but the browser is still waiting.',
              paysOnce,
              not(run.has(givingUp)),
            ),
          },
        ],
      },
    },
    {
      id: 'once',
      label: 'Ask only once',
      off: { knobs: { retries: 1 } },
      // On a slower link, the receipt is easier to hit.
      attack: ['off once', 'slider 100', 'cut browser payment from 140ms to 180ms'],
      round: {
        goal: 'After 500 ms of silence, the browser now asks again. Make Nora pay twice.',
        start: ['off once', 'slider 100', 'cut browser payment from 340ms to 380ms'],
        prompt: 'While the link is cut, messages get lost. Drag the “Link cut” bar to a worse time.',
        timeline: { ...roundTimeline, untilUs: 740 * ms },
        misses: [
          say(
            'The request was lost, so only the retry charged Nora. What if the receipt gets lost instead?',
            loses('charge', 1),
            paysOnce,
          ),
          say(
            'The receipt came before the cut, so the browser didn’t ask again. Move the cut to the left.',
            losesNothing,
            hasReceipt,
            not(hasRetried),
          ),
        ],
        breaks: [
          {
            ...say(
              'Nora had paid, but her receipt was lost. The browser asked again, and the service charged again.',
              loses('receipt', 1),
              hasRetried,
            ),
            keyMoment: chargesAgain,
          },
        ],
        cures: [
          {
            ...say(
              'The browser gave up instead of asking again, so Nora paid only once. The price: she doesn’t know that she has paid.',
              paysOnce,
              hasGivenUp,
              not(hasRetried),
            ),
            keyMoment: keyMoment(
              { after: givingUp },
              'The browser gives up, and sends no second request.',
              paysOnce,
              not(hasRetried),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Nora pays at most once',
    keptIf: not(paysTwice),
    failures: [
      {
        ...say('Nora paid $20 for a $10 pizza'),
        reaction: { person: 'Nora', mood: 'upset', says: 'I ordered once!' },
      },
    ],
  },
  price: {
    text: 'Nora gets her receipt',
    keptIf: hasReceipt,
    failures: [
      say('No payment was made, so no pizza came', paysNothing),
      {
        ...say('Nora paid, but doesn’t know it'),
        reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
      },
    ],
  },
  reasons: [
    {
      ...say(
        'The browser asked again, and the service charged for both requests. Neither receipt came in time.',
        paysTwice,
        not(hasReceipt),
      ),
      keyMoment: chargesAgain,
    },
    {
      ...say(
        'Nothing was lost, only slow. The browser asked again, and the service charged for both requests.',
        paysTwice,
        losesNothing,
      ),
      keyMoment: chargesAgain,
    },
    {
      ...say(
        'No receipt came in time. The browser asked again, and the service charged for both requests.',
        paysTwice,
      ),
      keyMoment: chargesAgain,
    },
    say('Both messages arrived as usual. Try losing or delaying one of them.', ...isUntested),
    say(
      'Nora was lucky: the retry replaced a lost request. To the browser, a lost receipt looks the same.',
      hasReceipt,
      loses('charge', 1),
    ),
    say(
      'Nora was lucky: the receipt was late, so the browser asked again, but that second request was lost.',
      hasReceipt,
      loses('charge', 2),
    ),
    say(
      'Nora was lucky: the receipt was back after {gap}, so the browser didn’t ask again.',
      waitsForReceipt,
      used('off once'),
    ),
    say(
      'The receipt was back after {gap}, and this browser waits 200 ms.',
      waitsForReceipt,
      used('off patience'),
    ),
    say('The receipt was back after {gap}, and this browser waits 500 ms.', waitsForReceipt),
    say(
      'The browser was down, so it sent no request. Neither switch helps a browser that has crashed.',
      neverAsks,
    ),
    say(
      'No request reached the service, and then the browser crashed, and forgot the payment.',
      forgets,
      paysNothing,
    ),
    say(
      'The browser crashed, and forgot the payment. Neither switch covers that: Nora must check her card bill.',
      forgets,
    ),
    {
      ...say(
        'A timeout cancels nothing. A request arrived after the browser had given up, and the service charged Nora.',
        paysAfterGivingUp,
      ),
      keyMoment: requestIsLate,
    },
    say(
      'Neither request reached the service. The browser can’t tell that from two lost receipts.',
      paysNothing,
      hasRetried,
    ),
    say(
      'The request never reached the service, and a browser that asks only once sends no other.',
      paysNothing,
    ),
    {
      ...say(
        'The receipt came after the browser had given up. Waiting longer helps, but any timeout can be too short.',
        run.has(receiptArrives),
      ),
      keyMoment: receiptIsLate,
    },
    {
      ...say(
        'The receipt was lost. The browser asks only once, so Nora can’t pay twice, but she must check later.',
        not(hasRetried),
        loses('receipt', 1),
      ),
      keyMoment: receiptIsLost,
    },
    {
      ...say(
        'One request was lost, and so was the receipt for the other. A retry can end in silence too.',
        hasRetried,
      ),
      keyMoment: keyMoment(
        { after: givingUp },
        'The browser gives up after two requests, but Nora has paid.',
        paysOnce,
        hasRetried,
      ),
    },
  ],
});
