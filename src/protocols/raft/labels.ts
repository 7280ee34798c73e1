/** The words for the messages, operations, disk writes and timers of Raft. */

import {
  defineLabels,
  formatOperand,
  READ_WRITE_OPERATIONS,
  reply,
  TIMEOUT,
} from '#/engine/contracts/labels';
import { LEADERSHIPS, TERM_AND_VOTE } from './disk';
import type { Leadership, LogEntry, RaftDisk, RaftMessages, TermAndVote } from './types';

function formatLogEntry({ f, value }: LogEntry): string {
  switch (f) {
    case 'no-op':
      return 'a no-op';
    case 'members':
      return 'new members';
    case 'write':
      return formatOperand(value);
    case 'read':
    case 'cas':
      return `a ${READ_WRITE_OPERATIONS[f](value)}`;
  }
}

export const raftLabels = defineLabels<RaftMessages, RaftDisk>({
  title: 'Raft',
  messages: {
    RequestVote: 'vote request',
    Vote: reply('vote reply'),
    PreVote: 'pre-vote request',
    PreVoted: reply('pre-vote reply'),
    AppendEntries: 'AppendEntries',
    Appended: reply('AppendEntries reply'),
    InstallSnapshot: 'snapshot',
    Installed: reply('acknowledgement of a snapshot'),
    request: 'client request',
    answer: reply('reply to a client'),
    redirect: reply('redirect to the leader'),
    rejection: reply('refusal'),
  },
  operations: {
    ...READ_WRITE_OPERATIONS,
    add: (server) => `addition of ${String(server)}`,
    remove: (server) => `removal of ${String(server)}`,
  },
  writes: {
    'term and vote': ({ currentTerm, votedFor }) =>
      `stores term ${currentTerm}${votedFor && ` and its vote for ${votedFor}`}`,
    log: {
      append: (entry) => `adds ${formatLogEntry(entry)} to its log (term ${entry.term})`,
      persist: 'deletes entries from its log',
    },
    snapshot: 'stores a snapshot',
    members: 'stores the members',
    leaderships: { append: ({ term }) => `becomes leader of term ${term}` },
    home: 'stores which server it asks first',
  },
  timers: {
    election: { noun: 'election timeout', firedVerb: 'runs out' },
    heartbeat: 'heartbeat timer',
    timeout: TIMEOUT,
    retry: 'retry timer',
  },
  lanes: {
    // Returns a label when a disk write starts a leadership, null when it ends one, and otherwise undefined. A
    // leader persisted its term before winning, so any later write of the term means it stepped down.
    formatLeadership({ key, value }) {
      if (key === LEADERSHIPS) return `leads term ${(value as Leadership).term}`;
      return key === TERM_AND_VOTE && (value as TermAndVote).currentTerm > 0 ? null : undefined;
    },
  },
});
