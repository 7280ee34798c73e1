/** The words for the messages, operations, disk writes and timers of live updates. */

import { defineLabels, formatOperand, reply, withOperand } from '#/engine/contracts/labels';
import { second } from '#/engine/units';
import { SHORT_CAPTIONS, type UpdateDisk, type UpdateMessages } from './types';

function formatUpdate({ isNew, text, sequenceNumber }: UpdateMessages['change']): string | null {
  if (isNew) return text;
  // A repeated update is news to a phone that missed it, so its label keeps the text.
  return sequenceNumber === 0 ? 'not yet' : `still ${text}`;
}

export const updateLabels = defineLabels<UpdateMessages, UpdateDisk>({
  title: 'Live updates',
  icons: { camera: 'camera', tablet: 'browser', phone: 'phone', courier: 'car' },
  messages: {
    picture: {
      noun: 'picture',
      text: ({ text, at }) =>
        `${text === null ? 'picture' : SHORT_CAPTIONS[text]} at ${Math.floor(at / second)} s`,
    },
    'take out': reply('“take it out”', 'take it out'),
    question: { noun: 'poll', text: 'any news?' },
    answer: reply('answer', formatUpdate),
    'not modified': reply('“not modified”', 'not modified'),
    change: { noun: 'push', text: formatUpdate },
    report: { noun: 'report', text: ({ text }) => text },
  },
  operations: { report: withOperand('report') },
  lanes: { call: () => 'sends' },
  writes: {
    latest: ({ text }) => `stores the report ${formatOperand(text)}`,
    seen: 'sees that the pizza is done',
    'taken out': 'has the pizza taken out',
  },
  timers: { 'next poll': 'next poll timer', picture: 'picture timer' },
});
