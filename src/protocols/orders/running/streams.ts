/** The stream of orders in four stories. No round trip is a multiple of a timeout, so no outcome hangs on a tie. */

import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Slider } from '#/engine/running/running-system';
import { nodeId } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import type { Story } from './story';
import { createStream, LINK } from './stream';

const PRICE_DOLLARS = 10;

/** Loses the messages of one direction, up to all of them. */
const createOneWayLoss = (label: string, from: string, to: string): Slider => ({
  ...createLossSlider([LINK]),
  label,
  max: 100,
  step: 10,
  getCommands: (percent) => [
    { verb: 'rule', links: [{ from: nodeId(from), to: nodeId(to) }], rules: { loss: percent / 100 } },
  ],
});

/** @param limit A sentence about the timeouts, of which `timeoutMs` is the shortest. */
const createDelay = (
  range: Pick<Slider, 'min' | 'max' | 'step' | 'defaultValue'>,
  timeoutMs: number,
  limit: string,
): Slider => ({
  ...range,
  label: 'Delay',
  format: formatMs,
  getCommands: (delayMs) => [setDelay([LINK], delayMs)],
  describeLimit: ({ delay = 0 }) => ({
    text: `A round trip takes ${formatDuration(2 * delay * ms)}. ${limit}`,
    isCrossed: 2 * delay > timeoutMs,
  }),
});

const WAITING = { label: 'waiting', verb: 'was still trying' };
const GAVE_UP = { label: 'no answer', verb: 'gave up' };
const REFUSED = { label: 'refused', verb: 'said “refused”' };

const PAYMENT_WORDS = {
  stripLabel: 'Nora',
  person: 'Nora',
  nouns: { order: 'payment', request: 'request', reply: 'receipt', key: 'key' },
  statuses: {
    pending: WAITING,
    confirmed: { label: 'receipt', verb: 'got a receipt' },
    'timed-out': GAVE_UP,
    'wrong-address': REFUSED,
  },
  workLabels: [`$${PRICE_DOLLARS}`, `+$${PRICE_DOLLARS}`],
  describeWork: (count) => `Nora has paid ${count > 0 ? `$${count * PRICE_DOLLARS}` : 'nothing'}`,
  drawWork: (count, hasKey) => ({ text: `$${count * PRICE_DOLLARS}`, glyph: hasKey ? 'key' : undefined }),
} satisfies Partial<Story>;

/** Nora's browser pays a service that charges for every request. */
export const charges = createStream({
  ...PAYMENT_WORDS,
  client: { label: 'Browser', name: 'the browser', caption: 'Browser', glyph: 'browser' },
  server: { label: 'Service', name: 'the service', caption: 'Charged', glyph: 'card' },
  statusNames: { right: 'paid, with receipt', unknown: 'no answer', wrong: 'paid twice' },
  gapUs: 320 * ms,
  playbackUsPerSecond: 200 * ms,
  delayUs: 90 * ms,
  params: { timeoutUs: 200 * ms },
  sliders: {
    loss: createLossSlider([LINK]),
    delay: createDelay({ min: 60, max: 300, step: 30, defaultValue: 90 }, 200, 'Timeouts: 200 and 500 ms.'),
  },
});

/** An app sends pizza orders to Sam. */
export const pizzas = createStream({
  client: { label: 'App', name: 'the app', caption: 'App', glyph: 'phone' },
  server: { label: 'Sam', name: 'Sam', caption: 'Baked' },
  stripLabel: 'Orders',
  nouns: { order: 'order', request: 'order', reply: '“OK”', key: 'ID' },
  statuses: {
    pending: WAITING,
    confirmed: { label: 'done', verb: 'got an “OK”' },
    'timed-out': { ...GAVE_UP, label: 'gave up' },
    'wrong-address': REFUSED,
  },
  workLabels: ['bakes', 'again'],
  describeWork: (count) => `Sam has baked ${count > 0 ? formatCount(count, 'pizza') : 'nothing'}`,
  drawWork: (count) => (count > 0 ? { text: `×${count}`, glyph: 'pizza' } : { text: 'none' }),
  describeOvertaking: (orderNumber) => `Sam has baked 1 pizza, after the newer #${orderNumber}`,
  statusNames: { right: 'one pizza', unknown: 'no “OK”', error: 'rejected', wrong: 'lost or extra' },
  timeoutHarm: 'lost',
  gapUs: 220 * ms,
  playbackUsPerSecond: 150 * ms,
  delayUs: 60 * ms,
  params: { timeoutUs: 150 * ms },
  sliders: {
    loss: createOneWayLoss('Orders lost', 'client', 'server'),
    'reply-loss': createOneWayLoss('“OK”s lost', 'server', 'client'),
    delay: createDelay({ min: 40, max: 180, step: 20, defaultValue: 60 }, 150, 'The app waits 150 ms.'),
  },
});

/** Nora's phone repeats each payment with its key, and Payments has two things to save. */
export const keyedPayments = createStream({
  ...PAYMENT_WORDS,
  client: { label: 'Phone', name: 'the phone', caption: 'Phone', glyph: 'phone' },
  server: { label: 'Payments', name: 'Payments', caption: 'Saved', glyph: 'card' },
  statusNames: {
    right: 'paid once',
    unknown: 'no receipt yet',
    error: 'over our limit',
    wrong: 'wrong amount',
  },
  gapUs: 400 * ms,
  playbackUsPerSecond: 250 * ms,
  delayUs: 90 * ms,
  params: { timeoutUs: 300 * ms, sends: 'until confirmed' },
  sliders: {
    loss: createLossSlider([LINK]),
    work: {
      label: 'Write time',
      min: 80,
      max: 880,
      step: 100,
      defaultValue: 80,
      format: formatMs,
      getCommands: (workMs) => [{ verb: 'set', param: 'workUs', value: workMs * ms }],
      describeLimit: ({ work = 0 }) => ({
        text: `A payment takes ${formatDuration((180 + work) * ms)}. A retry leaves after 300 ms.`,
        isCrossed: 180 + work > 300,
      }),
    },
  },
});

/** Your phone posts comments, and labels each. */
export const labelledComments = createStream({
  client: { label: 'Your phone', name: 'your phone', caption: 'Label', glyph: 'phone' },
  server: { label: 'Server', name: 'the server', caption: 'Posted', glyph: 'photo' },
  stripLabel: 'You',
  nouns: { order: 'comment', request: 'comment', reply: 'answer', key: 'key' },
  statuses: {
    pending: { label: 'sending', verb: 'still said “sending”' },
    confirmed: { label: 'sent', verb: 'said “sent”' },
    'timed-out': { label: 'not sent', verb: 'said “not sent”' },
    'wrong-address': REFUSED,
  },
  workLabels: ['posts', 'again'],
  describeWork: (count) => `friends ${count > 0 ? 'see' : 'don’t see'} the comment`,
  drawWork: (count) => (count > 0 ? { text: 'yes', glyph: 'chat' } : { text: 'no' }),
  statusNames: {
    right: 'posted and “sent”',
    unknown: 'no answer',
    error: 'not posted',
    wrong: 'false label',
  },
  timeoutHarm: 'mislabelled',
  gapUs: 800 * ms,
  playbackUsPerSecond: 500 * ms,
  delayUs: 350 * ms,
  params: { timeoutUs: second },
  sliders: {
    loss: createOneWayLoss('Answers lost', 'server', 'client'),
    closed: {
      label: 'Comments',
      min: 0,
      max: 1,
      step: 1,
      defaultValue: 0,
      format: (value) => (value > 0 ? 'closed' : 'open'),
      getCommands: (value) => [{ verb: 'set', param: 'isClosed', value: value > 0 }],
    },
    delay: createDelay({ min: 150, max: 950, step: 200, defaultValue: 350 }, 1000, 'The timeout is 1 s.'),
  },
});
