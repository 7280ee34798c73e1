/** The outcome table, filled by the learner's own runs. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('outcome-table', 'What the browser saw, and what was charged', {
  goal: 'Each run you make fills one cell of this table. Fill them all. One cell can’t be filled: find it, and press “Never?”.',
  hints: [
    'Drag a message off its link to lose it. Press it to duplicate it. Look behind More settings for an empty account.',
    'The rows are what the browser got before it gave up. The columns count the requests that reached the service.',
    'For a timeout with two charges: duplicate the request on its way, then lose both receipts.',
  ],
  target: {
    outcomes: 'all reachable',
    rows: ['receipt', 'error reply', 'time-out'],
    columns: ['0 charges', '1 charge', '2 charges'],
    impossible: {
      'receipt, 0 charges':
        'The service writes the charge before it sends the receipt. So a receipt always means a charge.',
    },
  },
  solution: [
    world.calm,
    world.requestCopied,
    world.declined,
    world.printerFails,
    world.copiedAndPrinterFails,
    world.requestLost,
    world.receiptLost,
    world.copiedAndUnheard,
  ],
  decoys: [
    { variant: world.slowReply, why: 'It fills one cell. Seven others are left.' },
    { variant: world.crashAfterWrite, why: 'It fills a cell that a lost receipt fills as well.' },
  ],
});
