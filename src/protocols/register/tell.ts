/** What a run has come to: what was paid out of an account, or what was read and whether something newer was there. */

import type { Json, OperationRecord, View } from '#/sim';
import { of } from '../by-role';
import type { Moment, Reading, Teller } from '../telling';
import { firstCell, newest, same } from './cell';
import { diskIn } from './disk';
import { shown } from './words';

const person = ({ node }: OperationRecord): string => node.charAt(0).toUpperCase() + node.slice(1);

const people = (calls: readonly OperationRecord[]): string => [...new Set(calls.map(person))].join(' and ');

const isOpen = ({ outcome }: OperationRecord): boolean => outcome === 'open';
const isAnswered = ({ outcome }: OperationRecord): boolean => outcome === 'ok';

/** By how much a compare-and-set lowers the balance; below zero where it pays in. */
const lowersBy = ({ value }: OperationRecord): number => {
  const [from, to] = value as readonly Json[];
  return Number(from) - Number(to);
};

/** Whether a balance that somebody holds is lower than the money handed out can explain. */
const isBooked = (view: View, initial: number, expected: number): boolean =>
  of(view, 'replica').some(
    ({ durable }) => Number(newest(diskIn(durable).cells[''] ?? firstCell(initial)).value) < expected,
  );

function readPaid(initial: number, { view, operations }: Moment): Reading {
  const changes = operations.filter(({ f, value }) => f === 'cas' && Array.isArray(value));
  const asked = changes.filter((call) => lowersBy(call) > 0);
  const done = changes.filter((call) => isAnswered(call) && call.seen?.value === true);
  const got = done.filter((call) => lowersBy(call) > 0);
  const paid = got.reduce((sum, call) => sum + lowersBy(call), 0);
  const balance = initial - done.reduce((sum, call) => sum + Math.min(0, lowersBy(call)), 0);
  const waiting = asked.filter(isOpen);
  const unanswered = asked.filter((call) => !isOpen(call) && !isAnswered(call));
  const declined = asked.filter((call) => isAnswered(call) && call.seen?.value === false);
  const numbers = {
    ...{ paid, balance, left: balance - paid, parts: got.map(lowersBy).join(' + '), got: people(got) },
    ...{ waiting: people(waiting), unanswered: people(unanswered), declined: people(declined) },
  };
  const told = (outcome: string): Reading => ({ outcome, numbers });
  if (asked.length === 0) return told('nothing asked');
  if (paid > balance) return told('overpaid');
  if (waiting.length > 0) return told(paid > 0 ? 'paid, asked again' : 'asked');
  if (unanswered.length > 0) {
    if (isBooked(view, initial, balance - paid)) return told('booked, not paid');
    return told(paid > 0 ? 'paid, no answer' : 'no answer');
  }
  if (declined.length > 0) return told(paid > 0 ? 'paid, declined' : 'declined');
  return told('paid');
}

/** What was paid out of an account that holds `initial` at first. */
export const paidFrom = (initial: number): Teller => ({
  outcomes: {
    'nothing asked': { says: 'Nobody has asked for money yet.', tone: 'plain' },
    asked: { says: '{waiting} asked for money.', tone: 'waiting' },
    'paid, asked again': { says: '{got} got {paid}. {waiting} is waiting.', tone: 'waiting' },
    overpaid: { says: 'Paid out: {parts} = {paid} of {balance}', tone: 'bad' },
    'booked, not paid': { says: 'Money was booked, but {unanswered} got none.', tone: 'apart' },
    'paid, no answer': { says: '{got} got {paid}. {unanswered} got an error.', tone: 'apart' },
    'no answer': { says: 'Nothing was paid out. {unanswered} got an error.', tone: 'apart' },
    'paid, declined': { says: '{got} got {paid}. {declined} got nothing: {left} left.', tone: 'good' },
    declined: { says: 'Nothing was paid out. {declined} asked for too much.', tone: 'good' },
    paid: { says: 'Paid out: {paid} of {balance}', tone: 'good' },
  },
  read: (moment) => readPaid(initial, moment),
});

/** The newest write that had begun after the value of this read was written, and had ended before the read began. */
export function missedBy(
  read: OperationRecord,
  writes: readonly OperationRecord[],
): OperationRecord | undefined {
  const source = writes.find(({ value }) => same(value, read.seen?.value ?? null));
  const since = source ? (source.completedEntry ?? Number.POSITIVE_INFINITY) : -1;
  return writes.findLast(
    (write) =>
      isAnswered(write) && write.invokedEntry > since && Number(write.completedEntry) < read.invokedEntry,
  );
}

function readSeen({ operations }: Moment): Reading {
  const writes = operations.filter(({ f }) => f === 'write');
  const reads = operations.filter(({ f }) => f === 'read');
  const ended = reads
    .filter((read) => !isOpen(read))
    .sort((a, b) => Number(a.completedEntry) - Number(b.completedEntry));
  const answered = ended.filter(isAnswered);
  const stale = answered.filter((read) => missedBy(read, writes));
  const last = ended.at(-1);
  const write = writes.at(-1);
  const missed = last && missedBy(last, writes);
  const numbers = {
    ...{ reads: answered.length, stale: stale.length, reader: last ? person(last) : 'Nobody' },
    ...{ value: shown(last?.seen?.value ?? null), newer: shown(missed?.value ?? null) },
    ...{ writer: write ? person(write) : 'Nobody', written: shown(write?.value ?? null) },
    waiting: people(reads.filter(isOpen)),
  };
  const told = (outcome: string): Reading => ({ outcome, numbers });
  if (reads.some(isOpen)) return told('reading');
  if (write && isOpen(write)) return told('writing');
  if (!last) return told(write ? 'written' : 'nothing asked');
  if (!isAnswered(last)) return told('no answer');
  if (missed) return told('stale');
  return told(stale.length > 0 ? 'stale before' : 'fresh');
}

/** What each reader was told, and whether it was stale. Wants every value to be written once. */
export const seen: Teller = {
  outcomes: {
    'nothing asked': { says: 'Nobody has read or written yet.', tone: 'plain' },
    writing: { says: '{writer} is writing {written}.', tone: 'waiting' },
    written: { says: '{writer} has written {written}. Nobody has read it yet.', tone: 'plain' },
    reading: { says: '{waiting} is reading.', tone: 'waiting' },
    'no answer': { says: '{reader} asked for the value and got an error.', tone: 'apart' },
    stale: { says: '{reader} read {value}, but {newer} was already written.', tone: 'bad' },
    'stale before': {
      says: '{reader} read {value}. {stale} of {reads} reads returned old data.',
      tone: 'bad',
    },
    fresh: { says: '{reader} read {value}, and nothing newer was written.', tone: 'good' },
  },
  read: readSeen,
};
