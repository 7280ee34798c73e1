import { now, numbers, run, type Variant } from '#/course/author';
import { control, type PictureRun, picture, type Span, still } from '#/course/author/pictures';
import * as variants from './scenario';

const BROWSER = { node: 'browser', label: 'Browser' };
const SERVICE = { node: 'payment', label: 'Payment service' };

const asked = { type: 'invoked' } as const;
const ended = { type: 'completed' } as const;
const charged = { type: 'persisted', key: 'ledger' } as const;
const chargedAgain = { ...charged, nth: 2 };

export const endings = picture.timeline({
  variant: variants.threeEndings,
  lanes: [BROWSER, SERVICE],
  messages: { charge: true, receipt: 'receipt', error: 'declined' },
  bands: [1, 2, 3].map((nth) => ({ text: 'waits', from: { ...asked, nth }, until: { ...ended, nth } })),
  marks: [
    { at: charged, icon: 'card', tone: 'stored' },
    { at: { ...ended, outcome: 'ok' }, icon: 'ok' },
    { at: { ...ended, outcome: 'failed' }, icon: 'wrong', tone: 'failed' },
    { at: { ...ended, outcome: 'unknown' }, icon: 'clock', tone: 'waiting' },
  ],
  notes: [
    {
      at: { ...ended, nth: 1 },
      title: 'It succeeded.',
      text: 'The service says so.',
      tone: 'ok',
      edge: 'above',
    },
    { at: { ...ended, nth: 2 }, title: 'It failed.', text: 'The service says so.', edge: 'above' },
    {
      at: { ...ended, nth: 3 },
      title: 'Unknown.',
      text: 'The service says nothing.',
      tone: 'waiting',
      edge: 'above',
    },
  ],
  verdict: () => [
    'Three payments, but only two answers.',
    'The third ends because the browser stops waiting.',
  ],
  caption: 'A receipt and a refusal come from the service. A timeout comes from the browser’s own clock.',
  checks: [
    { expect: (['ok', 'failed', 'unknown'] as const).map((outcome) => run.has({ ...ended, outcome }, 1)) },
  ],
});

/** What the browser knows, and what the service has written. */
function getBands(facts: PictureRun) {
  const charges = facts.number('charges');
  const hasCrash = facts.find({ type: 'crashed' }) !== null;
  const onService = { row: 'payment', tone: 'stored', isSolid: true } as const;
  return [
    { text: 'waits', from: asked, until: ended },
    facts.find({ ...ended, outcome: 'ok' })
      ? ({ text: 'paid', from: ended, tone: 'ok', isSolid: true } as const)
      : ({ text: 'timeout', from: ended, tone: 'plain', isSolid: true } as const),
    ...(hasCrash || charges > 0
      ? []
      : [{ text: 'no charge', from: asked, row: 'payment', tone: 'plain' } as const]),
    ...(hasCrash || charges === 0
      ? []
      : [{ ...onService, text: '$10 charged', from: charged, ...(charges > 1 && { until: chargedAgain }) }]),
    ...(charges > 1
      ? [{ ...onService, text: '$20 charged', from: chargedAgain, tone: 'harm' } as const]
      : []),
  ];
}

const [REQUEST_LOST, RECEIPT_LOST] = ['The request is lost', 'The receipt is lost'];
const [BEFORE, AFTER] = ['Crash before the charge', 'Crash after the charge'];

export const silence = picture.twoWorlds({
  viewer: 'the browser',
  visible: [BROWSER],
  hidden: [SERVICE],
  messages: { charge: true, receipt: 'receipt' },
  bands: getBands,
  outcome: (facts: PictureRun) =>
    ['The card is not charged.', 'The card is charged once.', 'The card is charged twice.'][
      facts.number('charges')
    ] ?? '',
  controls: { fault: control.choice('Fault', { loss: 'Lost message', crash: 'Crash' }, 'loss') },
  runs: ({ fault }): Record<string, Variant> =>
    fault === 'loss'
      ? { [REQUEST_LOST]: variants.requestLost, [RECEIPT_LOST]: variants.firstReceiptLost }
      : { [BEFORE]: variants.crashBeforeWrite, [AFTER]: variants.crashAfterWrite },
  marks: (_, { fault }) => (fault === 'crash' ? [{ at: charged, icon: 'card', tone: 'stored' }] : []),
  verdict: (_, { fault }) => [
    'The same timeout, with and without a charge.',
    `The browser can’t see ${fault === 'loss' ? 'which message was lost' : 'when the service crashed'}.`,
  ],
  caption: 'In both worlds, the browser sends the same request, waits equally long, and hears nothing.',
  checks: [
    { expect: [run.hasFacts({ response: 'timeout' })] },
    { at: { fault: 'loss' }, of: REQUEST_LOST, expect: numbers({ charges: 0 }) },
    { at: { fault: 'loss' }, of: RECEIPT_LOST, expect: numbers({ charges: 1 }) },
    { at: { fault: 'crash' }, of: BEFORE, expect: numbers({ charges: 0 }) },
    { at: { fault: 'crash' }, of: AFTER, expect: numbers({ charges: 1 }) },
  ],
});

const PATIENCE_END_US = 700_000;
const SLOW = 'The receipt is slow';

export const patience = picture.callTree({
  controls: {
    timeout: control.slider('Timeout', [200, 250, 350, 400, 450, 500], { start: 400, unit: 'ms' }),
  },
  runs: ({ timeout }) => ({
    [SLOW]: { knobs: { ...variants.slowReply.knobs, timeout } },
    [RECEIPT_LOST]: { ...variants.slowReceiptLost, knobs: { ...variants.slowReply.knobs, timeout } },
  }),
  timeline: {
    parts: {
      waits: { tone: 'waiting', look: 'tint' },
      receipt: { tone: 'ok' },
      timeout: { tone: 'plain' },
    },
    fromUs: 0,
    untilUs: PATIENCE_END_US,
    rows(facts) {
      const endedUs = facts.find(ended)?.at ?? 0;
      const ending = facts.find({ ...ended, outcome: 'ok' }) ? 'receipt' : 'timeout';
      const spans: Span<'waits' | 'receipt' | 'timeout'>[] = [
        { fromUs: 0, parts: [['waits', endedUs]], text: 'waits' },
        {
          fromUs: endedUs,
          parts: [[ending, PATIENCE_END_US]],
          text: ending === 'receipt' ? 'receipt' : 'gave up',
        },
      ];
      return [{ label: facts.label, spans }];
    },
  },
  verdict: (_, { timeout }) =>
    timeout < 300
      ? ['Two timeouts.', 'The browser gives up even on a receipt that is on its way.']
      : [
          'Waiting helps only the slow receipt.',
          `For the lost one, the browser waits ${timeout} ms and learns nothing.`,
        ],
  caption:
    'Drag the timeout. The slow receipt is back after 300 ms, but no setting brings back the lost one.',
  checks: [
    { of: RECEIPT_LOST, expect: [run.hasFacts({ response: 'timeout', charges: 1 })] },
    { of: SLOW, where: ({ timeout }) => timeout < 300, expect: [run.hasFacts({ response: 'timeout' })] },
    { of: SLOW, where: ({ timeout }) => timeout > 300, expect: [run.hasFacts({ response: 'receipt' })] },
  ],
});

export const retry = picture.timeline({
  variant: variants.retryAfterLostReceipt,
  lanes: [BROWSER, SERVICE],
  messages: { charge: ({ nth }) => (nth === 1 ? 'charge $10' : 'retry'), receipt: 'receipt' },
  bands: getBands,
  verdict: () => ['One receipt, but two charges.', 'The service treats the retry as a new payment.'],
  caption: 'The browser gets its receipt and reports success. It never learns of the first charge.',
  checks: [{ expect: [run.hasFacts({ response: 'receipt', charges: 2 })] }],
});

export const chargedInSilence = still({
  checks: [
    { quote: 'The receipt is lost.', expect: [run.has({ type: 'dropped', kind: 'receipt' }, 1)] },
    {
      quote: 'The $10 stays charged,',
      expect: [now.node('payment', { durable: { ledger: [{ amount: 10 }] } })],
    },
    {
      quote: 'and the browser has no answer.',
      expect: [run.hasFacts({ response: 'timeout' }), run.has({ type: 'delivered', to: 'browser' }, 0)],
    },
  ],
});
