/** The words for the messages, operations, disk writes and timers of Raft. */

import {
  defineLabels,
  formatOperand,
  type MessageLabel,
  READ_WRITE_OPERATIONS,
  refusal,
  reply,
  TIMEOUT,
} from '#/engine/contracts/labels';
import { formatValue } from '#/engine/text';
import { formatCommand } from './describe';
import { LEADERSHIPS, TERM_AND_VOTE } from './disk';
import type { Leadership, LogEntry, RaftDisk, RaftMessages, TermAndVote } from './types';

const createVoteLabel = (noun: string): MessageLabel<RaftMessages['Vote']> => ({
  noun,
  text: ({ voteGranted }) => (voteGranted ? 'yes' : 'no'),
  isReply: true,
  isRefusal: ({ voteGranted }) => !voteGranted,
});

function formatAppend({ entries }: RaftMessages['AppendEntries']): string {
  const [first] = entries;
  if (!first) return 'heartbeat';
  return entries.length === 1 && first.f !== 'members'
    ? `append ${formatCommand(first)}`
    : `append ${entries.length} entries`;
}

function formatAnswer({ value }: RaftMessages['answer']): string {
  if (typeof value !== 'boolean') return `value ${formatValue(value)}`;
  return value ? 'done' : 'refused';
}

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
  icons: { client: 'user' },
  messages: {
    RequestVote: { noun: 'vote request', text: 'vote?' },
    Vote: createVoteLabel('vote reply'),
    PreVote: { noun: 'pre-vote request', text: 'pre-vote?' },
    PreVoted: createVoteLabel('pre-vote reply'),
    AppendEntries: { noun: 'AppendEntries', text: formatAppend },
    Appended: {
      noun: 'AppendEntries reply',
      text: ({ success }) => (success ? 'stored' : 'rejected'),
      isReply: true,
      isRefusal: ({ success }) => !success,
    },
    InstallSnapshot: 'snapshot',
    Installed: reply('acknowledgement of a snapshot', 'installed'),
    request: {
      noun: 'client request',
      text: (call) =>
        call.f === 'read' || call.f === 'cas' ? formatCommand(call) : `${call.f} ${formatValue(call.value)}`,
    },
    answer: reply('client reply', formatAnswer),
    redirect: refusal('redirect to the leader', ({ leader }) => (leader ? `ask ${leader}` : 'no leader')),
    rejection: refusal('refusal', 'error'),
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
    pinned: 'stores that it follows no redirect',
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
