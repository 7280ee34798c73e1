import type { Context, Role } from '#/engine/sim';

/** The body of each message is an ID. An answer repeats that of its question. */
export interface DetectorMessages {
  question: number;
  answer: number;
  order: number;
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
  /**
   * Makes the monitor a load balancer too. It sends each peer one order per interval, unless the peer has missed this
   * many answers in a row or counts as dead. 0 disables orders.
   */
  readonly readinessLimit: number;
}

/** The value of the effects `order sent` and `order taken`. */
export interface Order {
  readonly peer: string;
  readonly id: number;
}

/** A record that the monitor declared a peer dead, or that such a peer answered again (`back`). */
export interface PeerVerdict {
  readonly peer: string;
  readonly status: 'dead' | 'back';
}

export interface DetectorDisk {
  verdicts: readonly PeerVerdict[];
  /** A log of when each peer's orders stopped, and began again. */
  routing: readonly { readonly peer: string; readonly getsOrders: boolean }[];
}

export type DetectorContext = Context<DetectorMessages, DetectorParams, DetectorDisk>;
export type DetectorRole<State> = Role<State, DetectorMessages, DetectorParams, DetectorDisk>;

export interface Peer {
  /** Questions sent since the last answer. */
  readonly unanswered: number;
  /** How long the peer had been silent at the latest timeout. */
  readonly silentUs: number;
  /** The number of questions sent since the monitor started. */
  readonly question: number;
  /** Whether the peer has been declared dead and has not answered since. */
  readonly isDead: boolean;
}

export interface MonitorState {
  peers: Record<string, Peer>;
  /** Added to a question's number to make its ID, so that IDs are not reused after a restart. */
  readonly idOffset: number;
}
