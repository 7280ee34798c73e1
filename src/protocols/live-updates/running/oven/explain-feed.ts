/** Says how the picture on Sam's tablet got its age, and what the buffer did with a new picture. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatCount, formatDuration, formatList } from '#/engine/text';
import { second } from '#/engine/units';

/** The pizza burns this long after it is done. */
export const TOO_OLD_US = 10 * second;

/** If a picture has been on the screen for this long, its explanation says why no newer one has come. */
const STILL_US = 2 * second;

export interface Picture {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  readonly bytes: number;
  /** Undefined while it is in the buffer. */
  message?: LoggedMessage;
  /** How long it kept the link busy. */
  sendingUs?: Micros;
}

type LaneMark = Explanation['marks'][number];

const markTaken = ({ invoked, number }: Picture): LaneMark => ({
  node: 'camera',
  at: invoked.at,
  label: `#${number} taken`,
  tone: 'stored',
});

/** Returns how long a picture that has been sent was in the buffer. */
export const getBufferedUs = ({ invoked, message }: Picture): Micros => Number(message?.sent.at) - invoked.at;

/** Returns how long a picture that has arrived was on the link. */
export const getTravelUs = ({ message }: Picture): Micros =>
  Number(message?.end?.at) - Number(message?.sent.at);

const describeFailure = ({ number, message }: Picture) =>
  `#${number} ${describeLoss(message) ?? 'found the tablet down'}.`;

/**
 * @param shown The picture on the tablet.
 * @param lost The latest picture that has failed on the link since then.
 * @param next The oldest picture that is on the link.
 */
export function explainView(
  shown: Picture,
  lost: Picture | null,
  next: Picture | null,
  atUs: Micros,
): () => Explanation {
  const ageUs = atUs - shown.invoked.at;
  const shownUs = atUs - Number(shown.message?.end?.at);
  const parts = [
    [getBufferedUs(shown), 'in the buffer'],
    [getTravelUs(shown), 'on the link'],
    [shownUs, 'on the screen'],
  ] as const;
  const split = formatList(parts.flatMap(([us, place]) => (us > 0 ? `${formatDuration(us)} ${place}` : [])));
  const text = `Sam sees #${shown.number} (${shown.bytes / 1000} kB). It is ${formatDuration(ageUs)} old: ${split}.`;
  const delay = next && shownUs >= STILL_US ? ` #${next.number} is still on the link.` : '';
  const look: LaneMark = {
    node: 'tablet',
    at: atUs,
    label: 'Sam looks',
    tone: ageUs < TOO_OLD_US ? 'ok' : 'harm',
  };
  return () => ({
    text: lost ? `${text} ${describeFailure(lost)}` : text + delay,
    entries: listEntries([shown.message, lost?.message]),
    marks: [markTaken(shown), look],
  });
}

/** Explains a tablet without a picture. */
export const explainBlank = (isDown: boolean, lost: Picture | null, atUs: Micros): Explanation => ({
  text: isDown
    ? 'Sam’s tablet is down.'
    : `No picture has arrived since the tablet started.${lost ? ` ${describeFailure(lost)}` : ''}`,
  entries: isDown ? [] : listEntries([lost?.message]),
  marks: [{ node: 'tablet', at: atUs, label: 'no picture', tone: 'waiting' }],
});

/** @param aheadCount The pictures in the buffer, and the one that is being sent. */
export function explainAdmission(picture: Picture, aheadCount: number): () => Explanation {
  const text =
    aheadCount === 0
      ? `No picture was ahead of #${picture.number}, so it left at once.`
      : `#${picture.number} joined the buffer, with ${formatCount(aheadCount, 'picture')} to be sent before it.`;
  return () => ({
    text: picture.message?.end?.type === 'dropped' ? `${text} Then ${describeFailure(picture)}` : text,
    entries: listEntries([picture.message]),
    marks: [markTaken(picture)],
  });
}

/**
 * @param newest The picture for which the buffer had no room.
 * @param sending The picture that kept the link busy.
 */
export function explainDrop(
  dropped: Picture,
  newest: Picture,
  sending: Picture | null,
  bufferSize: number,
): () => Explanation {
  const busy = `The link was still sending #${sending?.number}`;
  const drop: LaneMark = {
    node: 'camera',
    at: newest.invoked.at,
    label: `#${dropped.number} dropped`,
    tone: 'waiting',
  };
  return () => ({
    text:
      dropped === newest
        ? `${busy}, and ${formatCount(bufferSize, 'picture')} filled the buffer. So the camera dropped #${dropped.number}.`
        : `${busy}, so #${dropped.number} had to wait. Then #${newest.number} took its place.`,
    entries: listEntries([sending?.message]),
    marks: [drop],
  });
}
