/** What lanes and charts share: labels, the notes around a wide drawing, and the ticks under it. */

import type { ReactNode } from 'react';
import type { LaneRun, TimelineLayout, TimelineNote } from '#/course/pictures/timeline/drawing';
import { XTicks } from '#/web/drawing/charts';
import { NOTE_HEIGHT, Note } from '../primitives/Note';
import styles from './TimelineFigure.module.css';

export interface ViewProps {
  readonly layout: TimelineLayout;
  readonly run: LaneRun;
  readonly isNarrow: boolean;
}

/** More than any note needs, since each has found room on one line. */
const NOTE_WIDTH = 400;
export const TICK_HEIGHT = 22;
export const TIER_HEIGHT = NOTE_HEIGHT + 8;

interface BoxProps {
  /** The centre: x in percent, and y in pixels. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
}

/** Centres HTML on a point of an SVG. Unlike SVG text, it wraps, fits its background and gets translated. */
export function Box({ x, y, width, height, className, children }: BoxProps) {
  return (
    <foreignObject
      x={`${x}%`}
      y={y - height / 2}
      width={width}
      height={height}
      transform={`translate(${-width / 2})`}
    >
      <div className={styles.box}>
        <span className={className}>{children}</span>
      </div>
    </foreignObject>
  );
}

interface NotesProps {
  readonly notes: readonly TimelineNote[];
  /** The edges of the drawing, in pixels. */
  readonly top: number;
  readonly bottom: number;
  readonly getTargetY: (note: TimelineNote) => number;
}

export function Notes({ notes, top, bottom, getTargetY }: NotesProps) {
  return notes.map((note) => {
    const y =
      note.edge === 'above' ? top - (note.tier + 1) * TIER_HEIGHT : bottom + 8 + note.tier * TIER_HEIGHT;
    return (
      !note.isFuture && (
        <Note key={note.title} {...note} x={note.at} y={y} width={NOTE_WIDTH} targetY={getTargetY(note)} />
      )
    );
  });
}

function getAlign(at: number) {
  if (at < 2) return 'start';
  if (at > 98) return 'end';
  return 'middle';
}

export function Ticks({ ticks, y }: { readonly ticks: TimelineLayout['ticks']; readonly y: number }) {
  return (
    <XTicks ticks={ticks.map(({ at, label }) => ({ x: `${at}%`, label, align: getAlign(at) }))} y={y + 12} />
  );
}

export const describeNotes = (notes: readonly TimelineNote[]): string[] =>
  notes.filter(({ isFuture }) => !isFuture).map(({ title, text }) => `${title} ${text}`);
