/**
 * The true balance of an account, whatever its copies say. A payment is booked once it can no longer be dropped. An
 * answer is right if it rests on the balance that the books had then.
 */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Entry } from '#/engine/sim';
import { type Cell, getLatestVersion, isAfter } from '../cell';
import type { Receipt } from '../edits';
import type { LoggedRequest } from './request-log';

/** An approved request, with the updates that carried its balance to other replicas. */
export interface Payment {
  readonly request: LoggedRequest;
  readonly updates: LoggedMessage[];
}

/** The payments that a copy lacks. */
export interface Gap {
  readonly count: number;
  readonly last: Payment | null;
}

/** What a replica decided about one request. */
export interface Decision extends Payment {
  readonly entry: Entry;
  readonly receipt: Receipt;
  /** The balance of the copy on which it rests. */
  readonly seen: number;
  /** The cell that it wrote, if any. */
  readonly cell: Cell | null;
  /** The decision that wrote that copy, until this one is booked. */
  base: Decision | null;
  readonly holders: Set<string>;
  /** Null until it is booked. `paymentCount` counts the payments up to and with this one. */
  booking: { trueBalance: number; readonly gap: Gap; readonly paymentCount: number } | null;
}

const NO_GAP: Gap = { count: 0, last: null };

const getEffect = ({ receipt, seen }: Decision): number => receipt.balance - seen;

export const isWrong = ({ booking, seen }: Decision): boolean =>
  booking !== null && booking.trueBalance !== seen;

export class AccountBooks {
  private paymentCount = 0;
  private lastPayment: Payment | null = null;
  private lastBooked: Decision | null = null;
  /** The decision on whose copy all replicas last agreed. Whatever that lacks is written off. */
  private settled: Decision | null = null;
  private settledCount = 0;

  constructor(public balance: number) {}

  /** Returns the booked payments that a copy lacks. @param writer Null for the opening balance. */
  findGap(writer: Decision | null): Gap {
    const own = writer === this.settled ? NO_GAP : (writer?.booking?.gap ?? NO_GAP);
    const laterCount =
      this.paymentCount -
      (writer === this.settled ? this.settledCount : (writer?.booking?.paymentCount ?? 0));
    return { count: own.count + laterCount, last: laterCount > 0 ? this.lastPayment : own.last };
  }

  /** Books a decision, after those on which it rests. */
  book(decision: Decision): void {
    if (decision.booking) return;
    if (decision.base) this.book(decision.base);
    const gap = this.findGap(decision.base);
    if (decision.receipt.isApproved) {
      this.paymentCount++;
      this.lastPayment = { request: decision.request, updates: decision.updates };
    }
    decision.base = null;
    decision.booking = { trueBalance: this.balance, gap, paymentCount: this.paymentCount };
    this.balance += getEffect(decision);
    this.tryOtherOrder(decision);
    this.lastBooked = decision;
  }

  /** Whether a decision that isn't booked never will be, because a newer one that doesn't rest on it is. */
  isDropped({ booking, cell }: Decision): boolean {
    const newest = this.lastBooked?.cell;
    return (
      !booking &&
      cell !== null &&
      Boolean(newest && isAfter(getLatestVersion(newest), getLatestVersion(cell)))
    );
  }

  /** Goes on from the copy on which all replicas agree. */
  settle(writer: Decision): void {
    this.balance = writer.receipt.balance;
    this.settled = writer;
    this.settledCount = this.paymentCount;
  }

  /** A single copy may serve two requests that overlap in either order. */
  private tryOtherOrder(second: Decision): void {
    const first = this.lastBooked;
    if (!first?.booking || !second.booking || first.request.completion) return;
    const { trueBalance } = first.booking;
    if (second.seen !== trueBalance || first.seen !== second.receipt.balance) return;
    first.booking.trueBalance = first.seen;
    second.booking.trueBalance = second.seen;
  }
}
