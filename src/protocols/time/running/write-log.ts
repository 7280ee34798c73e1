/** Follows each write of a run that keeps running, from its request to the other replica. It forgets old writes. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Outcome } from '#/engine/sim';
import { second } from '#/engine/units';
import { isSupersededBy } from '../timestamp';
import type { Cell, Cells, TimeMessages } from '../types';

/** A write that a replica has given a timestamp. It refers to no other write, so that no chain of them stays in memory. */
export interface StampedWrite {
  readonly cell: Cell;
  readonly request: LoggedMessage;
  /** The first update that carries it. It is sent at the moment of the timestamp. */
  readonly update: LoggedMessage;
  readonly reply: LoggedMessage;
}

/** A replica compared a write that a message brought with the write that it had. */
export interface Comparison {
  readonly message: LoggedMessage;
  readonly entry: EntryOf<'sent' | 'delivered'>;
  readonly incoming: StampedWrite;
  readonly stored: StampedWrite | undefined;
  readonly isReplaced: boolean;
}

type Copies = Readonly<Record<string, StampedWrite | undefined>>;

export interface LoggedWrite {
  readonly invoked: EntryOf<'invoked'>;
  /** What each replica had when it began. */
  readonly copies: Copies;
  request?: LoggedMessage;
  /** What its replica had when it arrived. */
  met?: StampedWrite | undefined;
  stamped?: StampedWrite;
  reply?: LoggedMessage;
  completion?: { readonly at: Micros; readonly outcome: Outcome };
  /** When it first reached the other replica. */
  arrival?: Comparison;
  /** When a replica first threw it away for an older write with another value. */
  loss?: Comparison;
  reportedStatus?: Status;
  lastSentUs: Micros;
}

/** Longer than any message takes. */
const KEPT_US = second;

/** Compares by the order in which the only client sent them. */
export const isOlder = (a: StampedWrite, b: StampedWrite): boolean => a.request.sent.id < b.request.sent.id;

function getCell(sent: EntryOf<'sent'>): Cell | undefined {
  const { body } = asMessage<TimeMessages>(sent);
  return 'cells' in body ? (body.cells as Cells)[''] : undefined;
}

const getCall = (sent: EntryOf<'sent'>): string =>
  getCell(sent)?.call ?? (sent.body as { call: string }).call;

export class WriteLog {
  /** A new object after each change. */
  copies: Copies = {};
  private readonly writes = new Map<string, LoggedWrite>();
  /** A message names its write only by its call, or each write would keep the one before it in memory. */
  private readonly ledger = new Ledger(getCall);

  /** @param onChange Is called when more is known of a write. */
  constructor(private readonly onChange: (write: LoggedWrite) => void) {}

  add(entry: Entry): void {
    const message = this.ledger.read(entry);
    if (message?.end) this.addEnd(message, message.end);
    else if (message) this.addSent(message);
    else if (entry.type === 'invoked') this.addWrite(entry);
    else if (entry.type === 'completed') {
      const write = this.getWrite(entry.op);
      write.completion = entry;
      this.onChange(write);
    }
  }

  private getWrite(call: string): LoggedWrite {
    const write = this.writes.get(call);
    if (!write) throw new Error(`The write ${call} isn’t in the log.`);
    return write;
  }

  private addWrite(invoked: EntryOf<'invoked'>): void {
    const stored = Object.values(this.copies);
    for (const [call, { lastSentUs, stamped }] of this.writes)
      if (lastSentUs < invoked.at - KEPT_US && !(stamped && stored.includes(stamped)))
        this.writes.delete(call);
    const write = { invoked, copies: this.copies, lastSentUs: invoked.at };
    this.writes.set(invoked.op, write);
    this.onChange(write);
  }

  private addSent(message: LoggedMessage<string>): void {
    const { sent } = message;
    const cell = getCell(sent);
    const write = this.getWrite(message.subject);
    write.lastSentUs = sent.at;
    if (sent.kind === 'write') write.request = message;
    else if (!cell) write.reply = message;
    else if (!write.stamped && write.request && write.reply) {
      // A replica answers, and then passes the write on, even if it doesn't keep it.
      write.stamped = { cell, request: write.request, reply: write.reply, update: message };
      this.compare(write.stamped, write.request, sent);
    }
  }

  private addEnd(message: LoggedMessage<string>, end: EntryOf<'delivered' | 'dropped'>): void {
    const write = this.getWrite(message.subject);
    if (end.type === 'delivered' && end.kind === 'write') write.met = this.copies[end.to];
    if (end.type === 'delivered' && end.kind === 'gossip' && write.stamped) {
      const comparison = this.compare(write.stamped, message, end);
      write.arrival ??= comparison;
    }
    this.onChange(write);
  }

  private compare(incoming: StampedWrite, message: LoggedMessage, entry: Comparison['entry']): Comparison {
    const replica = message.sent.to;
    const stored = this.copies[replica];
    const isReplaced = isSupersededBy(stored?.cell, incoming.cell);
    const comparison = { message, entry, incoming, stored, isReplaced };
    if (isReplaced) this.copies = { ...this.copies, [replica]: incoming };
    const [winner, loser] = isReplaced ? [incoming, stored] : [stored, incoming];
    if (winner && loser && isOlder(winner, loser) && winner.cell.value !== loser.cell.value) {
      const write = this.getWrite(loser.cell.call);
      write.loss ??= comparison;
      this.onChange(write);
    }
    return comparison;
  }
}

/** Returns how far the clock of a write's replica was off when it gave the timestamp. Below zero, it was slow. */
export const getClockOffsetUs = ({ update: { sent } }: StampedWrite): Micros => sent.local - sent.at;
