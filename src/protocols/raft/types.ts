/** Raft's messages, parameters and persistent state. Field names follow Figure 2 of the paper. */

import type { Context, Json, Message, NodeId, Role } from '#/engine/sim';

export type LogEntry = {
  /** Starts at 1. Stored in the entry so that a compacted log is self-describing. */
  readonly index: number;
  /** The term in which the leader received the entry. */
  readonly term: number;
  /** The command's name. `value` is its operand. */
  readonly f: 'no-op' | 'members' | 'read' | 'write' | 'cas';
  readonly value: Json;
  /** The client and its serial number, such as `alice/3`. Empty for a no-op. */
  readonly call: string;
};

export type TermAndVote = {
  readonly currentTerm: number;
  /** The candidate that received this server's vote in the current term; empty if none. */
  readonly votedFor: string;
};

/** A client's last executed call and its result. */
export type ClientSession = { readonly serial: number; readonly answer: Json };

/** The replicated register. It is mutated in place, so snapshots hold a copy. */
export type StateMachine = { value: Json; readonly sessions: Record<string, ClientSession> };

export type Snapshot = {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly members: readonly string[];
  readonly machine: StateMachine;
};

/** A term that a server led, with the terms of its log entries after index `base` at the time of election. */
export type Leadership = { readonly term: number; readonly base: number; readonly terms: readonly number[] };

export interface RaftDisk {
  'term and vote': TermAndVote;
  log: readonly LogEntry[];
  snapshot: Snapshot;
  /** The initial configuration. Defaults to all servers. */
  members: readonly string[];
  /** History for the property checks. No server reads it. */
  leaderships: readonly Leadership[];
  /** On a client: the server to contact first. */
  home: NodeId;
  /** On a client that has a link only to its home: true, so that it follows no redirect. */
  pinned: boolean;
}

export interface RequestVote {
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface AppendEntries {
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
  /** The heartbeat round. An acknowledgement confirms that the sender was leader when the round began. */
  readonly round: number;
}

export type AppendEntriesReply = { readonly term: number; readonly round: number } & (
  | { readonly success: true; readonly matchIndex: number }
  | { readonly success: false; readonly conflictIndex: number; readonly conflictTerm: number }
);

export type OperationName = 'read' | 'write' | 'cas' | 'add' | 'remove';

export interface RaftMessages {
  RequestVote: RequestVote;
  Vote: { readonly term: number; readonly voteGranted: boolean };
  PreVote: RequestVote;
  /** `nextTerm` is the term that the pre-candidate would campaign for. */
  PreVoted: { readonly term: number; readonly nextTerm: number; readonly voteGranted: boolean };
  AppendEntries: AppendEntries;
  Appended: AppendEntriesReply;
  InstallSnapshot: { readonly term: number; readonly snapshot: Snapshot };
  Installed: { readonly term: number; readonly matchIndex: number };
  request: { readonly call: string; readonly f: OperationName; readonly value: Json };
  /**
   * The result of a call. For the property checks, `index` and `term` identify the applied entry, and
   * `inTerm` is the leader's current term. All three are 0 if the reply did not come from applying an entry.
   */
  answer: {
    readonly call: string;
    readonly value: Json;
    readonly index: number;
    readonly term: number;
    readonly inTerm: number;
  };
  redirect: { readonly call: string; readonly leader: string };
  rejection: { readonly call: string; readonly reason: string };
}

export interface RaftParams {
  /** A key of `mutants`, or `none` for correct Raft. */
  readonly mutant: string;
  readonly electionMinUs: number;
  readonly electionMaxUs: number;
  /** 0 disables periodic heartbeats. */
  readonly heartbeatUs: number;
  /** What a voter compares to decide which log is newer. Only Raft's rule, `term, length`, is safe. */
  readonly logOrder: 'term, length' | 'length, term' | 'term' | 'length' | 'nothing';
  /** Unsafe: a candidate wins with its own vote. */
  readonly winsAlone: boolean;
  /** Whether a new leader writes a no-op. Writes are safe without it, but reads aren't. */
  readonly writesNoOp: boolean;
  readonly preVote: boolean;
  /** Whether a leader steps down if no majority answers it for an election timeout. */
  readonly checkQuorum: boolean;
  readonly reads: 'read index' | 'lease' | 'log';
  /** The clock drift that leases tolerate. */
  readonly driftBoundPercent: number;
  /** Maximum entries per AppendEntries; 0 is unlimited. */
  readonly maxEntries: number;
  /** Applied entries between snapshots; 0 disables snapshots. */
  readonly snapshotEvery: number;
  /** The client's overall timeout; 0 waits forever. */
  readonly timeoutUs: number;
  /** The client's delay before trying the next server; 0 disables retries. */
  readonly retryUs: number;
  /** If false, only reads are retried, and any other call is sent to one server. */
  readonly retriesWrites: boolean;
  /** Bounds the number of elections for model checking; 0 is unbounded. */
  readonly maxTerm: number;
  /** For a run without end: a server keeps only its latest leadership, and each client's latest pending read. */
  readonly isEndless: boolean;
}

export type RaftMessage<Kind extends keyof RaftMessages = keyof RaftMessages> = Extract<
  Message<RaftMessages>,
  { readonly kind: Kind }
>;
export type RaftContext = Context<RaftMessages, RaftParams, RaftDisk>;
export type RaftRole<State> = Role<State, RaftMessages, RaftParams, RaftDisk>;
