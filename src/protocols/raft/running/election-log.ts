/** Rebuilds the roles, votes and leaderships of some servers from a trace, and keeps only what can still matter. */

import { asMessage } from '#/engine/contracts/selectors';
import { getMessageKey } from '#/engine/running/message-key';
import type { Entry, EntryOf } from '#/engine/sim';
import { LEADERSHIPS, TERM_AND_VOTE } from '../disk';
import { ELECTION_TIMER } from '../term-and-timers';
import type { RaftMessages, TermAndVote } from '../types';

export type ServerCount = 3 | 5;

/** Returns how many others a server needs for a majority. */
export const countNeeded = (serverCount: number): number => Math.floor(serverCount / 2);

/** A server that lags behind can win an old term later. The winners of this many terms after its own are kept. */
const KEPT_TERMS = 64;

export interface LoggedMessage {
  readonly sent: EntryOf<'sent'>;
  end?: EntryOf<'delivered' | 'dropped'>;
  reply?: LoggedMessage;
  /** Of a vote request: the receiver's vote in that term, once it has replied. */
  vote?: Vote;
}

export interface Candidacy {
  readonly node: string;
  readonly term: number;
  readonly timeout: Entry;
  /** The heartbeats for this server that were dropped while its timer ran. */
  readonly missed: readonly LoggedMessage[];
  readonly requests: LoggedMessage[];
  /** The requests whose votes it has counted, in that order. */
  readonly granted: LoggedMessage[];
  win?: Entry;
}

export interface Vote {
  readonly candidacy: Candidacy;
  /** The voter's first restart after it. */
  restart?: Entry;
}

export interface Leadership extends Candidacy {
  win: Entry;
  /** A crash, or the write with which it stepped down, with the message and the election that brought the higher term. */
  end?: { readonly entry: Entry; readonly news?: LoggedMessage; readonly origin?: Candidacy };
}

export interface LoggedServer {
  readonly node: string;
  isUp: boolean;
  term: number;
  /** The election from which its term has spread. */
  origin?: Candidacy;
  /** Set only while it has that role. */
  candidacy: Candidacy | null;
  leadership: Leadership | null;
  vote: Vote | null;
  missed: LoggedMessage[];
}

export const getTerm = ({ sent }: LoggedMessage): number => (sent.body as { term: number }).term;

export const isYes = (reply: LoggedMessage | undefined): boolean =>
  (reply?.sent.body as RaftMessages['Vote'] | undefined)?.voteGranted === true;

export class ElectionLog {
  readonly servers: readonly LoggedServer[];
  /** By term, in the order in which they won. */
  readonly winners = new Map<number, Leadership[]>();
  /** The leadership that ended last. */
  lastEnded: Leadership | null = null;
  /** The message that is being handled. */
  delivered: LoggedMessage | null = null;

  private deliveredOrigin: Candidacy | undefined;
  private readonly inFlight = new Map<string, { message: LoggedMessage; origin: Candidacy | undefined }>();

  constructor(private readonly ids: readonly string[]) {
    this.servers = ids.map((node) => ({
      node,
      isUp: true,
      term: 0,
      candidacy: null,
      leadership: null,
      vote: null,
      missed: [],
    }));
  }

  getServer(node: string | null): LoggedServer | undefined {
    return this.servers[this.ids.indexOf(node ?? '')];
  }

  listLeaders(): Leadership[] {
    return this.servers.flatMap(({ leadership }) => leadership ?? []);
  }

  /** @returns The message, if the entry sends one. */
  add(entry: Entry): LoggedMessage | undefined {
    if (this.delivered?.end?.event !== entry.event) this.delivered = null;
    if (entry.type === 'sent') return this.onSent(entry);
    const server = this.getServer(entry.node);
    if (entry.type === 'delivered' || entry.type === 'dropped') this.onEnded(entry);
    else if (server) this.onServerEntry(server, entry);
    return undefined;
  }

  private onServerEntry(server: LoggedServer, entry: Entry): void {
    if (entry.type === 'timer set' && entry.name === ELECTION_TIMER) server.missed = [];
    else if (entry.type === 'timer fired' && entry.name === ELECTION_TIMER) {
      const { node, missed } = server;
      const candidacy = { node, term: ++server.term, timeout: entry, missed, requests: [], granted: [] };
      server.candidacy = candidacy;
      server.origin = candidacy;
      server.vote = { candidacy };
    } else if (entry.type === 'persisted' && entry.key === TERM_AND_VOTE) {
      const { currentTerm } = entry.value as TermAndVote;
      if (currentTerm === server.term) return;
      const origin = this.deliveredOrigin as Candidacy;
      server.term = currentTerm;
      server.origin = origin;
      server.vote = null;
      this.becomeFollower(server, { entry, news: this.delivered as LoggedMessage, origin });
    } else if (entry.type === 'persisted' && entry.key === LEADERSHIPS && entry.append)
      this.onWin(server, entry);
    else if (entry.type === 'crashed') {
      server.isUp = false;
      this.becomeFollower(server, { entry });
    } else if (entry.type === 'restarted') {
      server.isUp = true;
      if (server.vote) server.vote.restart ??= entry;
    }
  }

  private becomeFollower(server: LoggedServer, end: NonNullable<Leadership['end']>): void {
    if (server.leadership) {
      server.leadership.end = end;
      this.lastEnded = server.leadership;
    }
    server.leadership = null;
    server.candidacy = null;
  }

  private onWin(server: LoggedServer, win: Entry): void {
    const candidacy = server.candidacy as Candidacy;
    candidacy.win = win;
    server.candidacy = null;
    server.leadership = { ...candidacy, win };
    this.winners.set(server.term, [...(this.winners.get(server.term) ?? []), server.leadership]);
    for (const term of this.winners.keys())
      if (!this.servers.some((other) => other.term <= term && term <= other.term + KEPT_TERMS))
        this.winners.delete(term);
  }

  private onSent(sent: EntryOf<'sent'>): LoggedMessage {
    const message: LoggedMessage = { sent };
    const sender = this.getServer(sent.from);
    this.inFlight.set(getMessageKey(sent), { message, origin: sender?.origin });
    if (sent.kind === 'RequestVote') sender?.candidacy?.requests.push(message);
    if (!sender || !this.delivered || (sent.kind !== 'Vote' && sent.kind !== 'Appended')) return message;
    const request = this.delivered;
    request.reply = message;
    if (sent.kind !== 'Vote' || getTerm(request) !== sender.term) return message;
    if (isYes(message)) sender.vote = { candidacy: this.deliveredOrigin as Candidacy };
    if (sender.vote) request.vote = sender.vote;
    return message;
  }

  private onEnded(end: EntryOf<'delivered' | 'dropped'>): void {
    const key = getMessageKey(end);
    const { message, origin } = this.inFlight.get(key) ?? {};
    if (!message) throw new Error(`The message ${key} was never sent.`);
    this.inFlight.delete(key);
    message.end = end;
    if (end.type === 'delivered') {
      this.delivered = message;
      this.deliveredOrigin = origin;
    }
    const receiver = this.getServer(end.to);
    const { kind, body } = asMessage<RaftMessages>(message.sent);
    const request = receiver?.candidacy?.requests.find(({ reply }) => reply === message);
    if (request && end.type === 'delivered' && isYes(message)) receiver?.candidacy?.granted.push(request);
    if (kind !== 'AppendEntries' || !receiver?.isUp) return;
    if (end.type === 'delivered' && body.term === receiver.term) receiver.candidacy = null;
    // A leader has no timer that would clear the list.
    if (end.type === 'dropped' && !receiver.leadership) receiver.missed = [...receiver.missed, message];
  }
}
