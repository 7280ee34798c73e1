/** Rebuilds the roles, votes and leaderships of some servers from a trace, and keeps only what can still matter. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Entry, EntryOf } from '#/engine/sim';
import { LEADERSHIPS, TERM_AND_VOTE } from '../disk';
import { ELECTION_TIMER } from '../term-and-timers';
import type { RaftMessages, TermAndVote } from '../types';

export type ServerCount = 3 | 5;

/** Returns how many others a server needs for a majority. */
export const countNeeded = (serverCount: number): number => Math.floor(serverCount / 2);

/** A server that lags behind can win an old term later. The winners of this many terms after its own are kept. */
const KEPT_TERMS = 64;

export type ElectionMessage = LoggedMessage<{
  /** The election from which its term has spread. Only while it is under way, or each election would keep all earlier ones. */
  origin?: Candidacy | undefined;
  /** Of a vote request: the receiver's vote in that term, once it has replied. */
  vote?: Vote;
}>;

export interface Candidacy {
  readonly node: string;
  readonly term: number;
  readonly timeout: Entry;
  /** The heartbeats for this server that were dropped while its timer ran. */
  readonly missed: readonly ElectionMessage[];
  readonly requests: ElectionMessage[];
  /** The requests whose votes it has counted, in that order. */
  readonly granted: ElectionMessage[];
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
  end?: { readonly entry: Entry; readonly news?: ElectionMessage; readonly origin?: Candidacy };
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
  missed: ElectionMessage[];
}

export const getTerm = ({ sent }: ElectionMessage): number => (sent.body as { term: number }).term;

export const isYes = (reply: ElectionMessage | undefined): boolean =>
  (reply?.sent.body as RaftMessages['Vote'] | undefined)?.voteGranted === true;

export class ElectionLog {
  readonly servers: readonly LoggedServer[];
  /** By term, in the order in which they won. */
  readonly winners = new Map<number, Leadership[]>();
  /** The leadership that ended last. */
  lastEnded: Leadership | null = null;

  private readonly ledger = new Ledger<ElectionMessage['subject']>(
    ({ from }) => ({ origin: this.getServer(from)?.origin }),
    ['Vote', 'Appended'],
  );
  private deliveredOrigin: Candidacy | undefined;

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

  /** The message that is being handled. */
  get delivered(): ElectionMessage | undefined {
    return this.ledger.trigger;
  }

  getServer(node: string | null): LoggedServer | undefined {
    return this.servers[this.ids.indexOf(node ?? '')];
  }

  listLeaders(): Leadership[] {
    return this.servers.flatMap(({ leadership }) => leadership ?? []);
  }

  /** @returns The message, if the entry sends one. */
  add(entry: Entry): ElectionMessage | undefined {
    const message = this.ledger.read(entry);
    const server = this.getServer(entry.node);
    if (message?.end) this.onEnded(message, message.end);
    else if (message) return this.onSent(message);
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
      this.becomeFollower(server, { entry, news: this.delivered as ElectionMessage, origin });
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

  private onSent(message: ElectionMessage): ElectionMessage {
    const { sent, trigger: request } = message;
    const sender = this.getServer(sent.from);
    if (sent.kind === 'RequestVote') sender?.candidacy?.requests.push(message);
    if (sent.kind !== 'Vote' || !sender || !request || getTerm(request) !== sender.term) return message;
    if (isYes(message)) sender.vote = { candidacy: this.deliveredOrigin as Candidacy };
    if (sender.vote) request.subject.vote = sender.vote;
    return message;
  }

  private onEnded(message: ElectionMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    if (end.type === 'delivered') this.deliveredOrigin = message.subject.origin;
    message.subject.origin = undefined;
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
