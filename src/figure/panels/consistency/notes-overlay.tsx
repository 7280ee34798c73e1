/**
 * Draws operation notes over the timeline's bars: stripes for a stale read, an outline for a blamed operation
 * and a tick for a linearization point.
 */

import type { Micros } from '#/sim';
import type { Frame } from '../../timeline/tape/frame';
import type { Overlay } from '../../timeline/tape/overlay';
import type { LabelCandidate, LabelPosition } from '../../timeline/tape/place-labels';
import { CALL_HEIGHT, type CallBar } from '../../timeline/tape/span-layout';
import styles from './notes-overlay.module.css';

export interface OperationNote {
  /** "stale by 2 writes", "to blame", or the operation's rank in an order. */
  readonly label: string;
  readonly kind: 'stale' | 'blamed' | 'ordered';
  /** A possible linearization point. */
  readonly point?: Micros;
}

/** Keyed by the trace entry of the operation's invocation. */
export type OperationNotes = ReadonlyMap<number, OperationNote>;

/** Returns candidate label positions below and above each bar. A rank is centred on its linearization point. */
function getLabelCandidates(
  notes: OperationNotes,
  calls: readonly CallBar[],
  frame: Frame,
): LabelCandidate[] {
  return calls.flatMap(({ entry, x1, y }): LabelCandidate[] => {
    const note = notes.get(entry);
    if (!note) return [];
    const isOrdered = note.kind === 'ordered';
    const x = note.point === undefined ? Math.max(x1, frame.left) + (isOrdered ? 6 : 0) : frame.x(note.point);
    const spots = [0, 12, -12, 24, -24].flatMap((offset) =>
      [y + CALL_HEIGHT + 13, y - 4].map(
        (baseline): LabelPosition => ({
          text: note.label,
          x: x + offset,
          y: baseline,
          anchor: isOrdered ? 'middle' : 'start',
        }),
      ),
    );
    return [{ key: `n${entry}`, entry, weight: 95, hue: isOrdered ? 'ink' : 'vermilion', spots }];
  });
}

const STRIPE_SPACING = 9;

/** Returns the path of diagonal stripes that stay inside the bar. */
function getStripesPath(from: number, to: number, top: number): string {
  const [bottom, rise] = [top + CALL_HEIGHT, Math.min(CALL_HEIGHT, to - from)];
  let d = '';
  for (let x = from; x <= to - rise; x += STRIPE_SPACING) d += `M${x} ${bottom}l${rise} ${-rise}`;
  return d;
}

/** Returns undefined if there are no notes. */
export function createNotesOverlay(notes: OperationNotes): Overlay | undefined {
  if (notes.size === 0) return undefined;
  return {
    getLabelCandidates: (calls, frame) => getLabelCandidates(notes, calls, frame),
    Marks: ({ calls, frame, past }) =>
      calls.map(({ entry, x1, x2, y }) => {
        const note = notes.get(entry);
        if (!note) return null;
        const from = Math.max(x1, frame.left);
        const to = Math.max(x2 ?? frame.right, from + 2);
        const x = note.point === undefined ? null : frame.x(note.point);
        return (
          <g
            key={entry}
            className={styles.note}
            data-note={note.kind}
            clipPath={x2 === null ? past : undefined}
          >
            {note.kind === 'stale' && <path className={styles.stripes} d={getStripesPath(from, to, y)} />}
            {note.kind !== 'ordered' && (
              <rect
                className={styles.outline}
                x={x1 - 2}
                y={y - 2}
                width={to - x1 + 4}
                height={CALL_HEIGHT + 4}
              />
            )}
            {x !== null && <path className={styles.point} d={`M${x} ${y - 3}v${CALL_HEIGHT + 6}`} />}
          </g>
        );
      }),
  };
}
