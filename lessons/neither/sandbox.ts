import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import { compactScenario } from './scenario';
import timeline from './timeline';

const paysOnce = run.counts('charges', 1);
const paysTwice = run.counts('charges', 2);
const paysNothing = run.counts('charges', 0);
const hasReceipt = run.hasFacts({ response: 'receipt' });
const hasGivenUp = run.hasFacts({ response: 'timeout' });
const hasRetried = run.has({ type: 'sent', kind: 'charge' }, 2);
const loses = (kind: string, message: number) => run.has({ type: 'dropped', kind, message });
const losesNothing = run.has({ type: 'dropped' }, 0);
const paysAfterGivingUp = [hasGivenUp, run.inOrder({ type: 'completed' }, { type: 'persisted' })];

/** Nothing in the browser can remove the unknown outcome, so the switches are the lesson's two choices. */
export default defineSandbox({
  replays: 'pay-in-silence',
  attack: ['drop receipt 1 payment>browser'],
  rules: 'Try to make Nora pay twice now.',
  healthy: 'All is well: the service charges $10, and Nora gets her receipt.',
  scenario: { ...compactScenario, playbackUsPerSecond: 70 * ms },
  variant: { knobs: { 'replies-lost': 0, timeout: 500 } },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 560 * ms },
  switches: [
    { id: 'once', label: 'Ask only once', off: { knobs: { retries: 1 } } },
    { id: 'patience', label: 'Longer timeout', off: { knobs: { timeout: 200 } } },
  ],
  outcomes: [
    {
      when: [paysTwice],
      text: '$20 charged for a $10 pizza',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'upset', says: 'I ordered once!' },
    },
    { when: [paysOnce, hasReceipt], text: 'Nora has paid, and knows it', status: 'ok' },
    {
      when: [paysOnce],
      text: 'Nora has paid, and doesn’t know',
      status: 'degraded',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
    },
    {
      when: [paysNothing],
      text: 'No payment, so no pizza',
      status: 'degraded',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
    },
  ],
  reasons: [
    say(
      'Nothing was lost, only slow. The browser asked again, and the service charged for both requests.',
      paysTwice,
      losesNothing,
    ),
    say(
      'The first receipt was lost. The browser asked again, and the service charged for both requests.',
      paysTwice,
      loses('receipt', 1),
    ),
    {
      ...say(
        'The first receipt was late. The browser asked again, and the service charged for both requests.',
        paysTwice,
      ),
      unreached: 'It takes a slow first receipt and a lost second one.',
    },
    say(
      'The first request was lost, and the retry replaced it. This time, asking again was right.',
      hasReceipt,
      loses('charge', 1),
    ),
    say(
      'The receipt was slow, so the browser asked again. Nora was lucky: that second request was lost.',
      hasReceipt,
      loses('charge', 2),
    ),
    say(
      'The receipt came within 500 ms. A longer timeout helps with slow messages, but not with lost ones.',
      hasReceipt,
      now.params({ timeoutUs: 500 * ms }),
    ),
    say('The receipt came before the browser’s 200 ms were over.', hasReceipt),
    say('The browser was down when Nora wanted to pay, so it sent no request.', run.has({ type: 'sent' }, 0)),
    say(
      'The browser crashed while it waited, and forgot the payment. Nora has to check her card bill.',
      run.has({ type: 'completed', observation: 'crash' }),
    ),
    say(
      'A timeout cancels nothing. A request arrived after the browser had given up, and the service charged Nora.',
      ...paysAfterGivingUp,
    ),
    say(
      'Neither request reached the service. The browser can’t tell that from two lost receipts.',
      paysNothing,
      hasRetried,
    ),
    say(
      'The request never reached the service, and a browser that asks only once sends no other.',
      paysNothing,
    ),
    say(
      'The receipt came after the browser had given up. Any timeout can be too short.',
      run.has({ type: 'delivered', kind: 'receipt' }),
    ),
    say(
      'The receipt was lost. The browser asks only once, so Nora can’t pay twice, but she must check later.',
      not(hasRetried),
      loses('receipt', 1),
    ),
    {
      ...say(
        'One request was lost, and so was the receipt for the other. A retry can end in silence too.',
        hasRetried,
      ),
      unreached: 'The sample has no cut that begins after the charge while the browser retries.',
    },
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Lose no message, and make Nora pay twice.',
      when: [paysTwice, losesNothing],
      hint: 'Switch off “Ask only once”. Then slow the network down, until the receipt comes after the timeout.',
      solution: ['off once', 'slider 300'],
    },
    {
      id: 'sandbox-2',
      text: 'Make the browser give up first, and Nora pay afterwards.',
      when: paysAfterGivingUp,
      hint: 'The request alone must take longer than the browser waits. That is easier without “Longer timeout”.',
      solution: ['off patience', 'slider 300'],
    },
  ],
});
