/** Defaults for Raft scenarios: message styles, available faults and checks. */

/** The safety properties of Figure 3 in the Raft paper. */
export const safetyProperties = [
  'election safety',
  'log matching',
  'leader completeness',
  'state-machine safety',
] as const;

export const raft = {
  protocol: 'raft',
  checks: safetyProperties,
  playbackUsPerSecond: 100_000,
  kinds: {
    RequestVote: { short: 'VOTE', shape: 'hexagon', label: 'vote request' },
    Vote: { short: 'V', shape: 'circle', label: 'vote reply' },
    PreVote: { short: 'PRE', shape: 'hexagon', label: 'pre-vote request' },
    PreVoted: { short: 'PV', shape: 'circle', label: 'pre-vote reply' },
    AppendEntries: { short: 'APP', shape: 'diamond', label: 'AppendEntries' },
    Appended: { short: 'ACK', shape: 'circle', label: 'AppendEntries reply' },
    InstallSnapshot: { short: 'SNAP', shape: 'diamond', label: 'snapshot' },
    Installed: { short: 'ACK', shape: 'circle', label: 'acknowledgement of a snapshot' },
    request: { short: 'REQ', shape: 'square', label: 'client request' },
    answer: { short: 'ANS', shape: 'circle', label: 'reply to a client' },
    redirect: { short: 'ELSE', shape: 'circle', label: 'redirect to the leader' },
    rejection: { short: 'NO', shape: 'circle', label: 'refusal' },
  },
} as const;
