import { invoke } from '#/engine/scenario/builders';
import { testSpecCases } from '../spec-cases.fixture';
import oneCharge from './scenarios/neither';

const UNKNOWN_CHARGE = 'degraded: The card was charged. The browser doesn’t know.';

const knobs = oneCharge.knobs.map((knob) => (knob.id === 'replies-lost' ? { ...knob, default: 0 } : knob));

await testSpecCases(
  { ...oneCharge, knobs, name: 'one-charge', title: 'One charge', summary: 'One charge.' },
  [
    ['confirms a charge', {}, [], 'ok: Charged once, and the browser has the receipt.'],
    ['accepts a decline as an answer', { account: 'empty' }, [], 'ok: Declined. Nothing was charged'],
    ['counts a charge that arrives after the timeout', { latency: 400 }, [], UNKNOWN_CHARGE],
    [
      'doesn’t blame the service for a crashed browser',
      {},
      [[30, 'crash', 'browser']],
      'ok: Charged once. The browser crashed before it found out.',
    ],
    [
      'has nothing to check if the payment never started',
      {},
      [[0, 'crash', 'browser']],
      'untested: No work was done',
    ],
    [
      'doesn’t claim that a crashed browser has the receipt',
      {},
      [[200, 'crash', 'browser']],
      'ok: Charged once, and the browser got the receipt.',
    ],
    [
      'tells an error from silence',
      { receipts: 'fail' },
      [],
      'degraded: The card was charged. The browser got an error.',
    ],
    [
      'counts a charge on a lost disk',
      { retries: 1, 'replies-lost': 100 },
      [[75, 'wipe', 'payment']],
      'violated: wrong: The card was charged twice for one payment.',
    ],
    [
      'counts the charges of several payments',
      { 'replies-lost': 100 },
      [[500, invoke('browser', 'charge', 10)]],
      'degraded: 2 payments led to 2 charges.',
    ],
  ],
);
