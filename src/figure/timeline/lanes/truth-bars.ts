/** Where the bars of what is known and what was done stand, and where they part. Pure; CSS pixels. */

import type { Box, LabelCandidate, LabelPosition } from '../events/place-labels';
import type { Axis } from './axis';
import type { Truth } from './truth';

export interface Bars {
  readonly height: number;
  /** The top of what the client knows, and its lane below that. */
  readonly knows: number;
  readonly asks: number;
  /** The lane of the server, and the top of what it did. */
  readonly answers: number;
  readonly did: number;
}

/** Lower where there is little height: the messages between them need most of it. */
export function barsOf(top: number, bottom: number): Bars {
  const height = bottom - top > 145 ? 28 : 24;
  return {
    height,
    knows: top + 4,
    asks: top + height + 10,
    answers: bottom - height - 6,
    did: bottom - height,
  };
}

/** The rows of the bars are theirs, but for the time before anything was done. */
export function takenBy({ writes }: Truth, { height, knows, did }: Bars, viewport: Axis): readonly Box[] {
  const first = writes[0];
  const x = first ? viewport.x(first.at) : viewport.left;
  return [
    { x: viewport.left, y: knows, width: viewport.width, height },
    { x, y: did, width: viewport.width - x, height },
  ];
}

/** Of a client: it doesn't know of an effect, or believes in one that wasn't. */
const partText = (client: string, { known, written }: Truth['apart'][number]): string =>
  known < written ? `${client} doesn’t know` : `${client} is wrong`;

/** Before what was done there is room beside it; else between the lanes, clear of the messages. */
export function getDivergenceLabels(
  client: string,
  { apart }: Truth,
  bars: Bars,
  viewport: Axis,
): readonly LabelCandidate[] {
  return apart.flatMap((part): LabelCandidate[] => {
    const { from, to, entry } = part;
    const x = viewport.x(from);
    if (x < viewport.left || to !== null) return [];
    const text = partText(client, part);
    const middle = (bars.asks + bars.answers) / 2;
    const positions: LabelPosition[] = [
      { text, x: x - 8, y: bars.did + bars.height / 2 + 5, anchor: 'end' },
      ...[middle + 5, bars.asks + 18, bars.answers - 8].flatMap((y): LabelPosition[] => [
        { text, x: x + 60, y, anchor: 'start' },
        { text, x: x + 8, y, anchor: 'start' },
        { text, x: x - 8, y, anchor: 'end' },
      ]),
    ];
    return [{ key: `p${entry}`, hue: 'vermilion', entry, weight: 65, positions }];
  });
}
