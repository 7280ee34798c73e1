/** Follows each edit of a shopping list until the other phone has it, or a merge has undone it. */

import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import { KEPT_GAPS } from '#/engine/running/session';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import { createPayload, getItem, getItems, isAfter, type Payload, usesTombstones } from '../payload';
import type { Edit, EditAttempt, Fate, SendReason, SentList } from './edit';
import { explainEdit, explainSkippedEdit } from './explain-edit';
import { OTHER_PHONE, OWNERS, PHONES, type Phone, type PhoneMessages } from './phones-protocol';

export const GAP_US = 2 * second;
export const INITIAL_LIST = createPayload('cheese', 'flour', 'ham');
/** An edit of this age is still on the strips. */
const SHOWN_US = (KEPT_GAPS - 2) * GAP_US;
/** No list is on its way for as long as this many deletions take. */
const MAX_DELETIONS = 32;

/**
 * `recovered`: an edit changed the other list, although its first list never came.
 * `converged`: when it arrived, both lists had the same items.
 */
export type ListTag = Status | Fate['type'] | 'recovered' | 'converged' | 'deletion';

interface PhoneFacts {
  readonly items: readonly string[];
  /** The edits that are undone on it, until their items are edited again. */
  readonly undone: readonly EditAttempt[];
  /** The items of its edits that their first list didn't bring to the other phone. */
  readonly overdue: readonly string[];
  readonly tombstoneCount: number;
}

export interface ListFacts extends Readonly<Record<Phone, PhoneFacts>> {
  /** Null once an edit has been undone since, so that the stage shows only that. */
  readonly lastAttempt: (EditAttempt & { readonly isSaved: boolean }) | null;
  readonly resendCount: number;
}

interface PhoneState {
  payload: Payload;
  items: readonly string[];
  isDown: boolean;
  /** Its edits that are neither on the other phone nor undone. */
  pending: readonly Edit[];
  readonly lastAdditions: Map<string, EditAttempt>;
  undone: readonly EditAttempt[];
}

/** Only a design that erases tombstones needs to remember these. */
interface Deletion {
  readonly edit: Edit;
  /** Whether the other phone has had it. */
  hasArrived: boolean;
  isUndone: boolean;
}

const createPhoneState = (): PhoneState => ({
  payload: INITIAL_LIST,
  items: getItems(INITIAL_LIST),
  isDown: false,
  pending: [],
  lastAdditions: new Map(),
  undone: [],
});

function readAttempt(entry: EditAttempt['entry'], sent: EntryOf<'sent'>): EditAttempt {
  return { ...(sent.body as PhoneMessages['edit']), phone: entry.to as Phone, entry };
}

function getStatus(fate: Fate): Status {
  switch (fate.type) {
    case 'arrived':
      return 'right';
    case 'waiting':
    case 'stuck':
      return 'unsynced';
    case 'replaced':
      return fate.isHarm ? 'wrong' : 'error';
    case 'add won':
    case 'returned':
      return 'wrong';
  }
}

export class ListJudge implements RunningJudge<ListFacts> {
  private readonly phones = { K: createPhoneState(), S: createPhoneState() };
  private readonly ledger = new Ledger<SendReason>(({ kind }) =>
    kind === 'merged' ? 'reply' : this.sendReason,
  );
  /** The pending edits in each list under way. An edit keeps its first list, so a list mustn't keep its edits. */
  private readonly carriedEdits = new Map<SentList, readonly Edit[]>();
  /** The message that a phone is handling, with the phone's state before it. */
  private handling:
    | { readonly attempt: EditAttempt }
    | { readonly list: SentList; readonly edits: readonly Edit[]; readonly before: Payload }
    | null = null;
  private sendReason: SendReason = 'edit';
  private lastAttempt: ListFacts['lastAttempt'] = null;
  private deletions: readonly Deletion[] = [];
  /** The deleted tags that have come back, for as long as a phone has them. */
  private returnedTags: readonly string[] = [];
  private resendCount = 0;
  private isCut = false;
  private hasTraffic = true;
  private isStuck = false;
  private nowUs: Micros = 0;

  constructor(
    private readonly params: Params,
    private readonly report: (outcome: Outcome<ListTag>) => void,
  ) {}

  onEntry(entry: Entry): void {
    this.nowUs = entry.at;
    const message = this.ledger.read(entry);
    if (message) return this.onMessage(message);
    switch (entry.type) {
      case 'persisted':
        return this.onPersisted(entry);
      case 'note':
        return this.onHandled();
      case 'timer fired':
        this.sendReason = 'resend';
        return;
      case 'crashed':
      case 'restarted':
        this.phones[entry.node as Phone].isDown = entry.type === 'crashed';
        this.sendReason = 'restart';
        return;
      case 'command':
        return this.onCommand(entry);
    }
  }

  getFacts(): ListFacts {
    const read = ({ items, undone, pending, payload }: PhoneState): PhoneFacts => ({
      items,
      undone,
      tombstoneCount: usesTombstones(this.params.merge) ? payload.removed.length : 0,
      overdue: pending.flatMap(({ item, first }) => (first?.end ? item : [])),
    });
    const { phones, lastAttempt, resendCount } = this;
    return { K: read(phones.K), S: read(phones.S), lastAttempt, resendCount };
  }

  private onCommand({ command }: EntryOf<'command'>): void {
    if (command.verb === 'cut' || command.verb === 'heal') this.isCut = command.verb === 'cut';
    if (command.verb === 'set' && command.param === 'editsPerMinute') this.hasTraffic = command.value !== 0;
    this.checkStuck();
  }

  private onMessage(message: SentList): void {
    const { sent, end } = message;
    if (sent.kind === 'edit') {
      if (end) this.onRequest(readAttempt(end, sent));
    } else if (end) this.onListEnd(message, end);
    else this.onListSent(message);
  }

  private onListSent(list: SentList): void {
    const edits = this.phones[list.sent.from as Phone].pending;
    this.carriedEdits.set(list, edits);
    this.isStuck = false;
    if (list.subject === 'resend') this.resendCount++;
    for (const edit of edits) {
      edit.first ??= list;
      if (list.subject === 'resend') edit.resendCount++;
    }
  }

  private onRequest(attempt: EditAttempt): void {
    this.lastAttempt = { ...attempt, isSaved: false };
    this.sendReason = 'edit';
    if (attempt.entry.type === 'dropped') this.reportSkipped(attempt);
    else this.handling = { attempt };
  }

  private onListEnd(list: SentList, end: EntryOf<'delivered' | 'dropped'>): void {
    const edits = this.carriedEdits.get(list) as readonly Edit[];
    this.carriedEdits.delete(list);
    if (end.type === 'delivered')
      this.handling = { list, edits, before: this.phones[end.to as Phone].payload };
    else {
      this.reportWaiting(list);
      this.checkStuck();
    }
  }

  private onPersisted({ node, value }: EntryOf<'persisted'>): void {
    const phone = this.phones[node as Phone];
    const before = phone.payload;
    phone.payload = value as Payload;
    phone.items = getItems(phone.payload);
    if (this.handling && 'attempt' in this.handling) this.onEdit(this.handling.attempt, before);
  }

  private onEdit(attempt: EditAttempt, before: Payload): void {
    const [own, other] = [this.phones[attempt.phone], this.phones[OTHER_PHONE[attempt.phone]]];
    // The session never starts two edits in one instant, so this edit has the latest timestamp.
    for (const edit of other.pending) edit.laterEdit ??= attempt;
    for (const edit of own.pending) edit.isSuperseded ||= edit.item === attempt.item;
    const edit: Edit = {
      ...attempt,
      otherHadItem: other.items.includes(attempt.item),
      removedTags: before.tags.filter((tag) => getItem(tag) === attempt.item),
      resendCount: 0,
      isSuperseded: false,
      laterEdit: null,
    };
    const fromUs = this.nowUs - KEPT_GAPS * GAP_US;
    own.pending = [
      ...own.pending.filter(({ isSuperseded, entry }) => !isSuperseded || entry.at >= fromUs),
      edit,
    ];
    if (attempt.f === 'add') own.lastAdditions.set(attempt.item, attempt);
    else if (!this.params.keepsTombstones)
      this.deletions = [
        ...this.deletions.slice(1 - MAX_DELETIONS),
        { edit, hasArrived: false, isUndone: false },
      ];
    this.lastAttempt = { ...attempt, isSaved: true };
  }

  private onHandled(): void {
    const { handling } = this;
    if (!handling) return;
    this.handling = null;
    if ('list' in handling) this.onMerged(handling.list, handling.edits, handling.before);
    else {
      const { attempt } = handling;
      for (const phone of Object.values(this.phones))
        phone.undone = phone.undone.filter(({ item }) => item !== attempt.item);
      if (!this.lastAttempt?.isSaved) this.reportSkipped(attempt);
    }
    this.checkStuck();
  }

  private onMerged(list: SentList, edits: readonly Edit[], before: Payload): void {
    const [sender, receiver] = [this.phones[list.sent.from as Phone], this.phones[list.sent.to as Phone]];
    const picksWinner = this.params.merge === 'last writer wins';
    if (picksWinner && !isAfter(receiver.payload.last, before.last)) return this.reportWaiting(list);
    this.findReturns(list, before);
    const tags = receiver.payload.tags.filter((tag) => !this.returnedTags.includes(tag));
    const isUndone = ({ f, item, isSuperseded }: Edit) =>
      !isSuperseded && tags.map(getItem).includes(item) !== (f === 'add');
    for (const edit of receiver.pending) {
      if (picksWinner) this.settle(edit, { type: 'replaced', list, isHarm: isUndone(edit) });
      else if (isUndone(edit)) {
        const addition = edits.findLast(({ f, item }) => f === 'add' && item === edit.item) as Edit;
        this.settle(edit, { type: 'add won', list, addition });
      }
    }
    for (const edit of edits.filter((other) => sender.pending.includes(other))) {
      const addition = isUndone(edit) && receiver.lastAdditions.get(edit.item);
      const isOutdated = edits.findLast(({ item }) => item === edit.item) !== edit;
      this.settle(
        edit,
        addition ? { type: 'add won', list, addition } : { type: 'arrived', list, isOutdated },
      );
    }
  }

  /** Finds the deleted additions that a list has brought back to a phone that had known of their deletion. */
  private findReturns(list: SentList, before: Payload): void {
    const phone = list.sent.to as Phone;
    const { tags } = this.phones[phone].payload;
    const deletions = tags
      .filter((tag) => !before.tags.includes(tag))
      .flatMap((tag) => {
        const deletion = this.deletions.findLast(
          ({ edit, hasArrived }) => edit.removedTags.includes(tag) && (hasArrived || edit.phone === phone),
        );
        return deletion ? { tag, deletion } : [];
      });
    const kept = this.returnedTags.filter((tag) =>
      PHONES.some((id) => this.phones[id].payload.tags.includes(tag)),
    );
    this.returnedTags = [...new Set([...kept, ...deletions.map(({ tag }) => tag)])];
    for (const { deletion } of deletions) {
      const { edit } = deletion;
      const isListed = (tag: string) =>
        getItem(tag) === edit.item && (before.tags.includes(tag) || !this.returnedTags.includes(tag));
      if (deletion.isUndone || tags.some(isListed)) continue;
      this.settle(edit, { type: 'returned', list });
    }
  }

  /** Reports lists that differ for good, once each time that they do. */
  private checkStuck(): void {
    if (this.params.resends || this.hasTraffic || this.isCut || this.isStuck) return;
    const { K, S } = this.phones;
    if (this.handling || this.carriedEdits.size > 0 || K.isDown || S.isDown) return;
    this.isStuck = true;
    const outcomes = [...K.pending, ...S.pending]
      .filter(({ item, isSuperseded }) => !isSuperseded && K.items.includes(item) !== S.items.includes(item))
      .map((edit) => this.createOutcome(edit, { type: 'stuck', atUs: this.nowUs }));
    const shown = outcomes.filter(({ startUs }) => this.nowUs - startUs <= SHOWN_US);
    for (const outcome of shown) this.report(outcome);
    // If those edits have left the strips, a bar of its own says why the lists differ.
    const [old] = outcomes;
    if (old && shown.length === 0)
      this.report({ ...old, id: `stuck/${this.nowUs}`, node: null, startUs: this.nowUs });
  }

  private reportWaiting(list: SentList): void {
    const edit = this.phones[list.sent.from as Phone].pending.find(({ first }) => first === list);
    if (edit) this.report(this.createOutcome(edit, { type: 'waiting' }));
  }

  private settle(edit: Edit, fate: Fate): void {
    const phone = this.phones[edit.phone];
    phone.pending = phone.pending.filter((other) => other !== edit);
    const outcome = this.createOutcome(edit, fate);
    const deletion = this.deletions.find((other) => other.edit === edit);
    if (deletion) deletion.hasArrived ||= fate.type === 'arrived';
    if (outcome.status === 'wrong') {
      const harmed = fate.type === 'returned' ? this.phones[fate.list.sent.to as Phone] : phone;
      harmed.undone = [...harmed.undone, edit];
      if (deletion) deletion.isUndone = true;
      this.lastAttempt = null;
    }
    this.report(outcome);
  }

  private createOutcome(edit: Edit, fate: Fate): Outcome<ListTag> {
    const status = getStatus(fate);
    const tags: ListTag[] = [status, fate.type];
    if (edit.f === 'remove') tags.push('deletion');
    const isDropped = edit.first?.end?.type === 'dropped';
    const isNews = !edit.isSuperseded && edit.otherHadItem !== (edit.f === 'add');
    if (fate.type === 'arrived' && isDropped && isNews) tags.push('recovered');
    const { K, S } = this.phones;
    const isEqual = K.items.length === S.items.length && K.items.every((item) => S.items.includes(item));
    if (fate.type === 'arrived' && isEqual) tags.push('converged');
    const { params, nowUs } = this;
    return {
      id: edit.call,
      node: OWNERS[edit.phone],
      startUs: edit.entry.at,
      endUs: nowUs,
      status,
      listTags: () => tags,
      explain: () => explainEdit(edit, fate, params),
    };
  }

  private reportSkipped(attempt: EditAttempt): void {
    this.report({
      id: attempt.call,
      node: OWNERS[attempt.phone],
      startUs: attempt.entry.at,
      endUs: attempt.entry.at,
      status: 'error',
      listTags: () => ['error'],
      explain: () => explainSkippedEdit(attempt),
    });
  }
}
