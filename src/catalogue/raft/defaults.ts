/** What scenarios of Raft begin with: how messages look, what can go wrong, and what must never happen. */

import { faults, toMessages, toNodes } from '#/course/author';

/** What no run of Raft may break, as the scenarios promise it. */
export const safety = [
  'election safety',
  'log matching',
  'leader completeness',
  'state-machine safety',
] as const;

export const raft = {
  protocol: 'raft',
  checks: safety,
  pace: 100_000,
  faults: faults(toMessages, toNodes, 'disarm', 'clock', 'set', 'invoke'),
  kinds: {
    RequestVote: { short: 'VOTE', shape: 'hexagon', words: 'vote request' },
    Vote: { short: 'V', shape: 'circle', words: 'vote reply' },
    PreVote: { short: 'PRE', shape: 'hexagon', words: 'pre-vote request' },
    PreVoted: { short: 'PV', shape: 'circle', words: 'pre-vote reply' },
    AppendEntries: { short: 'APP', shape: 'diamond', words: 'AppendEntries' },
    Appended: { short: 'ACK', shape: 'circle', words: 'AppendEntries reply' },
    InstallSnapshot: { short: 'SNAP', shape: 'diamond', words: 'snapshot' },
    Installed: { short: 'ACK', shape: 'circle', words: 'acknowledgement of a snapshot' },
    request: { short: 'REQ', shape: 'square', words: 'client request' },
    answer: { short: 'ANS', shape: 'circle', words: 'reply to a client' },
    redirect: { short: 'ELSE', shape: 'circle', words: 'redirect to the leader' },
    refusal: { short: 'NO', shape: 'circle', words: 'refusal' },
  },
} as const;
