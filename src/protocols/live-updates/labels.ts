/** The words for the messages, operations, disk writes and timers of live updates. */

import { defineLabels, formatOperand, reply, withOperand } from '#/engine/contracts/labels';
import type { UpdateDisk, UpdateMessages } from './types';

export const updateLabels = defineLabels<UpdateMessages, UpdateDisk>({
  title: 'Live updates',
  messages: {
    picture: 'picture',
    'take out': reply('take it out'),
    question: 'poll',
    answer: reply('answer'),
    change: 'push',
    report: 'report',
  },
  operations: { report: withOperand('report') },
  writes: {
    latest: ({ text }) => `stores the report ${formatOperand(text)}`,
    seen: 'sees that the pizza is done',
    'taken out': 'has the pizza taken out',
  },
  timers: { 'next poll': 'next poll timer', picture: 'picture timer' },
});
