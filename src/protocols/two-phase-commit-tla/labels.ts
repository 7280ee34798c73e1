/** The words for the messages, operations, disk writes and timers of two-phase commit as specified in TLA+. */

import { defineLabels, reply } from '#/engine/contracts/labels';
import type { CommitDisk, CommitMessages } from './types';

export const commitLabels = defineLabels<CommitMessages, CommitDisk>({
  title: 'Two-phase commit (TLA+ model)',
  icons: { resource: 'database' },
  messages: {
    prepared: { noun: 'Prepared message', text: 'prepared' },
    commit: reply('commit order', 'commit'),
    abort: { noun: 'abort order', text: 'abort' },
  },
  operations: {},
  writes: { state: (state) => `writes “${state}” to its disk` },
  timers: { prepare: 'prepare timer', commit: 'commit timer', abort: 'abort timer' },
});
