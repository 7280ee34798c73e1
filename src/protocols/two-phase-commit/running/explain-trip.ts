/** Says what became of a trip, from its own messages and the crashes that it met. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { capitalize, formatDuration } from '#/engine/text';
import type { ParticipantStatus } from '../types';
import { ITEMS, PARTICIPANTS, type Participant, VOTE_TIMEOUT_US } from './roles';

/** One participant's part in a trip. */
export interface Part {
  readonly node: Participant;
  prepare?: LoggedMessage;
  vote?: LoggedMessage;
  /** The site's first message with the decision, which it sends without being asked. */
  announcement?: LoggedMessage;
  /** Its first inquiry to each node. */
  readonly inquiries: LoggedMessage[];
  inquiryCount: number;
  status?: ParticipantStatus;
  lockedAt?: Micros;
  unlockedAt?: Micros;
  /** The message that unlocked it. */
  resolver?: LoggedMessage | undefined;
  /** After a no vote: the trip that held the lock, and whether that trip had met a fault. */
  blocker?: { readonly number: number; readonly hasFault: boolean };
  /** Whether it had to ask, or crashed, while it held the lock. */
  isOverdue?: boolean;
}

type Ending =
  | { readonly type: 'commit' | 'crash'; readonly at: Micros }
  | {
      readonly type: 'no' | 'timeout';
      readonly at: Micros;
      readonly text: string;
      readonly voter: Participant;
    };

export interface Trip {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  readonly parts: Readonly<Record<Participant, Part>>;
  /** How the site's collection of votes ended. */
  ending?: Ending;
  /** The nodes that crashed during the trip or were down for one of its messages, and `network` for any other drop. */
  readonly faults: Set<string>;
  /** Whether the site crashed after its decision, and before it told the airline. */
  isInterrupted?: boolean;
  /** Its latest outcome's status and text. */
  summary?: string;
}

type LaneMark = Explanation['marks'][number];

export const listParts = ({ parts }: Trip): Part[] => PARTICIPANTS.map((node) => parts[node]);

/** Returns the inquiry that a decision answers. */
export const getInquiry = (decision: LoggedMessage | undefined): LoggedMessage | undefined =>
  decision?.trigger?.sent.kind === 'inquiry' ? decision.trigger : undefined;

function describeDrop(message: LoggedMessage | undefined): string | undefined {
  if (message?.end?.type !== 'dropped') return undefined;
  return describeLoss(message) ?? `found the ${message.end.to} down`;
}

/** Says why the site aborts now. @param noVoter The participant whose no vote has just arrived. */
export function findAbortCause(trip: Trip, at: Micros, noVoter: Part | undefined): Ending {
  if (noVoter) {
    const text = `The ${noVoter.node} voted no, because #${noVoter.blocker?.number} still held its lock.`;
    return { type: 'no', at, text, voter: noVoter.node };
  }
  const { node, prepare, vote } = listParts(trip).find(
    (part) => part.vote?.end?.type !== 'delivered',
  ) as Part;
  const drop = describeDrop(prepare);
  const cause = drop ? `“prepare” ${drop}` : `the vote ${describeDrop(vote) ?? 'was too slow'}`;
  const text = `The site aborted after ${formatDuration(VOTE_TIMEOUT_US)} without the ${node}’s vote: ${cause}.`;
  return { type: 'timeout', at, text, voter: node };
}

function describeEnding({ ending, number }: Trip): string {
  if (ending && 'text' in ending) return ending.text;
  return ending?.type === 'commit'
    ? `The site logged “commit” for #${number}.`
    : `The site crashed before it decided #${number}.`;
}

/** Says why the site's decision didn't reach a participant, if a fault has stopped it. */
function describeMiss(trip: Trip, { node, announcement }: Part): string | undefined {
  if (node === 'airline' && trip.isInterrupted) return 'The site crashed before it told the airline.';
  const drop = describeDrop(announcement);
  if (!drop || !announcement) return undefined;
  const to =
    announcement.end?.type === 'dropped' && announcement.end.reason === 'receiver down'
      ? ''
      : ` to the ${node}`;
  return `“${capitalize(announcement.sent.kind)}”${to} ${drop}.`;
}

function describeLock({ ending }: Trip, part: Part): string {
  const { node, status, lockedAt = 0, unlockedAt = 0, resolver } = part;
  const item = ITEMS[node];
  const duration = formatDuration(unlockedAt - lockedAt);
  if (status === 'prepared') return `The ${node} is in doubt, and keeps its lock.`;
  if (status !== 'gave up')
    return `The ${node} kept its lock for ${duration}, until the ${resolver?.sent.from} said “${resolver?.sent.kind}”.`;
  const result =
    ending?.type === 'commit' ? `so Nora’s “booked” trip has no ${item}` : 'and was right by luck';
  return `The ${node} gave up after ${duration}, ${result}.`;
}

/** Returns the yes voter that matters most: one that gave up, one in doubt, or the last to unlock. */
function findMainPart(trip: Trip): Part | undefined {
  const voters = listParts(trip).filter(({ status }) => status);
  const isCommitted = trip.ending?.type === 'commit';
  return (
    voters.find(({ status }) => isCommitted && status === 'gave up') ??
    voters.findLast(({ status, isOverdue }) => isOverdue && status === 'prepared') ??
    voters.toSorted((a, b) => (a.unlockedAt ?? 0) - (b.unlockedAt ?? 0)).at(-1)
  );
}

function listMarks(trip: Trip, main: Part | undefined): LaneMark[] {
  const { type, at = 0 } = trip.ending ?? {};
  const marks: LaneMark[] = [];
  if (type === 'crash') marks.push({ node: 'site', at, label: 'crash', tone: 'fault' });
  else marks.push({ node: 'site', at, label: type === 'commit' ? 'commits' : 'aborts', tone: 'stored' });
  for (const { node, blocker, vote } of listParts(trip))
    if (blocker && vote)
      marks.push({ node, at: vote.sent.at, label: `locked by #${blocker.number}`, tone: 'waiting' });
  if (main?.lockedAt === undefined) return marks;
  const { node, status, lockedAt, unlockedAt } = main;
  marks.push({ node, at: lockedAt, label: 'locks', tone: 'waiting' });
  if (unlockedAt === undefined) return marks;
  if (status !== 'gave up') return [...marks, { node, at: unlockedAt, label: 'unlocks', tone: 'ok' }];
  return [...marks, { node, at: unlockedAt, label: 'gives up', tone: type === 'commit' ? 'harm' : 'plain' }];
}

/**
 * Returns the explanation of a trip as it is now. Messages that are still under way get their ends later.
 * @param main The participant whose lock it describes.
 * @param lockText Replaces the sentence on that lock.
 */
export function explainTrip(trip: Trip, main = findMainPart(trip), lockText?: string): () => Explanation {
  const sentences = [
    describeEnding(trip),
    main && describeMiss(trip, main),
    lockText ?? (main && describeLock(trip, main)),
  ];
  const text = sentences.filter(Boolean).join(' ');
  const marks = listMarks(trip, main);
  const inquiries = new Set([...(main?.inquiries ?? []), getInquiry(main?.resolver)].filter(Boolean));
  const messages = [
    ...listParts(trip).flatMap(({ prepare, vote, announcement }) => [prepare, vote, announcement]),
    ...inquiries,
    main?.resolver,
  ];
  const omitsRepeats = (main?.inquiryCount ?? 0) > inquiries.size;
  return () => ({ text, marks, omitsRepeats, entries: listEntries(messages) });
}
