/** The words for the messages, operations, disk writes and timers of the Byzantine generals. */

import { defineLabels, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { GeneralsDisk, GeneralsMessages } from './roles';

const formatOrder = (pays: boolean) => (pays ? 'pay' : 'don’t pay');

export const generalsLabels = defineLabels<GeneralsMessages, GeneralsDisk>({
  title: 'Byzantine generals',
  messages: {
    order: { noun: 'order', text: ({ pays }) => formatOrder(pays) },
    report: reply(
      'report',
      ({ pays, signature }) => `${signature === 'forged' ? 'forged:' : 'A said'} ${formatOrder(pays)}`,
    ),
  },
  operations: { order: (value) => `order to ${String(value)}` },
  writes: {
    order: (pays) => (pays ? 'saves the order to pay' : 'saves the order not to pay'),
    pays: (pays) => (pays ? 'decides to pay' : 'decides not to pay'),
  },
  timers: { 'wait for': TIMEOUT },
});
