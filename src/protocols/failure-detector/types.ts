import type { Context, Role } from '#/sim';

/**
 * A heartbeat reply. If the `limit` parameter is set, it includes the sender's uptime (`upUs`), from which
 * the monitor can tell that a peer it declared dead was running all along.
 */
type Answer = { readonly question: number; readonly upUs: number };

export interface DetectorMessages {
  /** The body is the question's sequence number. */
  question: number;
  answer: number | Answer;
}

export interface DetectorParams {
  /** The interval between questions (heartbeat requests). */
  readonly intervalUs: number;
  /** The timeout of a question. Must be shorter than the interval. */
  readonly timeoutUs: number;
  readonly initialDelayUs: number;
  /** How long a responder takes to answer. */
  readonly workUs: number;
  /** If false, only one round of questions is sent. */
  readonly repeats: boolean;
  /** The number of consecutive missed answers after which a peer is declared dead. 0 disables verdicts. */
  readonly limit: number;
}

/** A record that the monitor declared a peer dead, or that such a peer answered again (`back`). */
export interface Verdict {
  readonly peer: string;
  readonly status: 'dead' | 'back';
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
  /** When the peer was declared dead, on the monitor's monotonic clock. Removed when it answers again. */
  readonly deadSinceUs?: number;
}

export interface MonitorState {
  peers: Record<string, Peer>;
}
