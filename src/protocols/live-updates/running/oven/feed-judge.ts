/** Judges the oven's feed once per second: how old Sam's picture is, and whether the buffer keeps the new one. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Update } from '../../types';
import type { Admission } from './camera';
import {
  explainAdmission,
  explainBlank,
  explainDrop,
  explainView,
  getBufferedUs,
  getTravelUs,
  type Picture,
  TOO_OLD_US,
} from './explain-feed';

/** A picture's time in the buffer counts as long from this time on. */
const LONG_WAIT_US = 5 * second;
/** Enough to get too old without a queue: a second in the buffer, its own trip, and the next picture's trip. */
const LONG_TRIP_US = (TOO_OLD_US - second) / 2;

/**
 * Of what Sam sees. `queued`: too old, after a long wait in the buffer. `standing`: also exactly as big as the link
 * carries per second. `slow-to-send`: too old, after a long time on the link, which has lost nothing since. `skipped`:
 * recent, and the picture before it was dropped. `fitting`: recent, and exactly as big as the link carries per second.
 */
export type FeedTag = Status | 'queued' | 'standing' | 'slow-to-send' | 'skipped' | 'fitting';

export interface FeedFacts {
  readonly takenNumber: number;
  readonly bufferedCount: number;
  /** The picture on the tablet. */
  readonly shownNumber: number | null;
  /** Its age, when Sam last looked. */
  readonly ageUs: Micros | null;
}

export function createFeedJudge(
  params: Params,
  report: (outcome: Outcome<FeedTag>) => void,
): RunningJudge<FeedFacts> {
  /** The pictures in the buffer or on the link, by number. */
  const pictures = new Map<number, Picture>();
  const ledger = new Ledger(
    ({ body }) => pictures.get((body as unknown as Update).sequenceNumber) as Picture,
  );
  /** The pictures that have replaced another. */
  const replacements = new WeakSet<Picture>();
  let invoked: EntryOf<'invoked'>;
  let sending: Picture | null = null;
  let shown: Picture | null = null;
  let lost: Picture | null = null;
  let isTabletDown = false;
  let facts: FeedFacts = {
    takenNumber: 0,
    bufferedCount: 0,
    shownNumber: null,
    ageUs: null,
  };

  function listViewTags(picture: Picture, ageUs: Micros): [Status, ...FeedTag[]] {
    const isFitting = picture.sendingUs === second;
    if (ageUs < TOO_OLD_US) {
      const tags: [Status, ...FeedTag[]] = ['right'];
      if (replacements.has(picture)) tags.push('skipped');
      if (isFitting) tags.push('fitting');
      return tags;
    }
    const tags: [Status, ...FeedTag[]] = ['wrong'];
    const isQueued = getBufferedUs(picture) >= LONG_WAIT_US;
    if (isQueued) tags.push('queued');
    if (isQueued && isFitting) tags.push('standing');
    if (!lost && getTravelUs(picture) >= LONG_TRIP_US) tags.push('slow-to-send');
    return tags;
  }

  function reportView({ op, at }: EntryOf<'invoked'>): void {
    const ageUs = shown && at - shown.invoked.at;
    facts = { ...facts, ageUs };
    const view = { id: `view at ${op}`, node: 'tablet', startUs: at, endUs: at };
    if (shown && ageUs !== null) {
      const tags = listViewTags(shown, ageUs);
      const next = ledger.listUnderWay()[0]?.subject ?? null;
      report({ status: tags[0], listTags: () => tags, explain: explainView(shown, lost, next, at), ...view });
    } else {
      const explanation = explainBlank(isTabletDown, lost, at);
      report({ status: 'unknown', listTags: () => ['unknown'], explain: () => explanation, ...view });
    }
  }

  function reportPicture(
    { invoked: { op: id, at: startUs } }: Picture,
    status: Status,
    explain: Outcome['explain'],
  ): void {
    report({ id, node: 'camera', startUs, endUs: invoked.at, status, listTags: () => [status], explain });
  }

  function onTaken({ bytes, droppedNumber }: Admission): void {
    const picture = { invoked, number: Number(invoked.value), bytes };
    pictures.set(picture.number, picture);
    const dropped = pictures.get(droppedNumber ?? 0);
    const bufferedCount = facts.bufferedCount + Number(!dropped);
    facts = { ...facts, takenNumber: picture.number, bufferedCount };
    if (dropped !== picture)
      reportPicture(picture, 'right', explainAdmission(picture, sending ? bufferedCount : 0));
    if (!dropped) return;
    pictures.delete(dropped.number);
    replacements.add(picture);
    reportPicture(dropped, 'error', explainDrop(dropped, picture, sending, Number(params.bufferSize)));
  }

  function onSent(message: LoggedMessage<Picture>): void {
    sending = message.subject;
    sending.message = message;
    facts = { ...facts, bufferedCount: facts.bufferedCount - 1 };
  }

  function onMessageEnd({ subject: picture, end }: LoggedMessage<Picture>): void {
    pictures.delete(picture.number);
    if (end?.type === 'dropped') lost = picture;
    else show(picture);
  }

  function show(picture: Picture | null): void {
    shown = picture;
    lost = null;
    facts = { ...facts, shownNumber: picture?.number ?? null };
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message?.end) onMessageEnd(message);
      else if (message) onSent(message);
      else if (entry.type === 'timer set' && sending) sending.sendingUs = entry.delayUs;
      else if (entry.type === 'timer fired') sending = null;
      else if (entry.type === 'completed') onTaken(entry.observation.value as Admission);
      else if (entry.type === 'invoked') {
        invoked = entry;
        reportView(entry);
      } else if (entry.type === 'crashed' || entry.type === 'restarted') {
        isTabletDown = entry.type === 'crashed';
        show(null);
      }
    },
    getFacts: () => facts,
  };
}
