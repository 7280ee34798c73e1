import type { Context, Role } from '#/sim';

/** A heartbeat reply. With a `limit`, it includes the sender's uptime, which reveals wrong verdicts afterwards. */
type Answer = { readonly question: number; readonly upUs: number };

export interface DetectorMessages {
  /** The body is the question's sequence number. */
  question: number;
  answer: number | Answer;
}

export interface DetectorParams {
  /** The interval between questions. */
  readonly everyUs: number;
  /** The timeout of a question. Must be shorter than the interval. */
  readonly patienceUs: number;
  /** The time of the first question. */
  readonly firstUs: number;
  readonly workUs: number;
  /** If false, only one round of questions is sent. */
  readonly again: boolean;
  /** The number of consecutive missed answers after which a peer is declared dead. 0 disables verdicts. */
  readonly limit: number;
}

/** A change in the detector's opinion of a peer. */
export interface Verdict {
  readonly peer: string;
  readonly is: 'dead' | 'back';
  /** For `dead`: how long the peer had been silent. */
  readonly silentUs?: number;
  /** For `back`: whether the peer was running when it was declared dead. */
  readonly wasAlive?: boolean;
}

export interface DetectorDisk {
  verdicts: readonly Verdict[];
}

export type DetectorContext = Context<DetectorMessages, DetectorParams, DetectorDisk>;
export type DetectorRole<State> = Role<State, DetectorMessages, DetectorParams, DetectorDisk>;

export interface Peer {
  /** Questions sent since the last answer. */
  readonly unanswered: number;
  /** How long the peer had been silent at the latest timeout. */
  readonly silentUs: number;
  /** The sequence number of the latest question. */
  readonly question: number;
  /** When the peer was declared dead, on the asker's monotonic clock. Removed when it answers again. */
  readonly deadSinceUs?: number;
}

export interface AskerState {
  peers: Record<string, Peer>;
}
