/**
 * Links of formats 1 and 2 name a lesson, but neither its questions nor their release. Such a link assigns a question
 * only if every release that can have made the link had it. Never edit these lists, because that would change grades.
 */

import { type AssignedLesson, toCode } from './assigned-lesson';
import { RELEASE_4_QUESTIONS } from './release-4-questions';

const splitIds = (text: string) => text.split(/\s+/);

/** The puzzles of 1.0.0 to 1.2.0. A link that names any other is from 2.0.0 or later. */
const RELEASE_1_PUZZLES = splitIds(
  `act-as-one-copy back-to-zero beat-the-fence beat-the-hybrid-clock beat-the-key beat-the-lease
  beat-the-quorums block-ben book-it-twice both-in-doubt both-leaders-pay cancel-in-time
  cancel-with-bad-clocks charge-once cheap-live-map cheese-returns count-each-sale count-to-six
  distrust-the-lock divide-the-workers door-four elect erase-the-pizza exactly-once extra-pizza
  false-refusal fast-menu figure-8 fix-the-cache fix-the-key flaky-or-dead fool-the-check
  fool-the-count forge-an-order forgotten-promise free-pizza fresh-and-fast fresh-but-backwards
  grow-and-go-viral half-a-trip hold-own-buzz hold-the-answer hotel-without-flight just-strong-enough
  keep-a-cook keep-the-lamp-on keep-the-last-write lamp-back-on last-refund-twice last-seat
  lose-a-comment lose-an-order lose-the-cheese lose-the-newest majority missed-pizza
  move-the-sequencer never-lose-an-order never-ship-twice old-leader old-price one-pizza one-table
  one-term only-c-pays order-the-writes outlive-the-drain overdraw overwrite-nora pay-after-a-reload
  pay-or-refuse pay-twice pick-the-leader raise-no-alarm rarely-slow reconnect recover
  rename-the-field replace-only-sushi safe-failover seat-for-bob size-the-buffer size-the-pools
  skip-bens-lamp skip-late-work slow-or-dead split-the-dinner stale-leader-read stale-price
  still-waiting stretch-the-timeout survive-a-hiccup survive-the-worker three-parcels
  three-sales-one-count tune-the-monitor two-books two-changes two-crowns two-readers two-statuses
  undo-half-a-trip undo-the-push unpaid-pizza wrong-verdicts`,
);
/** A link that names one of these, or a drill, is from 3.2.0 or later. */
const PUZZLES_SINCE_3_2 = ['lose-one-order', 'forget-the-parcel'];

/** The questions that took another's place, by the release from which every quiz has them. */
const QUESTIONS_SINCE_2_0 = splitIds(
  `three-versions two-liars two-remarks fallback-charge two-wrong-clocks negative-durations
  refund-check add-meets-delete offline-planner both-online converging-rules nightly-snapshot
  reused-key gift-card-race check-then-print work-and-travel published-twice three-losses
  handled-twice follower-returns second-write calls-to-retry one-replica-each choose-key
  follower-asked-first first-call resolve-by-hand short-ids versions-to-keep`,
);
const QUESTIONS_SINCE_3_2 = ['c-and-a'];
/** Nothing tells a link of 4.0.0 from one of 3.2.1. */
const QUESTIONS_SINCE_4_0 = splitIds('pool-size unchecked-token mac-only early-answer random-machine-ids');

/** No id has this code, so the question counts as retired. */
const UNKNOWN_CODE = '----';

/**
 * Returns a lesson of a link of format 1 or 2, with its questions. It has none if 4.0.0 lacked the lesson.
 * @param puzzles The ids that the link names. With `hasDrills`, they show how old the link can be.
 */
export function migrateLesson(slug: string, puzzles: readonly string[], hasDrills: boolean): AssignedLesson {
  const isSince32 = hasDrills || puzzles.some((id) => PUZZLES_SINCE_3_2.includes(id));
  const isSince20 = isSince32 || puzzles.some((id) => !RELEASE_1_PUZZLES.includes(id));
  const uncertainIds = [
    ...(isSince20 ? [] : QUESTIONS_SINCE_2_0),
    ...(isSince32 ? [] : QUESTIONS_SINCE_3_2),
    ...QUESTIONS_SINCE_4_0,
  ];
  const ids = RELEASE_4_QUESTIONS.get(slug) ?? [];
  return { slug, questionCodes: ids.map((id) => (uncertainIds.includes(id) ? UNKNOWN_CODE : toCode(id))) };
}
