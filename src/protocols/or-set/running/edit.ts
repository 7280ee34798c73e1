/** What the judge of a shopping list knows of one edit. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { EntryOf, Micros } from '#/engine/sim';
import type { EditRequest, Phone } from './phones-protocol';

export type SendReason = 'edit' | 'resend' | 'reply' | 'restart';

/** A list, or the reply to one, which holds a list too. */
export type SentList = LoggedMessage<SendReason>;

export interface EditAttempt extends EditRequest {
  readonly phone: Phone;
  /** Where the phone got the request, or missed it. */
  readonly entry: EntryOf<'delivered' | 'dropped'>;
}

export interface Edit extends EditAttempt {
  /** The list that its phone sent at once. */
  first?: SentList;
  /** Whether the other phone had the item at that time. */
  readonly otherHadItem: boolean;
  /** The tags that it removed. */
  readonly removedTags: readonly string[];
  resendCount: number;
  /** Set once its phone has edited the same item again. Only the later edit then matters. */
  isSuperseded: boolean;
  /** The other phone's next edit, if that came before this edit had arrived. */
  laterEdit: EditAttempt | null;
}

export type Fate =
  /** `isOutdated`: the same list brought a later edit of its item. */
  | { readonly type: 'arrived'; readonly list: SentList; readonly isOutdated: boolean }
  /** The first list didn't bring it to the other phone. */
  | { readonly type: 'waiting' }
  /** As `waiting`, and nothing that would send a list is left to happen. */
  | { readonly type: 'stuck'; readonly atUs: Micros }
  /** The last writer's list, which lacked it, replaced its phone's list. */
  | { readonly type: 'replaced'; readonly list: SentList; readonly isHarm: boolean }
  /** `list` brought a deleted addition back to a phone that had erased its tombstone. */
  | { readonly type: 'returned'; readonly list: SentList }
  /** A deletion met an addition that its phone hadn't seen, when `list` was merged. */
  | { readonly type: 'add won'; readonly list: SentList; readonly addition: EditAttempt };
