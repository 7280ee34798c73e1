/** Judges each order by the address that Sam notes for its pizza. */

import { describeLoss, Ledger, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { detectField } from '../../address-field';
import type { LedgerEntry, PlainOrder, ReadableFields } from '../../types';
import { COUNTDOWN, getWrittenField } from './roles';

/** How long Sam waits for an old order. */
export const SILENCE_US = 4500 * ms;
export const SHOWN_PIZZAS = 5;
/** An explanation draws the silence only if it has ended this recently. */
const RECENT_US = 5 * second;

/**
 * `old-name`: Sam read an “address”. `contracted`: he read a “deliverTo”, and had removed the old name.
 * `too-early`: he had removed the name that this phone wrote. `rolled-back`: the phone went back to it afterwards.
 */
export type RolloutTag = Status | 'old-name' | 'contracted' | 'too-early' | 'rolled-back';

export interface RolloutFacts {
  /** Whether each of the latest pizzas has an address, oldest first. */
  readonly pizzas: readonly boolean[];
  readonly restoreCount: number;
}

type Order = LoggedMessage<EntryOf<'invoked'>>;

/** The end of Sam's countdown. */
interface Removal {
  readonly entry: Entry;
  readonly updatedCount: number;
  readonly lastOldOrder: Order | undefined;
}

/** What Sam did with an order, and with which code. */
interface Reading {
  readonly hasAddress: boolean;
  readonly reads: ReadableFields;
  readonly removal: Removal | undefined;
}

export const formatPhone = (id: string): string => id.replace('phone', 'Phone ');

const getField = ({ sent }: Order) => detectField(sent.body as PlainOrder);

const isRolledBack = ({ sent }: Order, { entry, updatedCount }: Removal): boolean =>
  sent.id > entry.id && getWrittenField(sent.from, updatedCount) === 'deliverTo';

function listTags(order: Order, reading: Reading | undefined): [Status, ...RolloutTag[]] {
  if (!reading) return ['error'];
  const { hasAddress, removal } = reading;
  if (hasAddress && getField(order) === 'address') return ['right', 'old-name'];
  if (hasAddress) return removal ? ['right', 'contracted'] : ['right'];
  if (!removal) return ['wrong'];
  return ['wrong', isRolledBack(order, removal) ? 'rolled-back' : 'too-early'];
}

function describeOrder(order: Order, reading: Reading | undefined): string {
  const phone = formatPhone(order.sent.from);
  if (!reading) return `${phone}’s order ${describeLoss(order) ?? 'found Sam down'}, so no pizza was baked.`;
  const { hasAddress, reads, removal } = reading;
  const wrote = `${phone} wrote “${getField(order)}”`;
  const only = `only “${reads.address ? 'address' : 'deliverTo'}”`;
  if (hasAddress) return `${wrote}, and Sam read ${reads.address && reads.deliverTo ? 'both names' : only}.`;
  const harm = 'He confirmed a pizza without an address.';
  if (!removal) return `${wrote}, but Sam read ${only}. ${harm}`;
  if (isRolledBack(order, removal))
    return `${phone} went back to “address” after Sam had removed that name. ${harm}`;
  return `${wrote}, but Sam had removed that name after ${formatDuration(SILENCE_US)} without it. ${harm}`;
}

function explainOrder(order: Order, reading: Reading | undefined, endUs: Micros): Explanation {
  const text = describeOrder(order, reading);
  const entries = listEntries([order]);
  if (!reading) return { text, entries, marks: [] };
  const { hasAddress, removal } = reading;
  const end = { node: 'kitchen', at: endUs };
  if (hasAddress) return { text, entries, marks: [{ ...end, label: 'has the address', tone: 'ok' }] };
  const harm = { ...end, label: 'no address', tone: 'harm' } as const;
  if (!removal || endUs - removal.entry.at > RECENT_US) return { text, entries, marks: [harm] };
  return {
    text,
    entries: isRolledBack(order, removal) ? entries : listEntries([removal.lastOldOrder, order]),
    marks: [{ node: 'kitchen', at: removal.entry.at, label: 'removes “address”', tone: 'waiting' }, harm],
  };
}

export function createRolloutJudge(
  report: (outcome: Outcome<RolloutTag>) => void,
): RunningJudge<RolloutFacts> {
  /** A phone sends its order in the event that invokes it. */
  let invoked: EntryOf<'invoked'>;
  const ledger = new Ledger(() => invoked);
  let facts: RolloutFacts = { pizzas: [], restoreCount: 0 };
  let updatedCount = 0;
  let reads: ReadableFields;
  let countdownEvent: number | undefined;
  let removal: Removal | undefined;
  let lastOldOrder: Order | undefined;

  function endOrder(order: Order, endUs: Micros, reading?: Reading): void {
    const tags = listTags(order, reading);
    report({
      id: order.subject.op,
      node: order.sent.from,
      startUs: order.subject.at,
      endUs,
      status: tags[0],
      listTags: () => tags,
      explain: () => explainOrder(order, reading, endUs),
    });
  }

  function onPersisted(entry: EntryOf<'persisted'>): void {
    const order = ledger.trigger;
    if (entry.key === 'reads') {
      reads = entry.value as ReadableFields;
      const isRemoved = entry.event === countdownEvent && !reads.address;
      removal = isRemoved ? { entry, updatedCount, lastOldOrder } : undefined;
    } else if (entry.key === 'ledger' && entry.append && order) {
      const hasAddress = (entry.value as LedgerEntry).to !== null;
      facts = { ...facts, pizzas: [...facts.pizzas.slice(1 - SHOWN_PIZZAS), hasAddress] };
      if (getField(order) === 'address') lastOldOrder = order;
      endOrder(order, entry.at, { hasAddress, reads, removal });
    }
  }

  function onEntry(entry: Entry): void {
    const message = ledger.read(entry);
    if (entry.type === 'invoked') invoked = entry;
    else if (entry.type === 'persisted') onPersisted(entry);
    else if (entry.type === 'dropped' && message?.sent.kind === 'order') endOrder(message, entry.at);
    else if (entry.type === 'timer fired' && entry.name === COUNTDOWN) countdownEvent = entry.event;
    else if (entry.type === 'command' && entry.command.verb === 'set') {
      const { param, value } = entry.command;
      if (param === 'updatedCount') updatedCount = Number(value);
      else if (param === 'restoreCount') facts = { ...facts, restoreCount: Number(value) };
    }
  }

  return { onEntry, getFacts: () => facts };
}
