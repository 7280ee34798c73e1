/**
 * Draws operation notes over the timeline's bars: stripes for a stale read, an outline for a blamed operation
 * and a tick for a linearization point.
 */

import type { Micros } from '#/sim';
import type { Overlay } from '../../timeline/events/overlay';
import type { LabelCandidate, LabelPosition } from '../../timeline/events/place-labels';
import { CALL_HEIGHT, type CallBar } from '../../timeline/events/span-layout';
import type { Viewport } from '../../timeline/events/viewport';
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
  viewport: Viewport,
): LabelCandidate[] {
  return calls.flatMap(({ entry, x1, y }): LabelCandidate[] => {
    const note = notes.get(entry);
    if (!note) return [];
    const isOrdered = note.kind === 'ordered';
    const x =
      note.point === undefined ? Math.max(x1, viewport.left) + (isOrdered ? 6 : 0) : viewport.x(note.point);
    const positions = [0, 12, -12, 24, -24].flatMap((offset) =>
      [y + CALL_HEIGHT + 13, y - 4].map(
        (baseline): LabelPosition => ({
          text: note.label,
          x: x + offset,
          y: baseline,
          anchor: isOrdered ? 'middle' : 'start',
        }),
      ),
    );
    return [{ key: `n${entry}`, entry, weight: 95, hue: isOrdered ? 'ink' : 'vermilion', positions }];
  });
}

const STRIPE_SPACING = 9;

/** Returns the path of diagonal stripes that stay inside the bar. */
function getStripesPath(from: number, to: number, top: number): string {
  const [bottom, stripeHeight] = [top + CALL_HEIGHT, Math.min(CALL_HEIGHT, to - from)];
  let d = '';
  for (let x = from; x <= to - stripeHeight; x += STRIPE_SPACING)
    d += `M${x} ${bottom}l${stripeHeight} ${-stripeHeight}`;
  return d;
}

/** Returns undefined if there are no notes. */
export function createNotesOverlay(notes: OperationNotes): Overlay | undefined {
  if (notes.size === 0) return undefined;
  return {
    getLabelCandidates: (calls, viewport) => getLabelCandidates(notes, calls, viewport),
    Marks: ({ calls, viewport, elapsedClip }) =>
      calls.map(({ entry, x1, x2, y }) => {
        const note = notes.get(entry);
        if (!note) return null;
        const from = Math.max(x1, viewport.left);
        const to = Math.max(x2 ?? viewport.right, from + 2);
        const x = note.point === undefined ? null : viewport.x(note.point);
        return (
          <g
            key={entry}
            className={styles.note}
            data-note={note.kind}
            clipPath={x2 === null ? elapsedClip : undefined}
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
